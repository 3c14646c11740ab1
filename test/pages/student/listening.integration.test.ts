import { describe, expect, test } from 'vitest'
import { texts as playText } from '#text/play'
import type { Tab } from '../harness/tab.ts'
import { setUpStories } from './story.ts'

const { briefStory } = setUpStories()
const QUESTION = { kind: 'ask', text: 'Who is stale?', options: ['Ada', 'Ben'] } as const
const CARD_OPTIONS = '.decision-options[role="toolbar"]:focus'

async function waitToHear(tab: Tab, pattern: RegExp): Promise<void> {
  const heard = new Set<string>()
  const listen = (): string => [...tab.readings().reduce((all, text) => all.add(text), heard)].join('\n')
  await expect.poll(listen).toMatch(pattern)
}

/** Starts a round of Quorums, and runs it until its first card has been read. */
async function playToFirstCard(stage: 'guided' | 'unguided' = 'guided') {
  const story = await briefStory({ missionId: 'quorum-store', stage, clusterSize: 5, names: ['Ada'] })
  await story.start()
  await story.runToOption(story.a, 'store')
  await story.a.advance(1_000)
  return story
}

describe('a student who only listens', () => {
  test.each([
    ['guided', true],
    ['unguided', false],
  ] as const)('hears the replicas and the keys of a card, and in the %s stage its rule: %s', async (stage, hasRule) => {
    const { a } = await playToFirstCard(stage)
    const card = a.readings().at(-1)
    expect(card).toMatch(/reports? 100, version 0\. R = 3, W = 3\..*Key 1: Store as v1\..*Key 0: Wait\./)
    expect(card?.includes(a.texts('.decision-rule')[0] || 'no rule')).toBe(hasRule)
  })

  test('hears only the news of a card, and all of it again on request', async () => {
    const { a, runUntil } = await playToFirstCard()
    const first = a.readings().at(-1)
    await runUntil('news', () => a.readings().at(-1) !== first)
    expect(a.readings().at(-1)).toMatch(/ report 100, version 0\.$/)
    await a.press('r')
    await a.advance(1_000)
    expect(a.readings().at(-1)).toMatch(/^A client .*Key 0: Wait\./)
  })

  test('has the focus in the options of a card, then in those of a question, and then in the card again', async () => {
    const { a, command } = await playToFirstCard()
    await a.find(CARD_OPTIONS)
    a.isClockHeld = false
    await command({ kind: 'pause' })
    await command(QUESTION)
    await a.find('.question-options[role="toolbar"]:focus')
    await waitToHear(a, /Who is stale\? Key 1: Ada\. Key 2: Ben\./)
    await command({ kind: 'dismiss' })
    await a.find(CARD_OPTIONS)
  })

  test('keeps the focus on a control when a card comes', async () => {
    const story = await briefStory({ missionId: 'quorum-store', clusterSize: 5, names: ['Ada'] })
    await story.start()
    const rules = await story.a.findControl('button', playText.rules)
    rules.focus()
    await story.runToOption(story.a, 'store')
    await story.a.advance(1_000)
    expect(rules.matches(':focus')).toBe(true)
  })

  test('hears the briefing, a slide and the debrief, each of which takes the focus', async () => {
    const story = await briefStory({ missionId: 'quorum-store', clusterSize: 5, names: ['Ada'] })
    const { a, command } = story
    await a.find('.briefing:focus')
    await waitToHear(a, /replica/)
    await command({ kind: 'show', slide: { kind: 'card', card: 'cap' } })
    await a.find('dialog:focus')
    await waitToHear(a, /partition/)
    await command({ kind: 'show', slide: null })
    await story.start()
    await story.play(a, 'reply-fail')
    await story.end({ offersTry: true })
    await a.find('.debrief-screen:focus')
    await waitToHear(a, /Node A holds 100.*What would you do now\?.*Report failure\./)
  })
})
