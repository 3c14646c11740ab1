// Two students play a scene of each mission on their pages, and read its debrief.

import { describe, expect, test } from 'vitest'
import { texts as debriefText } from '#text/student-debrief'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import type { Tab } from '../harness/tab.ts'
import { showSection } from '../instructor/steps.ts'
import {
  BOARD_SUMMARY,
  cardKeyOf,
  chooseOption,
  reviewKind,
  skipCoach,
  waitForBoard,
  waitForDebrief,
} from '../student/steps.ts'
import { setUpStories } from '../student/story.ts'
import type { Story } from '../student/story.ts'

const { briefStory } = setUpStories()

describe('cap', () => {
  test("briefs with the class's prices, offers the choices of a partition, and reviews them", async () => {
    const chosen = { refusalPrice: 7, markedBalancePrice: 3 }
    const story = await briefStory({ missionId: 'cap', seed: 39, clusterSize: 3, chosen })
    const { a, b, command, facts } = story
    await skipCoach(a)
    await a.find('.briefing-mission .quiet', / 7\. .* 3\./)
    await story.start()
    await story.fault('partition', { side: ['A'] })
    const hasRequest = (node: string, kind: string): boolean =>
      facts('requested').some(fact => fact.node === node && fact.operation.kind === kind)
    await story.runUntil('both clients', () => hasRequest('A', 'withdraw') && hasRequest('B', 'balance'))
    await story.runToOption(a, 'pay')

    await story.play(a, 'refuse')
    await story.play(b, 'reply-marked')
    const replyOf = (node: string, kind: string) =>
      story.runToFact('replied', it => it.node === node && it.reply.kind === kind)
    await replyOf('A', 'refused')
    expect((await replyOf('B', 'balance')).reply).toMatchObject({ isConsistent: false })
    await a.find('.tally-line.is-declined[data-count="1"]')
    await story.end()
    // A refused without trying to borrow, although it could not know yet that it was partitioned.
    expect(await reviewKind(a)).not.toBe('sound')

    // The debrief survives a reload, even after the next mission has been selected.
    const headline = a.texts('.debrief-headline').join()
    await command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3 })
    await a.reload()
    await waitForDebrief(a)
    expect(a.texts('.debrief-headline').join()).toBe(headline)
  })
})

/** Decides tags correctly until the card is about the milk. */
async function mergeUntilMilk(story: Story, tab: Tab): Promise<void> {
  for (;;) {
    await story.runToOption(tab, 'keep', 'tag ')
    const key = cardKeyOf(tab)
    const [, item, , , isSeen] = key.split(' ')
    if (item === 'milk') return
    await story.choose(tab, isSeen === 'true' ? 'drop' : 'keep')
    await tab.waitForNone(`[data-card="${key}"]`)
  }
}

describe('crdt', () => {
  test('traces the lost milk to the student who dropped its tag', async () => {
    const story = await briefStory({ missionId: 'crdt', clusterSize: 5, position: 'heal' })
    const { a, b } = story
    await story.start()
    await mergeUntilMilk(story, b)
    await story.choose(b, 'keep')
    await mergeUntilMilk(story, a)
    await a.waitForText(/You have milk with tag A2\. Node . has no milk\./)

    await story.play(a, 'drop', 'tag milk')
    await story.runToFact('violated', ({ invariant }) => invariant === 'add-wins')
    await story.end()
    expect(await reviewKind(a)).toBe('safety-violation')
    expect(a.texts('.debrief-headline').join()).toContain('you dropped milk with tag A2')
    await b.click('button', debriefText.back)
    await b.find('.debrief-cluster', /Not safe.*safety violation/)
    await a.findControl('link', 'Your worksheet')
  })

  test('charges a seat that both sides of a partition sold to nobody, and names the assumption', async () => {
    const story = await briefStory({ missionId: 'crdt', clusterSize: 5, position: 'last-seat' })
    const { a, b, facts } = story
    await skipCoach(a)
    await a.find('h1, h2, h3', 'The last seat')
    await story.start()
    await story.fault('partition', { side: ['A'] })
    const hasRequest = (node: string): boolean =>
      facts('requested').some(fact => fact.node === node && fact.operation.kind === 'book')
    await story.runUntil('both clients', () => hasRequest('A') && hasRequest('C'))
    // The position seats the second student at C.
    await story.play(a, 'sell')
    await story.play(b, 'sell')
    await story.runToFact('violated', ({ invariant }) => invariant === 'one-booking')
    await story.end()

    const assumption = 'each replica can decide alone.'
    expect(await reviewKind(a)).toBe('broken-assumption')
    await a.find('.debrief-headline', 'sold the last seat after')
    for (const tab of [a, b]) await tab.find('.debrief-assumption', assumption)
    const instructorView = await story.openView()
    await instructorView.user.click(await instructorView.find('.result-safety', 'Broken assumption'))
    await instructorView.find('.cluster-summary', assumption)
    const projector = await story.openProjector()
    await projector.find('.projector-chart', assumption)
  })
})

describe('sharding', () => {
  test('moves a shard from B to A', async () => {
    const story = await briefStory({ missionId: 'sharding', clusterSize: 5 })
    const { a, b } = story
    await story.start()
    await story.runToOption(b, 'move-hottest')
    await chooseOption(b, 'move-hottest', story)
    await story.choose(b, 'A')
    const move: PartialAction | undefined = story.moves().at(-1)?.action
    const shard = `shard ${Number(move?.['shardId'])}`
    await waitForBoard(b, `sent ${shard}`)
    await story.play(a, 'install-shard')
    await waitForBoard(a, new RegExp(`You own[^.]* ${shard} `))
    await story.runToFact('delivered', ({ node, body }) => node === 'B' && body.kind === 'move-ack')
  })
})

describe('quorum-store', () => {
  test('queries the replicas, then reads or writes and replies to the client', async () => {
    const story = await briefStory({ missionId: 'quorum-store', seed: 168, clusterSize: 5 })
    await story.start()
    const tab = await story.runUntil('a quorum', () =>
      [story.a, story.b].find(it => it.all(BOARD_SUMMARY, /[345] replied/)[0]),
    )
    const isWrite = tab.all('[data-option="store"]').length > 0
    if (isWrite) {
      await story.choose(tab, 'store')
      await story.runToElement(tab, BOARD_SUMMARY, /[345] stored/)
    }
    await story.choose(tab, isWrite ? 'reply-ok' : 'reply-value')
    await tab.find('.tally-line.is-served[data-count="1"]')
    await story.end()
  })
})

/** Returns the right option for the two vector clocks with which the board's summary ends. */
function orderOption(summary: string): string {
  const vectors = [...summary.matchAll(/: (\d+(?:, \d+)+)\./g)].map(([, values = '']) => values.split(', ').map(Number))
  expect(vectors).toHaveLength(2)
  const [left = [], right = []] = vectors
  const isAtMost = (vector: number[], other: number[]): boolean =>
    vector.every((value, index) => value <= (other[index] ?? 0))
  if (isAtMost(left, right)) return 'left-first'
  return isAtMost(right, left) ? 'right-first' : 'concurrent'
}

describe('logical-clocks', () => {
  test('checks a right and a wrong answer about the order of two events', async () => {
    const story = await briefStory({ missionId: 'logical-clocks', seed: 5 })
    await story.start()
    const view = await story.openView()
    await showSection(view, 'invariants')
    for (const isCorrect of [true, false]) {
      await story.runToOption(story.a, 'concurrent')
      const right = orderOption(story.a.texts(BOARD_SUMMARY).join())
      const wrong = right === 'concurrent' ? 'left-first' : 'concurrent'
      await story.choose(story.a, isCorrect ? right : wrong)
      await story.advance(1_000)
      await view.find(
        `.safety-panel [data-invariant="right-answer"] .invariant-status-${isCorrect ? 'kept' : 'broken'}`,
      )
      await expect.poll(() => view.all('.live-incident').length).toBe(isCorrect ? 0 : 1)
    }
    await story.end()
  })

  test('names the classmate whose answer is missing, and then the one whose answer created the question', async () => {
    const story = await briefStory({ missionId: 'logical-clocks', stage: 'guided', seed: 5 })
    await story.start()
    await story.play(story.a, 'concurrent')
    await story.runToElement(story.a, '.decision-awaits', 'No answer yet from Bo (B) or C.')
    await story.play(story.b, 'concurrent')
    await story.runToElement(story.a, '.decision-head', 'Bo (B) answered and created B2.')
    await story.end()
  })
})
