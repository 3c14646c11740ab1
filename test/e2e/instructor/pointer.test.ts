// What the mouse does in the instructor view, where that depends on positions or pixels.
import pixelmatch from 'pixelmatch'
import type { Page } from 'playwright-core'
import { PNG } from 'pngjs'
import { describe, expect, test } from 'vitest'
import { texts as viewText } from '#text/instructor-view'
import { isMissing } from '../../helpers/needs.ts'
import { startedFaults } from '../../server/harness/chaos.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { drawPartition, setUpApp } from '../browser.ts'
import { clickOnStage, locateOnStage } from '../stage-steps.ts'
import { openPausedRound } from './paused-round.ts'
import { openFault } from './round-steps.ts'

/**
 * Two screenshots of the same paused stage differ by fewer pixels than this. A highlighted node differs by many more.
 */
const NOISE_PIXELS = 100
/** `--fault` in the dark theme. */
const HIGHLIGHT_RGB = [0xff, 0x76, 0x57]

/** Takes a screenshot after the stage has drawn a few more frames, however long the machine needs for them. */
async function screenshotAfterFrames(page: Page, take: () => Promise<Buffer>): Promise<PNG> {
  await page.evaluate(async () => {
    for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame)
  })
  return PNG.sync.read(await take())
}
/** Counts the pixels that differ visibly. Anti-aliasing is ignored. */
const difference = (a: PNG, b: PNG): number => pixelmatch(a.data, b.data, undefined, a.width, a.height)
/** Counts the pixels in the colour of highlights, which nothing else on a stage without faults has. */
function highlightPixels({ data }: PNG): number {
  let count = 0
  for (let at = 0; at < data.length; at += 4)
    if (HIGHLIGHT_RGB.every((value, channel) => Math.abs(data[at + channel]! - value) < 20)) count++
  return count
}

describe.skipIf(isMissing('chromium'))('the mouse in the instructor view', () => {
  const clock = new TestClock()
  const app = setUpApp('pointer', () => ({ clock }))

  test("marks a preset's targets on the stage", async () => {
    const { page } = await openPausedRound(app)
    // A screenshot from before the highlight is no baseline: on a busy machine the nodes may not have been drawn yet.
    const stage = page.locator('.stage-container')
    const screenshot = (): Promise<PNG> => screenshotAfterFrames(page, () => stage.screenshot())
    expect(highlightPixels(await screenshot())).toBe(0)
    await openFault(page, 'one-way')
    // The form opens with this preset marked. Starting with it means that the stage cannot lag behind the text.
    await page.getByRole('button', { name: 'The leader cannot send' }).hover()
    await page.getByText(/^Nothing from . reaches/).waitFor()
    await expect
      .poll(async () => highlightPixels(await screenshot()), { message: 'whom it touches is marked' })
      .toBeGreaterThan(NOISE_PIXELS)
    const marked = await screenshot()
    await page.getByRole('button', { name: 'One link' }).hover()
    await expect
      .poll(async () => difference(await screenshot(), marked), { message: 'another preset is marked' })
      .toBeGreaterThan(NOISE_PIXELS)
    await page.keyboard.press('Escape')
    await expect.poll(async () => highlightPixels(await screenshot()), { message: 'no highlight remains' }).toBe(0)
  })

  test('previews a partition while it is drawn, and cancels it on Escape', async () => {
    const { page } = await openPausedRound(app)
    const box = await page.locator('.stage-container').boundingBox()
    if (box === null) throw new Error('no stage')
    // Capture only the nodes on the left, away from the line.
    const clip = { x: box.x, y: box.y + 10, width: box.width * 0.36, height: box.height * 0.8 }
    const left = (): Promise<PNG> => screenshotAfterFrames(page, () => page.screenshot({ clip }))
    expect(highlightPixels(await left())).toBe(0)
    await page.mouse.move(box.x + box.width * 0.42, box.y + box.height * 0.4)
    await page.mouse.down()
    await page.mouse.move(box.x + box.width * 0.54, box.y + box.height * 0.8, { steps: 4 })
    await page.getByText('Release to partition A and E from the rest in Heron.').waitFor()
    await expect
      .poll(async () => highlightPixels(await left()), { message: 'whom it would part is marked' })
      .toBeGreaterThan(NOISE_PIXELS)
    await page.keyboard.press('Escape')
    await page.mouse.up()
    await page.getByText('Release to partition').waitFor({ state: 'detached' })
    await expect.poll(async () => highlightPixels(await left()), { message: 'nothing is marked any more' }).toBe(0)
    expect(await page.locator('.fault-label').count()).toBe(0)
  })

  test('partitions along a line and drops on one link with two clicks, in all clusters', async () => {
    const { page, instructor } = await openPausedRound(app, { studentCount: 6 })
    await clickOnStage(page, { link: 'B D' })
    await page
      .getByRole('group', { name: 'Drop' })
      .getByRole('menuitem', { name: viewText.menu.oneWay({ from: 'B', to: 'D' }) })
      .click()
    await drawPartition(page)
    await page.locator('.stage-twin li', { hasText: /A E from B C D|B C D from A E/ }).waitFor({ state: 'attached' })
    const both = [{ type: 'loss', params: { share: 100 }, links: [['B', 'D']] }, { type: 'partition' }]
    await expect.poll(() => [0, 1].map(cluster => startedFaults(instructor, cluster))).toMatchObject([both, both])
  })

  test('partitions a node from the rest when a loop is drawn around it', async () => {
    const { page } = await openPausedRound(app)
    const { x, y } = await locateOnStage(page, { node: 'B' })
    await page.mouse.move(x - 40, y - 30)
    await page.mouse.down()
    await page.mouse.move(x - 40, y + 40)
    await page.mouse.move(x + 40, y + 40)
    await page.mouse.move(x + 40, y - 30)
    await page.mouse.up()
    await page
      .locator('.stage-twin li', { hasText: /Partition: (?:B from A C D E|A C D E from B)/ })
      .waitFor({ state: 'attached' })
  })

  test('says so when a drawn line separates no nodes', async () => {
    const { page } = await openPausedRound(app)
    const stage = (await page.locator('.stage-container').boundingBox())!
    await page.mouse.move(stage.x + 4, stage.y + 20)
    await page.mouse.down()
    await page.mouse.move(stage.x + 4, stage.y + 120)
    await page.mouse.up()
    await page.getByText(viewText.cut.separatesNothing).waitFor()
  })
})
