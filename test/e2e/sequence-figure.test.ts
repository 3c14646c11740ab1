import { readFileSync } from 'node:fs'
import { PNG } from 'pngjs'
import type { Browser, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { FONT, textWidth } from '#client/model/sequence/geometry.ts'
import type { StoryStep } from '#shared/sim/model/view/story.ts'
import { STALE_READ } from '../client/model/sequence/examples.ts'
import { isMissing } from '../helpers/needs.ts'
import { openStoryPage } from '../shots/open-story-page.ts'
import { LAPTOP_VIEWPORT, PHONE_VIEWPORT, launch } from './browser.ts'

const common = { diagram: STALE_READ, covered: [], heading: 'Heading' }
const steps: StoryStep[] = [
  { ...common, kind: 'fault', untilMs: 1_000, focus: ['partition'], sentence: 'Short.', note: null },
  { ...common, kind: 'harm', untilMs: 52_000, focus: ['violation'], sentence: 'Very long. '.repeat(12), note: 'Note' },
]

describe.skipIf(isMissing('chromium'))('the sequence figure', () => {
  let browser: Browser
  let page: Page
  beforeAll(async () => {
    browser = await launch()
    page = await browser.newPage()
    await openStoryPage(page, 'en', 'light')
  })
  afterAll(() => browser.close())

  async function show(index: number, viewport = LAPTOP_VIEWPORT): Promise<void> {
    await page.setViewportSize(viewport)
    await page.evaluate(props => storyPage.show(props), { steps, index })
  }
  const drawn = (text: string) => page.locator('svg').getByText(text, { exact: true })

  async function save(format: 'svg' | 'png', step?: (typeof steps)[number]): Promise<Buffer> {
    await show(1)
    const download = page.waitForEvent('download')
    await page.evaluate(
      args => storyPage.saveFigure(document.querySelector('svg')!, args.format, 'figure', args.step),
      { format, step },
    )
    return readFileSync(await (await download).path())
  }

  test("saves a step's sentence, and says that a what-if did not happen", async () => {
    const svg = String(await save('svg', { ...steps[1]!, kind: 'what-if', sentence: 'Had it **waited**.' }))
    expect(svg).toMatch(/Not what happened.*>Had it waited\.</)
  })

  test('stays still while it is uncovered', async () => {
    await show(0)
    const before = await drawn('partition').boundingBox()
    expect(await drawn('stale read').count()).toBe(0)
    await show(1)
    expect(await drawn('partition').boundingBox()).toEqual(before)
    expect(await drawn('stale read').count()).toBe(1)
  })

  test('has no text that is wider than the layout estimates', async () => {
    await show(1)
    const measured = await page
      .locator(`text[font-size="${FONT}"]`)
      .evaluateAll((all: SVGTextElement[]) =>
        all.map(element => ({ text: element.textContent, width: element.getComputedTextLength() })),
      )
    expect(measured.length).toBeGreaterThan(20)
    expect(measured.filter(({ text, width }) => width > textWidth(text))).toEqual([])
  })

  test('moves through its items by keyboard', async () => {
    await show(1)
    for (const key of ['Tab', 'End', 'ArrowUp']) await page.keyboard.press(key)
    expect(await page.locator('.seq-caption').textContent()).toBe('0:50 Problem at A: replied without a quorum.')
    expect(await page.locator('.is-focus').textContent()).toBe('replied without a quorum')
    await page.getByRole('group').blur()
  })

  test('scrolls to the focus on a phone, and keeps the names of the lanes in view', async () => {
    await show(1, PHONE_VIEWPORT)
    for (const text of ['stale read', 'C'])
      await expect
        .poll(() => drawn(text).boundingBox())
        .toSatisfy(({ x, width }) => x > 0 && x + width < PHONE_VIEWPORT.width)
  })

  test('hides a label while scrolling crops it', async () => {
    await show(1, PHONE_VIEWPORT)
    const label = drawn('stale read')
    await expect.poll(() => label.isVisible()).toBe(true)
    const { x, width } = (await label.boundingBox())!
    const scrollBy = (px: number) =>
      page.getByRole('group').evaluate((scroller, left) => scroller.scrollBy(left, 0), px)
    await scrollBy(x + width / 2 - PHONE_VIEWPORT.width)
    await expect.poll(() => label.isVisible()).toBe(false)
    await scrollBy(width)
    await expect.poll(() => label.isVisible()).toBe(true)
  })

  test('saves an SVG with its font and colours', async () => {
    const source = String(await save('svg'))
    expect(source).toContain('data:font/woff2;base64,')
    expect(source).toMatch(/<text[^>]* fill="rgb[^>]*>stale read/)
    expect(source).not.toMatch(/var\(|currentcolor/i)
  })

  test('saves a PNG on the background of the theme', async () => {
    const { width, data } = PNG.sync.read(await save('png'))
    const offset = 4 * (10 * width + 10)
    expect(Math.min(...data.subarray(offset, offset + 4))).toBeGreaterThan(250)
  })
})
