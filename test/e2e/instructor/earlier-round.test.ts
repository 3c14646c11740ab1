import { describe, expect, test } from 'vitest'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { texts as faultText } from '#text/faults'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { isMissing } from '../../helpers/needs.ts'
import { startedFaults } from '../../server/harness/chaos.ts'
import { createTestClass, expectOk, factsOf, joinAt, startRound } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { setUpApp } from '../browser.ts'
import { chooseFaults, pressSpaceFor } from './steps.ts'

function leaderAfter(facts: readonly Fact[]): string | undefined {
  const leaders = watchLeaders(missions['election']!)
  for (const fact of facts) leaders.onFact(fact)
  return leaders.current()[0]
}

describe.skipIf(isMissing('chromium'))("an earlier round's faults", () => {
  const clock = new TestClock()
  // The seeds 2 and 3 elect different leaders.
  let seed = 1
  const app = setUpApp('earlier-round', () => ({ clock, newSeed: () => ++seed }))

  /** Returns the side of the round's first fault, and who led when it began. */
  async function waitForPartition(instructor: TestPage) {
    const { params, n } = await clock.advanceUntil('the partition', () => startedFaults(instructor)[0])
    return { side: Reflect.get(Object(params), 'side'), leader: leaderAfter(factsOf(instructor, 0).slice(0, n)) }
  }

  test("hit the next round's leader, though another node led when the partition was made by hand", async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 0)
    await startRound(instructor, 5, false, { level: 'L2' })
    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    await clock.advanceUntil('a leader', () => leaderAfter(factsOf(instructor, 0)))
    await page.locator('.quick-fault', { hasText: faultText.types.partition.title }).click()
    const first = await waitForPartition(instructor)
    await clock.advance(2_000)
    await expectOk(instructor.command({ kind: 'end' }))
    await clock.advanceUntil('the end', () => instructor.all('recordings')[0])

    await page.locator('.next-round > summary').click()
    await chooseFaults(page, 'Round 1')
    await page.locator('.faults-steps li', { hasText: 'the leader with a minority' }).waitFor()
    await expectOk(instructor.command({ kind: 'brief' }))
    await pressSpaceFor(page, lessonPlanText.next.start)
    await page.locator('.quick-fault').first().waitFor()
    // A new connection holds only the facts of the second round.
    const later = await joinAt(app.served.url, opened.code, {
      role: 'instructor',
      secret: opened.secret,
      device: 'later',
    })
    await expectOk(later.command({ kind: 'speed', speed: 4 }))
    const second = await waitForPartition(later)
    await expectOk(later.command({ kind: 'pause' }))

    expect(first.side).toContain(first.leader)
    expect(second.leader).not.toBe(first.leader)
    expect(second.side).toContain(second.leader)
    expect(second.side).toHaveLength(2)
  })
})
