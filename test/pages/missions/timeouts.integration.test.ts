// Two students play a scene of each mission on their pages, and read its debrief.

import { describe, expect, test } from 'vitest'
import { withNodeNames } from '#shared/i18n/node-names.ts'
import { missions } from '#shared/missions/index.ts'
import { BOARD_SUMMARY, cardKeyOf, expectBriefedAs, reviewKind, waitForBoard } from '../student/steps.ts'
import { setUpStories } from '../student/story.ts'

const { briefStory } = setUpStories()

describe('heartbeat', () => {
  test('warns about a premature suspicion, allows trusting again and reviews the mistake', async () => {
    const story = await briefStory({ missionId: 'heartbeat', seed: 2, clusterSize: 5 })
    const { a } = story
    await story.start()
    await story.fault('partition', { side: ['C'] })
    expect(await story.play(a, 'suspect')).toEqual({ wasWarned: true })
    await waitForBoard(a, 'You suspect')
    await story.command({ kind: 'halt', cluster: 0 })
    await story.play(a, 'trust')
    await a.waitForNone(BOARD_SUMMARY, 'You suspect')
    await story.end()
    expect(await reviewKind(a)).not.toBe('sound')
  })
})

describe('exactly-once', () => {
  const missionId = 'exactly-once'

  test('names the purchase in the complaint about an unconfirmed "paid"', async () => {
    const story = await briefStory({ missionId, stage: 'guided' })
    await story.start()
    await story.fault('partition', { side: ['B'] })
    await story.play(story.b, 'reply-paid')
    const { complaint } = await story.runToFact('complaint-received', ({ node }) => node === 'B')
    const text = withNodeNames({ B: 'your node (B)' }, () => missions[missionId]!.view.describeComplaint(complaint))
    await story.b.find('.complaint', text)
  })

  test('charges twice when a till retries with a new idempotency key, and swaps roles in the next round', async () => {
    const story = await briefStory({ missionId, clusterSize: 3 })
    const { a: bank, b: till, command } = story
    await expectBriefedAs(bank, missionId, 'bank')
    await expectBriefedAs(till, missionId, 'till')
    await story.start()
    await story.fault('one-way', { from: ['A'], to: ['B'] })
    // Keep the other till's charges out of the bank's queue.
    await story.fault('partition', { side: ['C'] })
    const bookedKeys = new Set<string>()
    /** Handles the charge at the head of the bank's queue correctly. */
    async function processCharge(): Promise<void> {
      await story.runToOption(bank, 'book')
      const cardKey = cardKeyOf(bank)
      const summary = bank.texts(BOARD_SUMMARY).join()
      const key = /processing ([\w-]+)/.exec(summary)?.[1] ?? ''
      await story.choose(bank, summary.includes(`ledger has ${key},`) ? 'ack-duplicate' : 'book')
      bookedKeys.add(key)
      await bank.waitForNone(`[data-card="${cardKey}"]`)
    }
    await processCharge()
    await story.play(till, 'charge-with-new-key')
    const retriedAt = story.moves().at(-1)?.n ?? Infinity
    const { body } = await story.runToFact('sent', ({ n, node }) => node === 'B' && n > retriedAt)
    const newKey = 'key' in body ? String(body.key) : ''
    while (!bookedKeys.has(newKey)) await processCharge()
    await story.runToFact('violated', ({ invariant }) => invariant === 'no-double-charge')
    await story.end()
    expect(await reviewKind(till)).toBe('safety-violation')
    expect(await reviewKind(bank)).toBe('sound')

    await command({ kind: 'brief' })
    await expectBriefedAs(till, missionId, 'bank')
    await expectBriefedAs(bank, missionId, 'till')
    await story.start()
    await story.runToOption(till, 'book')
  })
})

describe('latency-budget', () => {
  test('at L2, both students hedge, reply with a full page and see the debrief', async () => {
    const story = await briefStory({ missionId: 'latency-budget', seed: 193, clusterSize: 5 })
    const { a, b } = story
    await story.start()
    // With this seed, the first pages of B and then of A lack a part for more than ten seconds.
    await story.advance(14_000)
    await story.play(b, 'hedge')
    await story.play(a, 'hedge', 'request 1')
    for (const tab of [b, a]) {
      await story.runToOption(tab, 'reply-complete', 'request 1')
      await story.runToElement(tab, BOARD_SUMMARY, /(Arrived.*){3}/)
      await story.choose(tab, 'reply-complete')
      await tab.find('.tally-line.is-served[data-count="1"]')
    }
    expect(story.facts('violated')).toEqual([])
    await story.end()
  })
})
