import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import pixelmatch from 'pixelmatch'
import { PNG } from 'pngjs'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import { missions } from '#shared/missions/index.ts'
import { isMissing } from '../../needs.ts'
import { joinAt } from '../../server/harness/classroom.ts'
import { drawPartition, LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'
import { sampleCases } from '../../sample-sizes.ts'
import { chooseSingleRound, hideAdvanced, showAdvanced } from './steps.ts'
import { healButton, openFault, pauseRound, setSpeed, showSection, waitForStage, timeControl } from './round-steps.ts'

/** Injects, undoes, saves and loads faults from the instructor view in a real browser. Bots play the round. */

/**
 * Two screenshots of the same paused stage differ by fewer pixels than this. A highlighted node differs by many more.
 */
const NOISE_PIXELS = 100
/** `--fault` in the dark theme. */
const HIGHLIGHT_RGB = [0xff, 0x76, 0x57]
const small = { width: 1024, height: 600 }

describe.skipIf(isMissing('chromium'))('fault injection in the instructor view', () => {
  const app = setUpApp('chaos')

  async function startRoundInBrowser(faultSource = 'Only you', students = 0): Promise<Page> {
    // Fix the renderer, since a switch in mid-test would change the screenshots.
    const page = await app.visit('/instructor?renderer=canvas')
    await page.getByRole('button', { name: 'Open the class' }).click()
    await chooseSingleRound(page, 'election', faultSource)
    for (let n = 1; n <= students; n++)
      await joinAt(app.served.url, new URL(page.url()).hash.slice(1), { role: 'student', name: `Student ${n}` })
    await page.getByRole('button', { name: 'Start the briefing' }).click()
    await page.getByRole('button', { name: 'Start the round' }).click()
    await page.locator('.stage-label').nth(4).waitFor()
    await showSection(page, 'faults')
    return page
  }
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
  const faultButton = (page: Page, type: string) => page.locator(`.more-faults [data-fault="${type}"]`)
  const chip = (page: Page, title: string) => page.locator('.fault-chip', { hasText: title })

  test("previews a preset's targets, starts it with one click and undoes it", async () => {
    const page = await startRoundInBrowser()
    await pauseRound(page)
    // A screenshot from before the highlight is no baseline: on a busy machine the nodes may not have been drawn yet.
    const stage = page.locator('.stage-container')
    const screenshot = (): Promise<PNG> => screenshotAfterFrames(page, () => stage.screenshot())
    expect(highlightPixels(await screenshot())).toBe(0)
    await openFault(page, 'partition')
    // The form opens with the halves marked. Starting with that preset means that the stage cannot lag behind the text.
    await page.getByRole('button', { name: 'In halves' }).hover()
    await page.getByText(/^A partition separates . and . from the rest/).waitFor()
    await expect
      .poll(async () => highlightPixels(await screenshot()), { message: 'whom it touches is marked' })
      .toBeGreaterThan(NOISE_PIXELS)
    const marked = await screenshot()
    await page.getByRole('button', { name: 'Isolate the leader' }).hover()
    await page.getByText(/^A partition separates [A-E] from the rest\./).waitFor()
    await page.getByText('A partition applies first').waitFor()
    await expect
      .poll(async () => difference(await screenshot(), marked), { message: 'another preset is marked' })
      .toBeGreaterThan(NOISE_PIXELS)
    await page.keyboard.press('Escape')
    await expect.poll(async () => highlightPixels(await screenshot()), { message: 'no highlight remains' }).toBe(0)
    await timeControl(page, 'Resume').click()

    await openFault(page, 'partition')
    await page.getByRole('button', { name: 'In halves' }).hover()
    const previewedNodes = /separates (.) and (.) from the rest/
      .exec((await page.locator('.fault-preview b').textContent()) ?? '')
      ?.slice(1)
      .join(' ')
    await page.getByRole('button', { name: 'In halves' }).click()
    // The random half is chosen in advance, so the fault matches its preview.
    await chip(page, 'Partition')
      .getByText(previewedNodes ?? 'nothing was said')
      .waitFor()
    await healButton(page, 'Partition').click()
    await page.getByText('No fault is active').waitFor()
  })

  test('previews a partition while it is drawn, and cancels it on Escape', async () => {
    const page = await startRoundInBrowser()
    await pauseRound(page)
    await waitForStage(page)
    const box = await page.locator('.stage-container').boundingBox()
    if (box === null) throw new Error('no stage')
    // Capture only the nodes on the left, away from the line.
    const clip = { x: box.x, y: box.y + 10, width: box.width * 0.4, height: box.height * 0.8 }
    const left = (): Promise<PNG> => screenshotAfterFrames(page, () => page.screenshot({ clip }))
    expect(highlightPixels(await left())).toBe(0)
    await page.mouse.move(box.x + box.width * 0.42, box.y + 60)
    await page.mouse.down()
    await page.mouse.move(box.x + box.width * 0.42, box.y + box.height * 0.6, { steps: 4 })
    await page.getByText('Release to partition A and E from the rest in Heron.').waitFor()
    await expect
      .poll(async () => highlightPixels(await left()), { message: 'whom it would part is marked' })
      .toBeGreaterThan(NOISE_PIXELS)
    await page.keyboard.press('Escape')
    await page.mouse.up()
    await page.getByText('Release to partition').waitFor({ state: 'detached' })
    await expect.poll(async () => highlightPixels(await left()), { message: 'nothing is marked any more' }).toBe(0)
    expect(await page.locator('.fault-chip').count()).toBe(0)
  })

  test('previews and applies a fault, a drawn partition and a plan on all clusters', async () => {
    const page = await startRoundInBrowser('Only you', 6)
    await page.getByRole('radio', { name: 'Heron only' }).click()
    await openFault(page, 'crash')
    await page.getByText('Applies to Heron.').waitFor()
    await page.getByRole('radio', { name: 'all 2 clusters' }).click()
    await page.getByText('Applies to all 2 clusters.').waitFor()
    await page.getByRole('button', { name: 'Crash a minority' }).click()
    await page.locator('.cluster-row', { hasText: 'Plover' }).click()
    await page.getByText('1 fault active in Plover').waitFor()
    await healButton(page, 'Crash').click()
    await page.locator('.cluster-row', { hasText: 'Heron' }).click()
    await page.getByText('No fault is active in Heron').waitFor()
    await drawPartition(page)
    const file = join(app.folder, 'ring.json')
    writeFileSync(
      file,
      JSON.stringify({
        format: 'netsplit-plan/1',
        title: 'Ring',
        missionId: null,
        seed: null,
        steps: [{ do: 'fault', atMs: 0, type: 'ring', params: {}, durationMs: 60_000 }],
      }),
    )
    await page.locator('.script input').setInputFiles(file)
    await page.getByRole('button', { name: 'Run now' }).click()
    await page.getByText('2 faults active in Heron').waitFor()
    await page.locator('.cluster-row', { hasText: 'Plover' }).click()
    await page.getByText('2 faults active in Plover').waitFor()
  })

  test('saves faults as a plan file, locates the error in a broken one, and runs and stops a valid one', async () => {
    const page = await startRoundInBrowser()
    await openFault(page, 'crash')
    await page.getByRole('button', { name: 'Crash a minority' }).click()
    await chip(page, 'Crash').waitFor()
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'Save as a fault plan' }).click(),
    ])
    expect(download.suggestedFilename()).toMatch(/^distributed-systems-round-1-heron\.plan\.json$/)
    const file = join(app.folder, download.suggestedFilename())
    await download.saveAs(file)
    const read = parsePlan(missions, readFileSync(file, 'utf8'))
    expect(read).toMatchObject({
      ok: true,
      plan: { missionId: 'election', steps: [{ type: 'crash', durationMs: 30_000 }] },
    })
    await healButton(page, 'Crash').click()
    await page.getByText('No fault is active').waitFor()

    const broken = join(app.folder, 'broken.json')
    writeFileSync(broken, readFileSync(file, 'utf8').replace('30000', '"long"'))
    await page.locator('.script input').setInputFiles(broken)
    await page.locator('.script-loaded[role="alert"]').getByText('broken.json: steps[0].durationMs must be').waitFor()
    await page.locator('.script input').setInputFiles(file)
    await page.getByText('1 step,').waitFor()
    await expect.poll(() => page.locator('.band-planned').count()).toBe(1)
    await setSpeed(page, 4)
    await page.getByRole('button', { name: 'Run now' }).click()
    await chip(page, 'Crash').waitFor()
    await expect.poll(() => page.locator('.band-planned').count()).toBe(0)
    await expect.poll(() => page.locator('.band-ran').count()).toBe(2)
    await healButton(page, 'Crash').click()
    await page.getByText('No fault is active').waitFor()
  })

  test('moves, removes, adds and restores planned faults, and shares the plan by link', async () => {
    const page = await startRoundInBrowser('Planned')
    const planned = page.locator('.band-edit')
    await expect.poll(() => planned.count()).toBe(2)
    const bandPositions = async (): Promise<number[]> =>
      (await planned.all()).reduce(
        async (all, band) => [...(await all), Math.round((await band.boundingBox())?.x ?? 0)],
        Promise.resolve<number[]>([]),
      )
    await pauseRound(page)
    const first = await bandPositions()
    await planned.first().focus()
    await page.keyboard.press('Enter')
    // The partition's start time depends on the plot.
    const [, minute, second] = /(\d):(\d\d)/.exec(await page.getByText(/Partition at \d:\d\d/).innerText()) ?? []
    for (let n = 0; n < 2; n++) await page.keyboard.press('Shift+ArrowLeft')
    await page.getByText(`Partition at ${minute}:${Number(second) - 20}`).waitFor()
    await expect.poll(async () => (await bandPositions())[0]).toBeLessThan(first[0]! - 7)
    await expect.poll(() => planned.first().evaluate(band => band === document.activeElement)).toBe(true)
    await page.getByRole('button', { name: 'Later' }).click()
    await page.getByText(`Partition at ${minute}:${Number(second) - 10}`).waitFor()
    const last = await planned.last().boundingBox()
    if (last === null) throw new Error('no band')
    await page.mouse.move(last.x + last.width / 2, last.y + 6)
    await page.mouse.down()
    await page.mouse.move(last.x + last.width / 2 + 20, last.y + 8, { steps: 4 })
    await page.mouse.up()
    await expect.poll(async () => Math.abs(((await bandPositions()).at(-1) ?? 0) - last.x - 20)).toBeLessThan(3)
    await planned.nth(1).focus()
    await page.keyboard.press('Delete')
    await expect.poll(() => planned.count()).toBe(1)
    await expect.poll(() => planned.first().evaluate(band => band === document.activeElement)).toBe(true)
    await openFault(page, 'pause')
    await page.getByRole('combobox', { name: 'When' }).selectOption('120000')
    await page.getByRole('button', { name: 'Start', exact: true }).click()
    await expect.poll(() => planned.count()).toBe(2)
    // The edit is stored on the server, so it survives a reload.
    await page.waitForTimeout(700)
    await page.reload()
    await showSection(page, 'faults')
    await expect.poll(() => planned.count()).toBe(2)
    await planned.first().click()
    await page.getByRole('button', { name: 'Remove' }).click()
    await expect.poll(() => planned.count()).toBe(1)
    await page.getByRole('button', { name: 'Undo', exact: true }).click()
    await expect.poll(() => planned.count()).toBe(2)
    await page.waitForTimeout(700)
    await page.getByRole('button', { name: 'A link to this fault plan' }).click()
    const link = await page.getByRole('dialog').getByRole('textbox').inputValue()
    expect(link).toContain('/instructor#plan=')
    const other = await app.visit(new URL(link).pathname + new URL(link).hash)
    await other.getByText('comes along').waitFor()
    expect(new URL(other.url()).hash).toBe('')
    await other.getByRole('button', { name: 'Open the class' }).click()
    await other.getByRole('combobox', { name: 'Mission' }).selectOption('election')
    await showAdvanced(other)
    await other.getByRole('button', { name: /^Use "Distributed systems/ }).click()
    await other.getByText('injects 3 faults').waitFor()
    const broken = await app.visit('/instructor#plan=AAAA')
    await broken.getByText('The link carries no fault plan').waitFor()
  })

  test('plans and then injects random faults when they are chosen before the round', async () => {
    const page = await startRoundInBrowser('Random')
    await expect.poll(() => page.locator('.band-planned').count()).toBeGreaterThan(5)
    await setSpeed(page, 4)
    await page.locator('.fault-chip').first().waitFor()
    // The server is the source of truth for the running plan, whatever this browser has stored.
    await page.evaluate(() => localStorage.setItem('netsplit-host-plan', 'off'))
    await page.reload()
    await showSection(page, 'faults')
    await expect.poll(() => page.locator('.band-planned').count()).toBeGreaterThan(2)
    await page.getByRole('button', { name: 'Cancel planned and running faults in Heron' }).click()
    await expect.poll(() => page.locator('.band-planned').count()).toBe(0)
    await page.reload()
    await showSection(page, 'faults')
    await page.locator('.band-ran').first().waitFor()
    expect(await page.locator('.band-planned').count()).toBe(0)
  })

  test('disables clock faults, with a reason, in a mission that does not allow them', async () => {
    const page = await startRoundInBrowser()
    for (const type of ['clock-bump', 'clock-strobe', 'clock-drift']) {
      await openFault(page, type)
      await page
        .locator('.fault-preview')
        .getByText('In this mission clocks cannot be changed during a round')
        .waitFor()
      for (const button of [page.locator('.preset').first(), page.locator('.palette-start .button')]) {
        expect(await button.getAttribute('aria-disabled')).toBe('true')
        await button.dispatchEvent('click')
      }
      await page.keyboard.press('Escape')
    }
    // Another fault is the only active one, so the earlier ones were never sent.
    await openFault(page, 'ring')
    await page.getByRole('button', { name: 'Ring of majorities' }).click()
    await page.getByText('1 fault active').waitFor()
  })

  test('opens a fault and starts a preset by keyboard, then restores focus', async () => {
    const page = await startRoundInBrowser()
    await page.getByRole('button', { name: 'More faults' }).press('Enter')
    await page.getByText('All other faults').press('Enter')
    await faultButton(page, 'hold').focus()
    await page.keyboard.press('Enter')
    await expect.poll(() => page.evaluate(() => document.activeElement?.closest('.palette-form') !== null)).toBe(true)
    await page.keyboard.press('Tab')
    expect(await page.evaluate(() => document.activeElement?.textContent)).toContain('Hold everything')
    await page.keyboard.press('Enter')
    await chip(page, 'Hold, then release').waitFor()
    await expect.poll(() => page.evaluate(() => document.activeElement?.textContent)).toBe('More faults')
  })

  test("keeps each fault form's presets, start, preview and Heal visible at every size", async () => {
    const page = await startRoundInBrowser()
    await openFault(page, 'pause')
    await page.getByRole('button', { name: 'A short stall' }).click()
    await page.locator('.fault-chip').waitFor()
    await pauseRound(page)
    await hideAdvanced(page)
    for (const size of sampleCases([small, SHORT_VIEWPORT, LAPTOP_VIEWPORT], 1)) {
      await page.setViewportSize(size)
      const hidden = async (selector: string): Promise<string[]> =>
        page.evaluate(
          query =>
            [...document.querySelectorAll(query)]
              .filter(element => {
                const box = element.getBoundingClientRect()
                const top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)
                return (
                  box.bottom > innerHeight ||
                  box.right > innerWidth ||
                  top === null ||
                  !(element.contains(top) || top.contains(element))
                )
              })
              .map(element => element.textContent ?? ''),
          selector,
        )
      for (const type of Object.keys(faults)) {
        await page.getByRole('button', { name: 'More faults' }).click()
        await page.getByText('All other faults').click()
        expect(await hidden('.fault-key, .quick-fault'), `More faults at ${size.width}x${size.height}`).toEqual([])
        await faultButton(page, type).click()
        await page.locator('.fault-preview').waitFor()
        expect(
          await hidden('.preset, .palette-start .button, .fault-preview, .fault-label button'),
          `${type} at ${size.width}x${size.height}`,
        ).toEqual([])
        await page.keyboard.press('Escape')
      }
    }
  })
})
