import type { Browser, Page } from 'playwright-core'
import { recordRound } from '#shared/recording/play-headless.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { scenarios } from '#shared/missions/index.ts'
import { median } from '../table.ts'
import { framesOf, open } from './browser.ts'
import { openFile } from './replaying.ts'

/**
 * How the space-time diagram bears a round of more than a hundred thousand facts: frames a second while a hand moves
 * it, and what one drawing costs.
 */

const ROUND_MS = 7_200_000
const WATCHED_MS = 4_000
const MOVES = 150
const NEARER_MAX = 30
/** A stretch of as many messages as are drawn at most, or nearly. */
const FULL = 1_200

export interface Moved {
  frames: number
  worstGapMs: number
  /** Median and longest of the drawings meanwhile. */
  drawMs: { p50: number; most: number }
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
  /** Scrubbing with the view from above in the diagram's place. */
  aboveFrames: number
  /** So many bare lines stroked one by one on a canvas of the same size and read back, in ms. */
  bareMs: number
  bareLines: number
}

const drawn = (page: Page, what: string): Promise<string> =>
  page.locator('.diagram-lower').evaluate((canvas, key) => canvas.getAttribute(`data-${key}`) ?? '', what)

/** Counts frames while `move` goes on, and gathers what each drawing took. */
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
    drawMs: { p50: median(costs), most: Math.max(0, ...costs) },
    messages: await drawn(page, 'messages'),
  }
}

/** To and fro over the diagram with the button down, until the counting is nearly over. */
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

/** Measures in a page of its own. */
export async function diagram(browser: Browser, url: string): Promise<DiagramCost> {
  const scenario = scenarios['quorum-store']
  if (scenario === undefined) throw new Error('there is no mission quorum-store')
  const { page, context } = await open(browser, null)
  await page.goto(`${url}/replay`)
  await page.locator('input[type="file"]').first().waitFor({ state: 'attached' })
  const openedMs = await openFile(
    page,
    encodeRecording(
      recordRound(scenario, { seed: 3, nodes: 7, durationMs: ROUND_MS, rules: 'good', chaos: 'monkey', level: 'L2' }),
    ),
  )
  await page.locator('.diagram-plot').focus()
  const { perSecond: stillFrames } = await framesOf(page, WATCHED_MS / 2)
  const pagePan = await watched(page, () => pan(page))
  await page.keyboard.press('9')
  const wholePan = await watched(page, () => pan(page))
  // Nearer, until as many messages are drawn as ever are.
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
      // Read back, so that they are painted and not only noted down.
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
