import type { Page } from 'playwright-core'
import { jitterSteps } from '#shared/chaos/mission-plan.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { createTestClass, expectOk, startRound } from '../../server/harness/classroom.ts'
import { testPlanOf } from '../../shared/missions/test-plans.ts'
import type { TestApp } from '../browser.ts'
import { waitForStage } from './round-steps.ts'

interface RoundOptions {
  studentCount?: number
  mission?: string
  /** Whether the mission's test plan runs. */
  hasFaultPlan?: boolean
  /** Default: a page from the pool. */
  page?: Page
}

/** Opens the instructor view of a paused round at speed 4, in clusters of five. */
export async function openPausedRound(app: TestApp, options: RoundOptions = {}) {
  const { studentCount = 0, mission = 'election', hasFaultPlan = false, page = await app.laptop() } = options
  const { opened, instructor, students } = await createTestClass(app.served.url, studentCount)
  const command = (sent: InstructorCommand) => expectOk(instructor.command(sent))
  if (hasFaultPlan) {
    const steps = jitterSteps(testPlanOf({ id: mission }), 1)
    await command({ kind: 'set-up', missionId: mission, level: 'L2', clusterSize: 5 })
    await command({
      kind: 'plan',
      plan: { format: PLAN_FORMAT, title: 'Test plan', missionId: mission, seed: null, steps },
    })
  }
  await startRound(instructor, 5, hasFaultPlan, { mission, level: 'L2' })
  await command({ kind: 'pause' })
  await page.goto(`${app.served.url}/instructor?renderer=canvas#${opened.code}.${opened.secret}`)
  await waitForStage(page)
  /** Resumes the round for as long as `play` takes. */
  async function whileRunning(play: () => Promise<unknown>): Promise<void> {
    await command({ kind: 'resume' })
    await play()
    await command({ kind: 'pause' })
  }
  return { page, instructor, students, command, whileRunning }
}
