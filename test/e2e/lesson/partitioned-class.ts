import type { Page } from 'playwright-core'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { expectOk, factsOf, joinAt, openClassAt, startRound, until } from '../../server/harness/classroom.ts'
import type { TestClock } from '../../server/harness/clock.ts'

const plan: FaultPlan = {
  format: PLAN_FORMAT,
  title: 'An early cut',
  missionId: null,
  seed: 1,
  steps: [{ id: 'cut', do: 'fault', atMs: 5_000, type: 'partition', params: { side: ['D', 'E'] }, durationMs: 25_000 }],
}

export interface PartitionedClass {
  code: string
  /** The instructor's key. */
  secret: string
  /** The token of the one student, Ana, who was node A. */
  token: string
}

/** Creates a class and plays `quorum-store` through a partition, at four times the normal speed. */
export async function playPartitionedRound(url: string, clock?: TestClock): Promise<PartitionedClass> {
  const { code, secret } = await openClassAt(url)
  const instructor = await joinAt(url, code, { role: 'instructor', secret })
  const ana = await joinAt(url, code, { role: 'student', name: 'Ana' })
  const { token } = await ana.first('welcome')
  await expectOk(instructor.command({ kind: 'plan', plan }))
  await startRound(instructor, 5, true, { mission: 'quorum-store', level: 'L2' })
  await (clock?.advanceUntil.bind(clock) ?? until)('the end of the cut', () =>
    factsOf(instructor, 0).some(fact => fact.kind === 'fault-ended' && fact.type === 'partition'),
  )
  await expectOk(instructor.command({ kind: 'end' }))
  await clock?.advance(100)
  await instructor.first('recordings')
  await until('the debrief', () => instructor.lobby.phase === 'debrief')
  await Promise.all([ana.leave(), instructor.leave()])
  return { code, secret, token }
}

/** Stores Ana's seat in the page's browser. */
export async function storeSeat(page: Page, { code, token }: PartitionedClass): Promise<void> {
  await page.evaluate(([key, seat]) => localStorage.setItem(key, seat), [
    `netsplit-seat-${code}`,
    JSON.stringify({ name: 'Ana', token }),
  ] as const)
}
