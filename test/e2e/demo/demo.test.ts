import type { Locator, Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { LINGER_MS } from '#client/model/student/card-state.ts'
import { isMissing } from '../../helpers/needs.ts'
import { launchForSimulation, setUpApp } from '../browser.ts'
import { newPage, WAIT_MS } from '../page-pool.ts'
import { followTour, press, tourButton, viewOf, waitForPlayback } from './steps.ts'

const PRESSES_MAX = 8

/** Counts the visible buttons in the accent colour, on the page and in its active view. */
const countMainButtons = (page: Page): Promise<number> =>
  page.evaluate(() => {
    const view = document.querySelector<HTMLIFrameElement>('.demo-frame:not([inert]) iframe')?.contentDocument
    const probe = document.body.appendChild(document.createElement('i'))
    probe.style.background = 'var(--accent)'
    const accent = getComputedStyle(probe).backgroundColor
    probe.remove()
    return [document, view]
      .flatMap(one => [...(one?.querySelectorAll('button, a') ?? [])])
      .filter(button => button.checkVisibility() && getComputedStyle(button).backgroundColor === accent).length
  })

const cardOption = (page: Page, name: RegExp): Locator =>
  viewOf(page, 'student').locator('[data-ready]').getByRole('button', { name })

describe.skipIf(isMissing('chromium'))('the demo class', () => {
  const app = setUpApp('demo')

  async function open(path: string): Promise<Page> {
    const page = await newPage(await launchForSimulation())
    page.setDefaultTimeout(2 * WAIT_MS)
    await page.goto(app.served.url + path)
    return page
  }

  test.each([
    // The card warns of the mistake, so it takes a second press.
    { answer: 'wrong', options: [/Return/, /Return/], verdict: 'Your answer violated', node: 'A' },
    { answer: 'right', options: [/Wait/], verdict: 'You were right to wait', node: 'E' },
  ])('leads from the start page to a playing replay in eight presses, with the $answer answer', async expected => {
    const page = await open('/')
    const unwanted: string[] = []
    const mainButtonCounts: number[] = []
    const pressAndCount = async (button: Locator): Promise<void> => {
      await button.waitFor()
      mainButtonCounts.push(await countMainButtons(page))
      await press(button)
    }
    const [instructor, projector] = [viewOf(page, 'instructor'), viewOf(page, 'projector')]
    const mistake = `Node ${expected.node} read from too few replicas`

    await pressAndCount(page.getByRole('link', { name: 'Try the demo' }))
    page.context().on('request', request => {
      if (/\/(api|matchmake)\//.test(request.url())) unwanted.push(request.url())
    })
    page.on('websocket', socket => unwanted.push(socket.url()))
    await pressAndCount(instructor.locator('.quick-fault').first())
    await page.getByRole('heading', { name: 'Your partition cuts A and E off' }).waitFor()
    await pressAndCount(tourButton(page, 'Play node A'))
    for (const option of expected.options) await pressAndCount(cardOption(page, option))
    await page.getByRole('heading', { name: expected.verdict }).waitFor()
    await instructor.locator('.live-incident').getByText(`Node ${expected.node} read`).waitFor()
    await pressAndCount(tourButton(page, 'Tell the story'))
    await projector
      .getByText(/^The partition/)
      .first()
      .waitFor()
    await pressAndCount(tourButton(page, 'Skip'))
    await projector.getByText(`Had node ${expected.node} waited`).first().waitFor()
    await pressAndCount(tourButton(page, 'Play the replay'))
    await waitForPlayback(page)
    await viewOf(page, 'replay').getByText(mistake).first().waitFor()

    expect(await page.locator('[data-view="student"]').count()).toBe(0)
    expect(mainButtonCounts.length).toBeLessThanOrEqual(PRESSES_MAX)
    // While the card is to be answered, no button is suggested.
    expect(mainButtonCounts).toEqual([1, 1, 1, ...expected.options.map(() => 0), 1, 1, 1])
    expect(await countMainButtons(page)).toBe(1)
    expect(unwanted).toEqual([])
    expect(await page.evaluate(() => [localStorage.length, sessionStorage.length])).toEqual([0, 0])
    expect(await page.context().storageState({ indexedDB: true })).toEqual({ cookies: [], origins: [] })
  })

  test('takes one new answer after Back, and obeys the instructor view outside the tour', async () => {
    const page = await open('/demo')
    for (const name of ['Partition', 'Play node', 'Skip']) await followTour(page, name)
    await page.getByRole('heading', { name: 'your node stayed safe' }).waitFor()
    await followTour(page, 'Back')
    await cardOption(page, /Wait/).waitFor()
    await page.getByRole('heading', { name: 'You are node' }).click()
    // A new card ignores keys for a moment.
    const hasWaited = () => page.getByRole('heading', { name: 'You chose to wait' }).isVisible()
    await expect.poll(() => page.keyboard.press('0').then(hasWaited)).toBe(true)
    // The key of Report failure, once the card would accept it.
    await page.waitForTimeout(2 * LINGER_MS)
    await page.keyboard.press('3')
    await page.getByRole('heading', { name: 'You were right to wait' }).waitFor()

    await viewOf(page, 'instructor').getByRole('button', { name: 'Pause' }).first().click()
    await viewOf(page, 'instructor').getByRole('button', { name: 'Resume' }).first().waitFor()
    await tourButton(page, 'Tell the story').waitFor()
    await viewOf(page, 'instructor').getByRole('button', { name: 'Heal all' }).click()
    await followTour(page, 'Return to the tour')
    await page.getByRole('heading', { name: 'You were right to wait' }).waitFor()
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
