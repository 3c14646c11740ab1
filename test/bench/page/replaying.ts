import type { Browser, Page } from 'playwright-core'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import { median } from '../measure.ts'
import { measureFrameRate, heapMb, openPage } from './browser.ts'
import { explore, showWhatIf } from '../../e2e/replay/steps.ts'

/**
 * Measures the replay page on a long round, and how quickly it computes what-if futures. Times are taken inside the
 * page.
 */

const HOUR_MS = 3_600_000
const ROUND_MS = 300_000
const SEEKS = 200
const MEASURE_MS = 5_000

export interface LongRoundCost {
  missionId: string
  facts: number
  openedMs: number
  seekMs: { p50: number; p99: number }
  /** Frames a second while the cluster plays at 16x, and while it stands still. */
  frames: number
  stillFrames: number
  heapMb: number
}
export interface FuturesCost {
  missionId: string
  /** From the press on What if until the first answer has its 100 futures, half of them without the change. */
  hundredMs: number
}

const recordRoundText = (id: string, rules: string, durationMs: number): string => {
  const mission = missions[id]
  if (mission === undefined) throw new Error(`there is no mission ${id}`)
  return encodeRecording(
    recordHeadlessRound(mission, { seed: 3, nodes: 5, durationMs, rules, chaos: 'random', level: 'L2' }),
  )
}

/** Opens a recording in the page and returns the ms until its story is displayed. */
function openFile(page: Page, text: string): Promise<number> {
  return page.evaluate(
    content =>
      new Promise<number>((resolve, reject) => {
        const input = document.querySelector('input[type="file"]')
        if (!(input instanceof HTMLInputElement)) {
          reject(new Error('no file can be opened'))
          return
        }
        const files = new DataTransfer()
        const startMs = performance.now()
        files.items.add(new File([content], 'round.jsonl'))
        input.files = files.files
        const poll = (): void => {
          if (document.querySelector('.replay-story[aria-busy="false"]') === null) requestAnimationFrame(poll)
          else requestAnimationFrame(() => resolve(performance.now() - startMs))
        }
        input.dispatchEvent(new Event('change', { bubbles: true }))
        poll()
      }),
    text,
  )
}

/**
 * Clicks the timeline at each position (a fraction of its width) and returns the ms from each click to the frame that
 * shows the new time.
 */
async function timeSeeks(page: Page, positions: readonly number[]): Promise<number[]> {
  await page.evaluate(() => {
    const times: number[] = []
    let startMs = 0
    Object.assign(window, { seekTimes: times })
    addEventListener(
      'pointerdown',
      () => {
        startMs = performance.now()
      },
      true,
    )
    const clock = document.querySelector('.playback time')
    if (clock !== null)
      new MutationObserver(() => {
        if (startMs > 0) {
          const from = startMs
          startMs = 0
          requestAnimationFrame(() => times.push(performance.now() - from))
        }
      }).observe(clock, { childList: true, characterData: true, subtree: true })
  })
  const box = await page.locator('.timeline').boundingBox()
  if (box === null) throw new Error('there is no line of time')
  for (const position of positions) {
    await page.mouse.click(box.x + position * box.width, box.y + 4)
    await page.waitForTimeout(30)
  }
  return page.evaluate(() => (window as unknown as { seekTimes: number[] }).seekTimes)
}

const quantile = (sorted: readonly number[], fraction: number): number =>
  sorted[Math.min(sorted.length - 1, Math.floor(fraction * sorted.length))] ?? NaN

export async function measureLongRound(browser: Browser, url: string, id: string): Promise<LongRoundCost> {
  const { page, cdp, context } = await openPage(browser, null)
  await page.goto(`${url}/replay`)
  await page.locator('input[type="file"]').first().waitFor({ state: 'attached' })
  const openedMs = await openFile(page, recordRoundText(id, 'good', HOUR_MS))
  await explore(page)
  // A fixed-seed generator, so that every run seeks to the same positions.
  let state = 12_345
  const positions = Array.from({ length: SEEKS }, () => {
    state = (state * 1_103_515_245 + 12_345) % 2_147_483_648
    return state / 2_147_483_648
  })
  const times = (await timeSeeks(page, positions)).toSorted((a, b) => a - b)
  await explore(page, 'cluster')
  const still = await measureFrameRate(page, MEASURE_MS)
  await page.getByRole('button', { name: /^Speed/ }).click({ clickCount: 4 })
  await page.keyboard.press('Home')
  await page.keyboard.press(' ')
  const { perSecond } = await measureFrameRate(page, MEASURE_MS)
  const facts = Number(await page.locator('.replay-name').getAttribute('data-facts'))
  const heap = await heapMb(cdp)
  await context.close()
  return {
    missionId: id,
    facts,
    openedMs,
    seekMs: { p50: median(times), p99: quantile(times, 0.99) },
    frames: perSecond,
    stillFrames: still.perSecond,
    heapMb: heap,
  }
}

export async function measureFutures(browser: Browser, url: string, id: string, rules: string): Promise<FuturesCost> {
  const { page, context } = await openPage(browser, null)
  await page.goto(`${url}/replay`)
  await page.locator('input[type="file"]').first().waitFor({ state: 'attached' })
  await openFile(page, recordRoundText(id, rules, ROUND_MS))
  const startMs = performance.now()
  await showWhatIf(page)
  const hundredMs = performance.now() - startMs
  await context.close()
  return { missionId: id, hundredMs }
}
