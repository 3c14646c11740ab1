import type { Browser, Page } from 'playwright-core'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import { median } from '../measure.ts'
import { measureFrameRate, openPage } from './browser.ts'
import { openFile } from './replaying.ts'

/**
 * Measures the space-time diagram on a round of more than 100,000 facts: the frame rate while panning and scrubbing,
 * and the cost of one redraw.
 */

const ROUND_MS = 7_200_000
const MEASURE_MS = 4_000
const MOVES = 150
const ZOOM_STEPS_MAX = 30
/** Close to the maximum number of messages that the diagram draws. */
const FULL_MESSAGE_COUNT = 1_200

export interface GestureCost {
  frames: number
  worstGapMs: number
  /** Median and maximum redraw time during the gesture. */
  drawMs: { p50: number; max: number }
  messages: string
}
export interface DiagramCost {
  facts: number
  openedMs: number
  stillFrames: number
  pagePan: GestureCost
  fullPan: GestureCost
  wholePan: GestureCost
  scrub: GestureCost
  /** Frame rate while scrubbing with the stage shown instead of the diagram. */
  stageFrames: number
}

const readCanvasData = (page: Page, name: string): Promise<string> =>
  page.locator('.diagram-lower').evaluate((canvas, key) => canvas.getAttribute(`data-${key}`) ?? '', name)

/** Measures the frame rate and redraw times during a gesture. */
async function measureGesture(page: Page, gesture: () => Promise<void>): Promise<GestureCost> {
  await page.evaluate(() => {
    const costs: number[] = []
    const canvas = document.querySelector('.diagram-lower')
    Object.assign(window, { drawCosts: costs })
    if (canvas !== null)
      new MutationObserver(() => costs.push(Number(canvas.getAttribute('data-draw-ms')))).observe(canvas, {
        attributeFilter: ['data-draw-ms'],
      })
  })
  const frameRate = measureFrameRate(page, MEASURE_MS)
  await gesture()
  const { perSecond, worstGapMs } = await frameRate
  const costs = await page.evaluate(() => (window as unknown as { drawCosts: number[] }).drawCosts)
  return {
    frames: perSecond,
    worstGapMs,
    drawMs: { p50: median(costs), max: Math.max(0, ...costs) },
    messages: await readCanvasData(page, 'messages'),
  }
}

/** Drags back and forth across the diagram for the length of the measurement. */
async function pan(page: Page): Promise<void> {
  const box = await page.locator('.diagram-plot').boundingBox()
  if (box === null) throw new Error('there is no diagram')
  const deadlineMs = performance.now() + MEASURE_MS
  const y = box.y + box.height / 2
  await page.mouse.move(box.x + box.width / 2, y)
  await page.mouse.down()
  for (let n = 0; performance.now() < deadlineMs; n++)
    await page.mouse.move(box.x + box.width * (0.5 + 0.35 * Math.sin(n / 8)), y)
  await page.mouse.up()
}

async function scrub(page: Page): Promise<void> {
  const box = await page.locator('.scrub .timeline').boundingBox()
  if (box === null) throw new Error('there is no line of time')
  await page.mouse.move(box.x + 40, box.y + 8)
  await page.mouse.down()
  for (let n = 0; n < MOVES; n++) await page.mouse.move(box.x + 40 + (n * (box.width - 80)) / MOVES, box.y + 8)
  await page.mouse.up()
}

/** Runs the diagram benchmark in a new page. */
export async function measureDiagram(browser: Browser, url: string): Promise<DiagramCost> {
  const mission = missions['quorum-store']
  if (mission === undefined) throw new Error('there is no mission quorum-store')
  const { page, context } = await openPage(browser, null)
  await page.goto(`${url}/replay`)
  await page.locator('input[type="file"]').first().waitFor({ state: 'attached' })
  const openedMs = await openFile(
    page,
    encodeRecording(
      recordHeadlessRound(mission, {
        seed: 3,
        nodes: 7,
        durationMs: ROUND_MS,
        rules: 'good',
        chaos: 'random',
        level: 'L2',
      }),
    ),
  )
  await page.locator('.diagram-plot').focus()
  const { perSecond: stillFrames } = await measureFrameRate(page, MEASURE_MS / 2)
  const pagePan = await measureGesture(page, () => pan(page))
  await page.keyboard.press('9')
  const wholePan = await measureGesture(page, () => pan(page))
  // Zoom until the maximum number of messages is drawn.
  await page.keyboard.press('0')
  for (let n = 0; n < ZOOM_STEPS_MAX && Number(await readCanvasData(page, 'messages')) < FULL_MESSAGE_COUNT; n++) {
    await page.mouse.wheel(0, 45)
    await page.waitForTimeout(60)
  }
  const fullPan = await measureGesture(page, () => pan(page))
  const scrubbed = await measureGesture(page, () => scrub(page))
  await page.keyboard.press('v')
  await page.locator('.diagram-plot').waitFor({ state: 'detached' })
  const frameRate = measureFrameRate(page, MEASURE_MS)
  await scrub(page)
  const { perSecond: stageFrames } = await frameRate
  const facts = Number(await page.locator('.replay-digest').getAttribute('data-facts'))
  await context.close()
  return {
    facts,
    openedMs,
    stillFrames,
    pagePan,
    fullPan,
    wholePan,
    scrub: scrubbed,
    stageFrames,
  }
}
