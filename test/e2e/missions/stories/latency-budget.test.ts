import { describe, expect, test } from 'vitest'
import { isMissing } from '../../../needs.ts'
import { factsOf, until } from '../../../server/harness/classroom.ts'
import { setUpApp } from '../../browser.ts'
import { advanceToOption, boardSummary, waitForBoard } from '../../student/steps.ts'
import { briefStory } from './story.ts'

/** With this seed, the first pages of B and then of A lack a part for more than ten seconds. */
const SEED = 193
const B_MISSES_PART_AT_MS = 14_000
/** Enough pages for the histogram to keep their p99 when a setting changes. */
const PAGE_COUNT = 40

describe.skipIf(isMissing('chromium'))('latency-budget in a class', () => {
  const app = setUpApp('latency-budget', () => ({ newSeed: () => SEED }))

  test('at L2, both students hedge, reply with a full page and see the debrief', async () => {
    const story = await briefStory(app, { missionId: 'latency-budget', level: 'L2', clusterSize: 5 })
    const { a, b } = story
    await story.start()
    // B's part is missing only briefly, so step there instead of running fast.
    while (!factsOf(story.instructor, 0).some(({ atMs }) => atMs >= B_MISSES_PART_AT_MS))
      await story.command({ kind: 'step', cluster: 0 })
    await advanceToOption(b, 'hedge')
    await story.command({ kind: 'speed', speed: 0.25 })
    await story.command({ kind: 'resume' })
    await story.choose(b, 'hedge')
    await story.play(a, 'hedge', 'request 1')
    for (const page of [b, a]) {
      await story.runToOption(page, 'reply-complete', 'request 1')
      await story.runUntil(() => waitForBoard(page, /(Arrived.*){3}/))
      await story.choose(page, 'reply-complete')
      await page.locator('.tally-line.is-served[data-count="1"]').waitFor()
    }
    expect(story.facts('violated')).toEqual([])
    await story.end()
  })

  test("at L3, both students see the cluster's histogram, which resets when one moves a slider", async () => {
    const story = await briefStory(app, { missionId: 'latency-budget', level: 'L3', clusterSize: 5 })
    const { a, b, command } = story
    await story.start()
    await command({ kind: 'resume' })
    await until('some pages', () => story.facts('replied').length >= PAGE_COUNT)
    await command({ kind: 'speed', speed: 1 })
    expect(await boardSummary(b).textContent()).not.toContain('→')
    await a.keyboard.press('1')
    await a.keyboard.press('ArrowLeft')
    await until('the new setting', () => story.facts('chosen').length > 0)
    await expect.poll(() => b.locator('.policy input').first().inputValue()).toBe('39000')
    // The earlier p99 stays, beside one that is not known yet.
    for (const page of [a, b]) await waitForBoard(page, '→ ?')
    await story.end()
  })
})
