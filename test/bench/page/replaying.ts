import type { Browser, Page } from 'playwright-core'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import { median } from '../measure.ts'
import { measureFrameRate, heapMb, openPage } from './browser.ts'

/**
 * Measures the replay page on a long round, and how quickly it computes what-if futures. Times are taken inside the
 * page.
 */

const HOUR_MS = 3_600_000
const ROUND_MS = 300_000
const SEEKS = 200
const MEASURE_MS = 5_000
const FORK_POSITIONS: readonly number[] = [0, 0.25, 0.5]
/** Number of fork times on the curve. Must match the what-if model. */
const CURVE_POINT_COUNT = 60

export interface LongRoundCost {
  missionId: string
  facts: number
  openedMs: number
  seekMs: { p50: number; p99: number }
  frames: number
  heapMb: number
}
export interface FuturesCost {
  missionId: string
  /** Time to compute 100 futures at each of `FORK_POSITIONS`. Median of three. */
  hundredMs: readonly number[]
  /** Times until the curve has every other point, all points, and all futures. */
  shapeMs: number
  allPointsMs: number
  wholeMs: number
}

const recordRoundText = (id: string, rules: string, durationMs: number): string => {
  const mission = missions[id]
  if (mission === undefined) throw new Error(`there is no mission ${id}`)
  return encodeRecording(
    recordHeadlessRound(mission, { seed: 3, nodes: 5, durationMs, rules, chaos: 'random', level: 'L2' }),
  )
}

/** Opens a recording in the page and returns the ms until it is displayed. */
export function openFile(page: Page, text: string): Promise<number> {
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
          if (document.querySelector('.replay-digest') === null) requestAnimationFrame(poll)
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
    const clock = document.querySelector('.scrub-clock time')
    if (clock !== null)
      new MutationObserver(() => {
        if (startMs > 0) {
          const from = startMs
          startMs = 0
          requestAnimationFrame(() => times.push(performance.now() - from))
        }
      }).observe(clock, { childList: true, characterData: true, subtree: true })
  })
  const box = await page.locator('.scrub .timeline').boundingBox()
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
  await page.locator('.stage-container canvas').waitFor()
  // A fixed-seed generator, so that every run seeks to the same positions.
  let state = 12_345
  const positions = Array.from({ length: SEEKS }, () => {
    state = (state * 1_103_515_245 + 12_345) % 2_147_483_648
    return state / 2_147_483_648
  })
  const times = (await timeSeeks(page, positions)).toSorted((a, b) => a - b)
  await page.getByRole('button', { name: /^Speed/ }).click({ clickCount: 4 })
  await page.keyboard.press('Home')
  await page.keyboard.press(' ')
  const { perSecond } = await measureFrameRate(page, MEASURE_MS)
  const facts = Number(await page.locator('.replay-digest').getAttribute('data-facts'))
  const heap = await heapMb(cdp)
  await context.close()
  return {
    missionId: id,
    facts,
    openedMs,
    seekMs: { p50: median(times), p99: quantile(times, 0.99) },
    frames: perSecond,
    heapMb: heap,
  }
}

export async function measureFutures(browser: Browser, url: string, id: string, rules: string): Promise<FuturesCost> {
  const { page, context } = await openPage(browser, null)
  await page.goto(`${url}/replay`)
  await page.locator('input[type="file"]').first().waitFor({ state: 'attached' })
  await openFile(page, recordRoundText(id, rules, ROUND_MS))
  await page.locator('.stage-container canvas').waitFor()
  const startMs = performance.now()
  await page.keyboard.press('w')
  await page.locator('.what-if-stop').waitFor()
  const timeUntilPoints = (count: number): Promise<number> =>
    page
      .evaluate(
        min =>
          new Promise<void>(resolve => {
            const poll = (): void => {
              if ((document.querySelector('.future-path')?.getAttribute('d')?.split('L').length ?? 0) >= min) resolve()
              else setTimeout(poll, 10)
            }
            poll()
          }),
        count,
      )
      .then(() => performance.now() - startMs)
  const [shapeMs, allPointsMs] = await Promise.all([
    timeUntilPoints(CURVE_POINT_COUNT / 2),
    timeUntilPoints(CURVE_POINT_COUNT),
  ])
  await page.locator('.what-if-stop').waitFor({ state: 'detached', timeout: 180_000 })
  const wholeMs = performance.now() - startMs
  const hundredMs: number[] = []
  for (const position of FORK_POSITIONS) {
    const timesMs: number[] = []
    for (let n = 0; n < 3; n++) timesMs.push(await timeHundredFutures(page, position + (n + 1) / 200))
    hundredMs.push(median(timesMs))
  }
  await context.close()
  return { missionId: id, hundredMs, shapeMs, allPointsMs, wholeMs }
}

/** Clicks the curve at a position and returns the ms until its 100 futures are computed. */
async function timeHundredFutures(page: Page, position: number): Promise<number> {
  const box = await page.locator('.future-curve svg').boundingBox()
  if (box === null) throw new Error('there is no curve')
  // Install the listener before clicking.
  await page.evaluate(() => {
    Object.assign(window, {
      hundredTook: new Promise<number>((resolve, reject) => {
        setTimeout(() => reject(new Error('a hundred futures did not come within a minute')), 60_000)
        addEventListener(
          'pointerdown',
          () => {
            const startMs = performance.now()
            let hasReset = false
            const poll = (): void => {
              const sum = [...(document.querySelector('.what-if-grid p')?.textContent ?? '').matchAll(/\d+/g)].reduce(
                (total, [digits]) => total + Number(digits),
                0,
              )
              if (sum < 100) hasReset = true
              if (hasReset && sum === 100) resolve(performance.now() - startMs)
              else setTimeout(poll, 4)
            }
            poll()
          },
          { once: true, capture: true },
        )
      }),
    })
  })
  await page.mouse.click(box.x + 30 + position * (box.width - 42), box.y + box.height / 2)
  return page.evaluate(() => (window as unknown as { hundredTook: Promise<number> }).hundredTook)
}
