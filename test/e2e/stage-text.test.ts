// `phaser/layout.test.ts` shows that the labels' boxes are clear of everything. Here the real text must stay in them.

import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { sampleMissionScene } from '../client/phaser/sample-scenes.ts'
import { inLanguage } from '../helpers/in-language.ts'
import { isMissing } from '../helpers/needs.ts'
import { missionsIn } from '../shared/missions/spanish-missions.ts'
import { openStagePage, showStages } from '../shots/open-stage-page.ts'
import { setUpApp } from './browser.ts'

const SCREENS = [
  { width: 790, height: 360, fontPx: 14 },
  { width: 540, height: 300, fontPx: 14 },
  { width: 360, height: 360, fontPx: 14 },
  { width: 900, height: 560, fontPx: 28 },
]
const anyStage = fc.record({
  screen: fc.constantFrom(...SCREENS),
  nodes: fc.integer({ min: 3, max: 7 }),
  isolated: fc.integer({ min: 0, max: 2 }),
  hasNames: fc.boolean(),
})

/** Returns the texts that leave their box or the stage, or lie on another text. Runs in the page. */
function findMisplacedTexts(): string[] {
  const texts = [...document.querySelectorAll('.stage-label > *, .stage-caption, .fault-label, .stage-legend > span')]
  const boxOf = (element: Element) => element.getBoundingClientRect()
  const isWithin = (a: DOMRect, b: DOMRect) =>
    Math.min(a.left - b.left, a.top - b.top, b.right - a.right, b.bottom - a.bottom) > -1
  const overlap = (a: DOMRect, b: DOMRect) =>
    Math.min(b.right - a.left, a.right - b.left, b.bottom - a.top, a.bottom - b.top) > 1
  return texts
    .filter(
      text =>
        !isWithin(boxOf(text), boxOf(text.parentElement!)) ||
        !isWithin(boxOf(text), boxOf(text.closest('.stage')!)) ||
        texts.some(other => other !== text && overlap(boxOf(text), boxOf(other))),
    )
    .map(({ textContent }) => textContent)
}

describe.skipIf(isMissing('chromium'))('the text on the stage', () => {
  const app = setUpApp('stage-text')

  test.each(['en', 'es'] as const)('stays in its place in every mission, in %s and with long names', async language => {
    const page = await app.laptop()
    await openStagePage(page, language, 'dark')
    for (const [seed, mission] of Object.values(missionsIn[language]).entries())
      for (const { screen, ...options } of await fc.sample(anyStage, { seed, numRuns: 2 })) {
        const scene = inLanguage(language, () => sampleMissionScene(mission, options))
        await showStages(page, { scenes: [scene], ...screen, theme: 'dark' })
        const title = JSON.stringify({ mission: mission.id, screen, ...options })
        expect(await page.locator('.stage-label').count(), title).toBeGreaterThanOrEqual(3)
        await expect.poll(() => page.evaluate(findMisplacedTexts), { message: title, timeout: 10_000 }).toEqual([])
      }
  })
})
