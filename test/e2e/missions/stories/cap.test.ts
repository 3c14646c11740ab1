import { describe, expect, test } from 'vitest'
import { isMissing } from '../../../needs.ts'
import { until } from '../../../server/harness/classroom.ts'
import { findAxeViolations } from '../../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../../browser.ts'
import { advanceToOption, skipCoach, waitForDebrief } from '../../student/steps.ts'
import { briefStory, reviewRank, SOUND_RANK } from './story.ts'

/** With any seed, A's first client wants to withdraw more than A holds, and B's asks for the balance. */
const SEED = 39

describe.skipIf(isMissing('chromium'))('cap', () => {
  const app = setUpApp('cap', () => ({ newSeed: () => SEED }))

  test("briefs with the class's prices, offers the choices of a partition, and reviews them", async () => {
    const chosen = { refusalPrice: 7, markedBalancePrice: 3 }
    const story = await briefStory(app, { missionId: 'cap', level: 'L2', clusterSize: 3, chosen })
    const { a, b, command, facts } = story
    await skipCoach(a)
    await a.locator('.briefing-mission .quiet', { hasText: / 7\. .* 3\./ }).waitFor()
    await story.start()
    await command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: null })
    const hasRequest = (node: string, kind: string): boolean =>
      facts('requested').some(fact => fact.node === node && fact.operation.kind === kind)
    while (!hasRequest('A', 'withdraw') || !hasRequest('B', 'balance')) await command({ kind: 'step', cluster: 0 })
    await advanceToOption(a, 'pay')
    await expectLayoutFits(a, [SHORT_VIEWPORT, LAPTOP_VIEWPORT])
    expect(await findAxeViolations(a)).toEqual([])

    await story.play(a, 'refuse')
    await story.play(b, 'reply-marked')
    const replyOf = (node: string, kind: string) =>
      until(`the reply of ${node}`, () => facts('replied').find(it => it.node === node && it.reply.kind === kind))
    await replyOf('A', 'refused')
    expect((await replyOf('B', 'balance')).reply).toMatchObject({ isConsistent: false })
    await a.locator('.tally-line.is-declined[data-count="1"]').waitFor()
    await story.end()
    // A refused without trying to borrow, although it could not know yet that it was partitioned.
    expect(await reviewRank(a)).not.toMatch(SOUND_RANK)

    // The debrief survives a reload, even after the next mission has been selected.
    const headline = await a.locator('.debrief-headline').textContent()
    await command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3 })
    await a.reload()
    await waitForDebrief(a)
    expect(await a.locator('.debrief-headline').textContent()).toBe(headline)
  })
})
