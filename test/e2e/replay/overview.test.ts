// The overview of a replay in a browser: its lanes under the pointer and the keyboard, on a phone and as a file.

import { readFileSync } from 'node:fs'
import type { Page } from 'playwright-core'
import { beforeAll, describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { texts } from '#text/replay'
import { texts as sequenceText } from '#text/sequence'
import { isMissing } from '../../helpers/needs.ts'
import { playWitnessedRound } from '../../shared/review/moments/witnessed-round.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, PHONE_VIEWPORT, setUpApp } from '../browser.ts'
import { chooseFromMenu, openRecording } from './steps.ts'

const headline = (page: Page) => page.locator('.replay-headline h2').innerText()
const cursorSeconds = async (page: Page) => Number(await page.getByRole('slider').getAttribute('aria-valuenow'))
const laneCount = (page: Page) => page.locator('.is-interactive .lanes-node').count()

describe.skipIf(isMissing('chromium'))('the overview of a messy round of Raft', () => {
  const app = setUpApp('replay-overview')
  let recording: Recording
  beforeAll(() => void ({ recording } = playWitnessedRound(missions['replicated-log']!, 'class', 3)))
  const open = async (suffix = '') => openRecording(await app.visit(`/replay${suffix}`), recording)

  test('plays the whole round on one press', async () => {
    const page = await open()
    expect([await cursorSeconds(page), await laneCount(page)]).toEqual([0, 5])
    expect(await page.locator('.replay-row[data-tone="harm"]').count()).toBeGreaterThan(0)
    await page.getByTitle(texts.playback.speed).click()
    await page.getByRole('button', { name: texts.playback.play }).click()
    await expect.poll(() => cursorSeconds(page), { timeout: 90_000, interval: 1_000 }).toBe(300)
    await page.locator('.replay-overview').waitFor()
  })

  test('says in one click when a node stopped leading, and what it had just received', async () => {
    const page = await open()
    await page.locator('.replay-row', { hasText: 'D stopped leading' }).click()
    const fromList = await headline(page)
    expect(fromList).toMatch(/^2:04 Node D stopped leading.*\s.*Just before: Node D receives from A a rejection/)
    await page.getByRole('slider').press('Home')
    await page.locator('.lanes-bar.is-full[data-id^="state-D"] + .lanes-bar').first().click()
    expect(await headline(page)).toBe(fromList)
  })

  test('moves the cursor with a drag across the states, without choosing one', async () => {
    const page = await open()
    const { x, y, width } = (await page.locator('.lanes-axis').first().boundingBox())!
    await page.mouse.move(x + 0.1 * width, y - 100)
    await page.mouse.down()
    await page.mouse.move(x + 0.5 * width, y - 100, { steps: 3 })
    await page.mouse.up()
    expect([await cursorSeconds(page), await page.locator('.lanes-outline').count()]).toEqual([150, 0])
  })

  test("opens both panes at a mistake, above that node's lane, and returns with Escape or a button", async () => {
    const page = await open()
    await page.locator('.lanes-mark.is-mistake[data-id]').first().click()
    await page.locator('[data-side="saw"] [data-mark="wrong"]').waitFor()
    expect(await laneCount(page)).toBe(1)
    await page.keyboard.press('Escape')
    await page.locator('.lanes-mark.is-harm[data-id]').click()
    await page.getByRole('button', { name: texts.panes.toCluster }).click()
    await expect.poll(() => laneCount(page)).toBe(5)
  })

  test('goes from state to state by keyboard', async () => {
    const page = await open()
    for (const key of ['ArrowDown', 'ArrowDown', 'ArrowRight']) await page.getByRole('slider').press(key)
    expect(await headline(page)).toContain('Node B: T1 follower')
    expect(await page.getByRole('slider').getAttribute('aria-valuetext')).toContain('Node B: T1 follower')
  })

  test('reads as text', async () => {
    const page = await open()
    await chooseFromMenu(page, sequenceText.showText)
    expect(await page.locator('.lanes-text').innerText()).toMatch(/Node D: .* to 2:04 T1 leader\./)
    expect(await findAxeViolations(page)).toEqual([])
  })

  test('saves its lanes as a picture that needs nothing from the page', async () => {
    const page = await open()
    const saving = page.waitForEvent('download')
    await chooseFromMenu(page, texts.tools.saveLanes({ format: 'SVG' }))
    await page.setContent(readFileSync(await (await saving).path(), 'utf8').replace(/<style>.*<\/style>/, ''))
    const leader = page.locator('.is-full', { hasText: 'T2 leader' })
    const fills = await Promise.all(['rect', 'text'].map(part => leader.locator(part).getAttribute('fill')))
    expect(fills).toEqual(['rgb(9, 19, 24)', 'rgb(230, 237, 240)'])
  })

  test('fits a laptop, a phone and a projector in Spanish', async () => {
    const page = await open('?lang=es')
    await page.locator('.lanes-bar.is-full').first().click()
    expect(await findAxeViolations(page)).toEqual([])
    await expectLayoutFits(page, [PHONE_VIEWPORT], false)
    await expectLayoutFits(page, [{ width: 1920, height: 1080 }, LAPTOP_VIEWPORT])
    await page.evaluate(() => (location.hash += '&projector=answer'))
    await page.reload()
    await page.locator('.replay-projected .lanes-outline').waitFor()
    expect(await findAxeViolations(page)).toEqual([])
    await expectLayoutFits(page, [{ width: 1024, height: 768 }, LAPTOP_VIEWPORT])
  })
})
