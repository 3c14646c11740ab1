import type { Page } from 'playwright-core'
import { beforeAll, describe, expect, test } from 'vitest'
import { isMissing } from '../../helpers/needs.ts'
import { launchForSimulation, setUpApp } from '../browser.ts'
import { newPage, WAIT_MS } from '../page-pool.ts'
import { answerClient, followTour, pressPartition, viewOf, waitForReplayedMistake, waitForViolation } from './steps.ts'

describe.skipIf(isMissing('chromium'))('the demo class', () => {
  const app = setUpApp('demo')

  /** The tests go through one tour in order, because every step back simulates the class anew. */
  let page: Page
  const unwanted: string[] = []
  beforeAll(async () => {
    page = await newPage(await launchForSimulation())
    // A step of the tour can simulate a whole round of eight clusters.
    page.setDefaultTimeout(2 * WAIT_MS)
    page.context().on('request', request => {
      if (/\/(api|matchmake)\//.test(request.url())) unwanted.push(request.url())
    })
    page.on('websocket', socket => unwanted.push(socket.url()))
    await page.goto(`${app.served.url}/demo`)
  })

  test('lets the visitor answer a client, and continues with Space', async () => {
    await answerClient(page)
    // The click has left the focus in a view.
    await page.keyboard.press('Space')
    await page.getByText('It splits each cluster').waitFor()
  })

  test('obeys the instructor view at full size, and then returns to the tour', async () => {
    await page.getByRole('radio', { name: 'Instructor' }).click()
    await viewOf(page, 'instructor').getByRole('button', { name: 'Pause', exact: true }).first().click()
    await viewOf(page, 'instructor').getByRole('button', { name: 'Resume' }).first().waitFor()
    await page.getByRole('radio', { name: 'Side by side' }).click()
    await page.getByText('You are running the class yourself').waitFor()

    await followTour(page, 'You split the network')
    await pressPartition(page)
  })

  test('shows a violation, and lets the class vote on its cause', async () => {
    await followTour(page, 'You see the cause')
    await waitForViolation(page)
    await followTour(page, 'Show the debrief')
    await viewOf(page, 'projector').getByText('No node did').waitFor()
    await viewOf(page, 'student').getByText('No node did').waitFor()
  })

  test('opens the replay of a round inside the demo', async () => {
    await page.getByRole('radio', { name: 'Instructor' }).click()
    await viewOf(page, 'instructor').getByRole('link', { name: 'Replay', exact: true }).click()
    await page.frameLocator('.demo-linked iframe').locator('.replay-name[data-digest-ok="true"]').waitFor()
    expect(page.context().pages()).toHaveLength(1)
    await page.getByRole('radio', { name: 'Side by side' }).click()
  })

  test('tells the story, and compares a second round with the first', async () => {
    await followTour(page, 'Show the answer')
    await followTour(page, 'Tell the story')
    const projector = viewOf(page, 'projector')
    for (let n = 1; ; n++) {
      await projector.getByRole('img', { name: `Step ${n} of` }).waitFor()
      if (await projector.locator('[data-kind=what-if]').isVisible()) break
      await page.keyboard.press('Space')
    }
    await followTour(page, 'Play round 2')
    await projector.locator('.result-arrow').first().waitFor({ state: 'attached' })
  })

  test('ends on the replay of the mistake from round 1', async () => {
    await followTour(page, 'Open the replay')
    await waitForReplayedMistake(page)
  })

  test('shows that replay on its own projector, and leaves Space to the replay', async () => {
    const [replay, projector] = [viewOf(page, 'instructor'), viewOf(page, 'projector')]
    await replay.getByRole('button', { name: 'Show on projector' }).click()
    await projector.getByText(/What should node . do/).waitFor()
    await replay.getByRole('button', { name: 'Take off the projector' }).click()
    await projector.locator('.result-arrow').first().waitFor({ state: 'attached' })
    await page.keyboard.press('Space')
    await replay.getByRole('button', { name: 'Pause' }).waitFor()
  })

  test('has used neither the API, a socket nor storage', async () => {
    expect(unwanted).toEqual([])
    expect(await page.evaluate(() => [localStorage.length, sessionStorage.length])).toEqual([0, 0])
    expect(await page.context().storageState({ indexedDB: true })).toEqual({ cookies: [], origins: [] })
  })

  test('is the only page that may be framed, and only by this site', async () => {
    const framingOf = async (path: string): Promise<unknown[]> => {
      const { headers } = await fetch(app.served.url + path)
      const ancestors = /frame-ancestors ([^;]*)/.exec(headers.get('content-security-policy') ?? '')?.[1]
      return [ancestors, headers.get('x-frame-options')]
    }
    expect(await framingOf('/demo-view')).toEqual(["'self'", 'SAMEORIGIN'])
    expect(await framingOf('/demo')).toEqual(["'none'", 'DENY'])
  })
})
