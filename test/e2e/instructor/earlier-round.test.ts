import { describe, expect, test } from 'vitest'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { texts as faultText } from '#text/faults'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { isMissing } from '../../helpers/needs.ts'
import { startedFaults } from '../../server/harness/chaos.ts'
import { createTestClass, expectOk, factsOf, startRound, until } from '../../server/harness/classroom.ts'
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
  let seed = 0
  const app = setUpApp('earlier-round', () => ({ clock, newSeed: () => ++seed }))

  test("hit the next round's leader, though the partition by hand hit another node", async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 0)
    async function waitForPartition() {
      const { params, n } = await clock.advanceUntil('the partition', () => startedFaults(instructor)[0])
      return { side: Reflect.get(Object(params), 'side'), leader: leaderAfter(factsOf(instructor, 0).slice(0, n)) }
    }
    await startRound(instructor, 5, false, { level: 'L2' })
    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    await clock.advanceUntil('a leader', () => leaderAfter(factsOf(instructor, 0)))
    await page.locator('.quick-fault', { hasText: faultText.types.partition.title }).click()
    const first = await waitForPartition()
    await clock.advance(2_000)
    await expectOk(instructor.command({ kind: 'end' }))
    await clock.advanceUntil('the end', () => instructor.all('recordings')[0])

    await chooseFaults(page, 'Round 1')
    await page.locator('.faults-steps li', { hasText: /the leader/i }).waitFor()
    await expectOk(instructor.command({ kind: 'brief' }))
    await pressSpaceFor(page, lessonPlanText.next.start)
    await until('the second round', () => startedFaults(instructor).length === 0)
    await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
    const second = await waitForPartition()
    await expectOk(instructor.command({ kind: 'pause' }))

    expect(first.side).not.toContain(second.leader)
    expect(second.side).toContain(second.leader)
    expect(second.side).toHaveLength(2)
  })
})
