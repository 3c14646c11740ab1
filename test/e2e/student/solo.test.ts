import { describe, expect, onTestFinished, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { expectOk, joinAt, openClassAt } from '../../server/harness/classroom.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'
import { CONFIRM_MS_MIN } from '#client/model/student/press-guard.ts'
import { launchBrowser } from '../../bench/page/browser.ts'
import { missions } from '#shared/missions/index.ts'
import { playWithStudents } from '../../shared/debrief/students.ts'
import { resumeSoloRound } from './resume-solo.ts'

describe.skipIf(isMissing('chromium'))('solo practice', () => {
  const app = setUpApp('solo')

  test('continues on Canvas when the WebGL context is lost for good', async () => {
    // The shared browser has no WebGL.
    const browser = await launchBrowser()
    onTestFinished(() => browser.close())
    const page = await browser.newPage()
    await page.goto(`${app.served.url}/solo?renderer=webgl#tutorial`)
    const canvases = page.locator('.stage-container canvas')
    await canvases.evaluate((canvas: HTMLCanvasElement) =>
      canvas.getContext('webgl')!.getExtension('WEBGL_lose_context')!.loseContext(),
    )
    // A canvas with a WebGL context has no 2D context, and an empty stage has one colour.
    const isDrawn = (all: HTMLCanvasElement[]): boolean[] =>
      all.map(canvas => {
        const pixels = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height).data
        return pixels !== undefined && new Set(new Uint32Array(pixels.buffer)).size > 2
      })
    await expect.poll(() => canvases.evaluateAll(isDrawn), { timeout: 10_000 }).toEqual([true])
  })

  test('completes the tutorial by mouse within ninety seconds', async () => {
    const page = await app.visit('/solo#tutorial')
    const coach = page.locator('.coach')
    const step = (n: number) => coach.getByText(`${n} of 10`, { exact: true }).waitFor()
    const startedAtMs = Date.now()
    await step(1)
    await page.getByRole('button', { name: 'Say hello' }).click()
    await step(2)
    await step(3)
    await page.getByRole('button', { name: 'Say hello' }).click()
    await step(4)
    // Suspecting is not offered before the timeout has expired.
    expect(await page.getByRole('button', { name: 'Suspect' }).count()).toBe(0)
    await step(5)
    await page.getByRole('button', { name: 'Suspect' }).click()
    await step(7)
    await page.getByRole('button', { name: 'Trust again' }).click()
    await step(9)
    expect(await findAxeViolations(page)).toEqual([])
    await page.getByRole('button', { name: 'Answer' }).click()
    await step(10)
    expect(Date.now() - startedAtMs).toBeLessThan(90_000)
    await page.getByRole('button', { name: 'Done' }).click()
    await page.getByRole('heading', { name: 'Practise alone' }).waitFor()
  })

  test('plays a round with a hidden misconception offline, and opens its replay once online', async () => {
    const page = await app.visit('/solo?mission=heartbeat&level=L1&seed=4711')
    await page.getByRole('button', { name: 'Start' }).waitFor()
    expect(await findAxeViolations(page)).toEqual([])
    await page.waitForLoadState('networkidle')
    const requestedUrls: string[] = []
    page.on('request', request => requestedUrls.push(request.url()))
    await page.context().setOffline(true)
    await page.getByRole('checkbox', { name: 'One of your peers has a misconception' }).check()
    await page.getByRole('button', { name: 'Start' }).click()
    await page.locator('.stage-label', { hasText: 'heard' }).nth(3).waitFor({ state: 'attached', timeout: 40_000 })
    // Suspect a peer by hand, as in a class.
    await page.locator('[data-node="B"]').press('Enter')
    await page.getByRole('button', { name: /^Suspect/ }).click()
    await page.waitForTimeout(CONFIRM_MS_MIN)
    await page.getByRole('button', { name: /^Suspect/ }).click()
    await page.locator('.stage-label', { hasText: 'suspected' }).first().waitFor({ state: 'attached' })
    const clock = page.locator('.round-timer b')
    await page.getByRole('button', { name: 'Pause' }).click()
    const pausedTime = await clock.innerText()
    await page.waitForTimeout(1_500)
    expect(await clock.innerText()).toBe(pausedTime)
    await page.getByRole('button', { name: 'Resume' }).click()
    await expect.poll(() => clock.innerText()).not.toBe(pausedTime)
    await page.getByRole('button', { name: 'I know who' }).click()
    await page.getByRole('heading', { name: 'Who had a misconception?' }).waitFor()
    await page.getByRole('radio', { name: 'B', exact: true }).click()
    await page.getByRole('radio', { name: 'A silent node will be back in a moment' }).check()
    expect(await findAxeViolations(page)).toEqual([])
    await page.getByRole('button', { name: 'That is my answer' }).click()
    await page.locator('.solo-hunt blockquote').waitFor()
    await page.getByRole('button', { name: 'Lift the fog' }).click()
    await page.locator('.summary:not(.is-lifting)').waitFor()
    // She suspected B before a normal heartbeat interval had passed.
    await page.locator('.summary-details li', { hasText: 'You suspected B' }).first().waitFor()
    expect(requestedUrls).toEqual([])
    // The replay page needs the network, so the student stays here and is told what to do.
    await page.getByRole('button', { name: 'See it from above' }).click()
    await page.getByText('You are offline, so the replay page cannot load. Save the recording').waitFor()
    const saved = page.waitForEvent('download')
    await page.getByRole('button', { name: 'Save the recording' }).click()
    expect((await saved).suggestedFilename()).toMatch(/^netsplit-\d{4}-\d\d-\d\d-heartbeat-4711\.jsonl$/)
    await page.context().setOffline(false)
    const opened = page.context().waitForEvent('page', { predicate: tab => !tab.isClosed() })
    await page.getByRole('button', { name: 'See it from above' }).click()
    const replay = await opened
    await replay.getByRole('slider').first().waitFor()
    await replay.getByText('Practice, round 1').waitFor()
    await expect.poll(() => replay.locator('.stage-label').count()).toBeGreaterThan(0)
    // The result is still displayed, and the URL contains the seed.
    expect(await page.locator('.result').count()).toBe(1)
    expect(new URL(page.url()).searchParams.get('seed')).toBe('4711')
    await replay.close()
  })

  test("shows all of heartbeat's gaps panel below a long list of jobs", async () => {
    const mission = missions['heartbeat']!
    const page = await app.visit('/solo')
    const { recording } = playWithStudents(mission, { seed: 3, seats: [0], mistakePercent: 0, durationMs: 120_000 })
    await resumeSoloRound(page, mission, recording, 40_000)
    await page.locator('.ticket').nth(4).waitFor({ state: 'attached' })
    const clippedPx = () => page.locator('.view-panels').evaluate(panels => panels.scrollHeight - panels.clientHeight)
    for (const viewport of [LAPTOP_VIEWPORT, SHORT_VIEWPORT]) {
      await page.setViewportSize(viewport)
      await page.locator('.waits').waitFor()
      await expect.poll(clippedPx).toBe(0)
    }
    expect(await findAxeViolations(page)).toEqual([])
  })

  test('offers the tutorial in the lobby, and leaves it when the class moves on', async () => {
    const { code, secret } = await openClassAt(app.served.url, 'A class')
    const instructor = await joinAt(app.served.url, code, { role: 'instructor', secret })
    const page = await app.visit(`/?code=${code}`)
    await page.getByRole('button', { name: 'Join the class' }).click()
    await page.getByRole('button', { name: 'Play the tutorial' }).click()
    await page.getByText('1 of 10').waitFor()
    await page.getByRole('button', { name: 'Leave' }).click()
    await page.getByText('Three things to know').waitFor()
    await page.getByRole('button', { name: 'Play the tutorial' }).click()
    await page.locator('.coach').waitFor()
    await page.getByRole('button', { name: 'Say hello' }).waitFor()
    await page.keyboard.press('1')
    await page.getByText('2 of 10').waitFor()
    await expectOk(instructor.command({ kind: 'brief' }))
    await page.getByText('Your mission').waitFor()
    expect(await page.locator('.coach').count()).toBe(0)
  })
})
