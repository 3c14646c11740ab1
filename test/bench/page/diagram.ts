import type { Browser, Page } from 'playwright-core'
import { recordRound } from '#shared/recording/play-headless.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { scenarios } from '#shared/missions/index.ts'
import { median } from '../table.ts'
import { framesOf, open } from './browser.ts'
import { openFile } from './replaying.ts'

/**
 * Measures the space-time diagram on a round of more than 100,000 facts: the frame rate while panning and scrubbing,
 * and the cost of one redraw.
 */

const ROUND_MS = 7_200_000
const WATCHED_MS = 4_000
const MOVES = 150
const NEARER_MAX = 30
/** Close to the maximum number of messages that the diagram draws. */
const FULL = 1_200

export interface Moved {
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
  pagePan: Moved
  fullPan: Moved
  wholePan: Moved
  scrub: Moved
  /** Frame rate while scrubbing with the stage shown instead of the diagram. */
  aboveFrames: number
  /** Time to stroke `referenceLines` plain lines one by one on a canvas of the same size and read it back. */
  bareMs: number
  bareLines: number
}

const drawn = (page: Page, what: string): Promise<string> =>
  page.locator('.diagram-lower').evaluate((canvas, key) => canvas.getAttribute(`data-${key}`) ?? '', what)

/** Measures the frame rate and redraw times during a gesture. */
async function watched(page: Page, move: () => Promise<void>): Promise<Moved> {
  await page.evaluate(() => {
    const costs: number[] = []
    const canvas = document.querySelector('.diagram-lower')
    Object.assign(window, { drawCosts: costs })
    if (canvas !== null)
      new MutationObserver(() => costs.push(Number(canvas.getAttribute('data-draw-ms')))).observe(canvas, {
        attributeFilter: ['data-draw-ms'],
      })
  })
  const counting = framesOf(page, WATCHED_MS)
  await move()
  const { perSecond, worstGapMs } = await counting
  const costs = await page.evaluate(() => (window as unknown as { drawCosts: number[] }).drawCosts)
  return {
    frames: perSecond,
    worstGapMs,
    drawMs: { p50: median(costs), max: Math.max(0, ...costs) },
    messages: await drawn(page, 'messages'),
  }
}

/** Drags back and forth across the diagram for the length of the measurement. */
async function pan(page: Page): Promise<void> {
  const box = await page.locator('.diagram-plot').boundingBox()
  if (box === null) throw new Error('there is no diagram')
  const untilMs = performance.now() + WATCHED_MS
  const y = box.y + box.height / 2
  await page.mouse.move(box.x + box.width / 2, y)
  await page.mouse.down()
  for (let n = 0; performance.now() < untilMs; n++)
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
export async function diagram(browser: Browser, url: string): Promise<DiagramCost> {
  const mission = scenarios['quorum-store']
  if (mission === undefined) throw new Error('there is no mission quorum-store')
  const { page, context } = await open(browser, null)
  await page.goto(`${url}/replay`)
  await page.locator('input[type="file"]').first().waitFor({ state: 'attached' })
  const openedMs = await openFile(
    page,
    encodeRecording(
      recordRound(mission, { seed: 3, nodes: 7, durationMs: ROUND_MS, rules: 'good', chaos: 'monkey', level: 'L2' }),
    ),
  )
  await page.locator('.diagram-plot').focus()
  const { perSecond: stillFrames } = await framesOf(page, WATCHED_MS / 2)
  const pagePan = await watched(page, () => pan(page))
  await page.keyboard.press('9')
  const wholePan = await watched(page, () => pan(page))
  // Zoom until the maximum number of messages is drawn.
  await page.keyboard.press('0')
  for (let n = 0; n < NEARER_MAX && Number(await drawn(page, 'messages')) < FULL; n++) {
    await page.mouse.wheel(0, 45)
    await page.waitForTimeout(60)
  }
  const fullPan = await watched(page, () => pan(page))
  const scrubbed = await watched(page, () => scrub(page))
  const bareLines = 2_000
  const bareMs = await page.evaluate(count => {
    const canvas = document.createElement('canvas')
    const shown = document.querySelector<HTMLCanvasElement>('.diagram-lower')
    const context2d = canvas.getContext('2d')
    const times: number[] = []
    canvas.width = shown?.width ?? 0
    canvas.height = shown?.height ?? 0
    for (let run = 0; run < 9; run++) {
      const beganMs = performance.now()
      context2d?.clearRect(0, 0, canvas.width, canvas.height)
      for (let n = 0; n < count; n++) {
        context2d?.beginPath()
        context2d?.moveTo(n % canvas.width, 0)
        context2d?.lineTo((n * 7) % canvas.width, canvas.height)
        context2d?.stroke()
      }
      // Read a pixel back to force the queued drawing commands to run.
      context2d?.getImageData(0, 0, 1, 1)
      times.push(performance.now() - beganMs)
    }
    return times.toSorted((a, b) => a - b)[4] ?? NaN
  }, bareLines)
  await page.keyboard.press('v')
  await page.locator('.diagram-plot').waitFor({ state: 'detached' })
  const counting = framesOf(page, WATCHED_MS)
  await scrub(page)
  const { perSecond: aboveFrames } = await counting
  const facts = Number(await page.locator('.replay-digest').getAttribute('data-facts'))
  await context.close()
  return { facts, openedMs, stillFrames, pagePan, fullPan, wholePan, scrub: scrubbed, aboveFrames, bareMs, bareLines }
}
