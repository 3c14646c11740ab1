import { describe, expect, onTestFinished, test } from 'vitest'
import { isMissing } from '../../helpers/needs.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { setUpApp } from '../browser.ts'
import { launchBrowser } from '../../bench/page/browser.ts'
import {
  chooseMenuItem,
  leaveBriefing,
  continueToClosing,
  openReplay,
  suspectSilentPeer,
  waitForDebrief,
} from './steps.ts'
import { showStage } from '../replay/steps.ts'

describe.skipIf(isMissing('chromium'))('solo practice', () => {
  const app = setUpApp('solo')

  test('continues on Canvas when the WebGL context is lost for good', async () => {
    // The shared browser has no WebGL.
    const browser = await launchBrowser()
    onTestFinished(() => browser.close())
    const page = await browser.newPage()
    await page.goto(`${app.served.url}/solo?mission=quorum-store&seed=1`)
    await page.getByRole('button', { name: 'Go', exact: true }).waitFor()
    // The page has replaced the query string.
    await page.evaluate(() => history.replaceState(null, '', `${location.search}&renderer=webgl`))
    await leaveBriefing(page)
    const canvases = page.locator('.live-board-canvas canvas')
    await canvases.evaluate((canvas: HTMLCanvasElement) =>
      canvas.getContext('webgl')!.getExtension('WEBGL_lose_context')!.loseContext(),
    )
    // A canvas with a WebGL context has no 2D context, and an empty stage has one colour.
    const isDrawn = (all: HTMLCanvasElement[]): boolean[] =>
      all.map(canvas => {
        const pixels = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height).data
        return pixels !== undefined && new Set(new Uint32Array(pixels.buffer)).size > 2
      })
    await expect.poll(() => canvases.evaluateAll(isDrawn)).toEqual([true])
  })

  test('plays a round offline, and opens its replay once online', async () => {
    const page = await app.visit('/solo?mission=heartbeat&stage=guided&seed=4711')
    await page.getByRole('button', { name: 'Go', exact: true }).waitFor()
    expect(await findAxeViolations(page)).toEqual([])
    // The network can be idle between downloading the preloaded modules and importing them, so wait for the imports.
    await page.waitForFunction(() => {
      const requests = performance.getEntriesByType('resource') as PerformanceResourceTiming[]
      const imported = requests.filter(({ initiatorType }) => initiatorType !== 'fetch').map(({ name }) => name)
      return (
        /debrief-/.test(imported.join()) &&
        /phaser-/.test(imported.join()) &&
        requests.every(({ name }) => !name.includes('/assets/') || imported.includes(name))
      )
    })
    await page.waitForLoadState('networkidle')
    const requestedUrls: string[] = []
    page.on('request', request => requestedUrls.push(request.url()))
    await page.context().setOffline(true)
    await leaveBriefing(page)
    await suspectSilentPeer(page)
    expect(requestedUrls).toEqual([])
    await chooseMenuItem(page, 'End the round')
    await waitForDebrief(page)
    expect(await page.locator('.debrief-headline').innerText()).toContain('you suspected')
    // The replay page needs the network, so the student stays here and is told what to do.
    await page.getByRole('button', { name: 'Replay', exact: true }).click()
    await page.getByText('You are offline, so the replay page cannot load. Save the recording').waitFor()
    await continueToClosing(page)
    const saved = page.waitForEvent('download')
    await page.getByRole('button', { name: 'Save the recording' }).click()
    expect((await saved).suggestedFilename()).toMatch(/^netsplit-\d{4}-\d\d-\d\d-heartbeat-4711\.jsonl$/)
    await page.context().setOffline(false)
    await page.getByRole('button', { name: 'Back', exact: true }).click()
    const replay = await openReplay(page)
    await showStage(replay)
    await expect.poll(() => replay.locator('.stage-label').count()).toBeGreaterThan(0)
    // The result is still displayed, and the URL contains the seed.
    expect(await page.locator('.debrief-band').count()).toBe(1)
    expect(new URL(page.url()).searchParams.get('seed')).toBe('4711')
    await replay.close()
  })
})
