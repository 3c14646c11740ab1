import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'
import { startRoundWithStudents } from '../student/seated.ts'
import { expectOk } from '../../server/harness/classroom.ts'
import { sampleCases } from '../../sample-sizes.ts'
import { decisionOption, openReplay } from '../student/steps.ts'
import { explore } from './steps.ts'

const OWN_NODE = '.play-board > .sr-only'
const BOARD = '.live-board .sr-only'

/** Tests a node's own screen in the replay. */
describe.skipIf(isMissing('chromium'))("a node's screen", () => {
  const app = setUpApp('eyes')
  const small = { width: 1024, height: 600 }
  const projector = { width: 1920, height: 1080 }

  /** Returns the text of a student's screen, by selector. */
  const read = async (page: Page, within = ''): Promise<Record<string, string[]>> =>
    Object.fromEntries(
      await Promise.all(
        [OWN_NODE, BOARD, '.situation-queue', '.decision-card > :not(.sr-only)', '.client-tally'].map(
          async part =>
            [
              part,
              (await page.locator(`${within} .play-screen ${part}`.trim()).allTextContents()).map(text =>
                text.replaceAll(/\s+/g, ' '),
              ),
            ] as const,
        ),
      ),
    )

  /**
   * Returns the differences between two sets of texts, or an empty string. Numbers may differ by up to 0.5, or by
   * exactly 1 to allow for ages rounded to whole seconds.
   */
  function diffTexts(first: Record<string, string[]>, second: Record<string, string[]>): string {
    const [a, b] = [first, second].map(texts => JSON.stringify(texts)) as [string, string]
    const numberPattern = /\d+(?:\.\d+)?/g
    if (a.replace(numberPattern, '#') !== b.replace(numberPattern, '#')) return `${a}\n${b}`
    const otherValues = b.match(numberPattern) ?? []
    return (a.match(numberPattern) ?? [])
      .filter(
        (value, app) =>
          Math.abs(Number(value) - Number(otherValues[app])) > 0.5 &&
          Math.abs(Number(value) - Number(otherValues[app])) !== 1,
      )
      .join(' ')
  }

  test('matches what the student saw at the pause, and takes no keyboard focus', async () => {
    const {
      instructor,
      pages: [ada],
    } = await startRoundWithStudents(app, ['Ada'], { missionId: 'heartbeat', level: 'L2', clusterSize: 3 })
    // Isolate the student, so that the card shows a decision.
    await expectOk(
      instructor.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: null }),
    )
    await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
    await decisionOption(ada, 'suspect').waitFor()
    await expectOk(instructor.command({ kind: 'speed', speed: 1 }))
    await expectOk(instructor.command({ kind: 'pause' }))
    await ada.getByText('has paused the round').first().waitFor()
    // Timer rings and ages update only a few times a second.
    await ada.waitForTimeout(800)
    const liveTexts = await read(ada)
    expect(Object.values(liveTexts).filter(texts => texts.length === 0)).toEqual([])
    await expectOk(instructor.command({ kind: 'end' }))
    const replay = await openReplay(ada)
    await explore(replay, 'screen')
    await replay.keyboard.press('End')
    await replay.locator('.eyes-screen .decision-card').waitFor()
    // The live page's clock ran until it learned of the pause, so ages may differ by the network latency.
    await expect.poll(async () => diffTexts(await read(replay, '.eyes-screen'), liveTexts)).toBe('')
    // The embedded screen is inert, so Tab skips it.
    for (let n = 0; n < 30; n++) {
      await replay.keyboard.press('Tab')
      expect(await replay.evaluate(() => document.activeElement?.closest('.eyes-screen') ?? null)).toBeNull()
    }
    for (const size of sampleCases([small, projector, LAPTOP_VIEWPORT, SHORT_VIEWPORT], 2)) {
      await expectLayoutFits(replay, [size])
      const screen = await replay.locator('.eyes-screen').boundingBox()
      const place = await replay.locator('.eyes-place').boundingBox()
      expect((screen?.height ?? 0) - (place?.height ?? 0)).toBeLessThanOrEqual(2)
      expect((screen?.width ?? 0) - (place?.width ?? 0)).toBeLessThanOrEqual(2)
    }
    expect(await findAxeViolations(replay)).toEqual([])
    // At the start of the replay, the screen shows the earlier state.
    await replay.getByRole('slider').press('Home')
    await expect.poll(async () => (await read(replay, '.eyes-screen'))[BOARD]).not.toEqual(liveTexts[BOARD])
  })
})
