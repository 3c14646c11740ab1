import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { isMissing } from '../needs.ts'
import { expectOk } from '../server/harness/classroom.ts'
import { startLargeClass } from '../server/harness/large-class.ts'
import { setUpApp } from './browser.ts'
import { startRoundWithDefaultPlan } from './student/resume-solo.ts'
import { chooseMenuItem, openReplay, optionSelector, pressUntil, startSoloRound } from './student/steps.ts'
import { explore } from './replay/steps.ts'

/** Waits until the element at `selector` has shown `count` texts. Returns what the live regions held meanwhile. */
const listenWhileTicking = (page: Page, selector: string, count: number): Promise<string[]> =>
  page.evaluate(
    ticking =>
      new Promise<string[]>(resolve => {
        const seen = new Set<string | undefined>()
        const heard = new Set<string>()
        const observer = new MutationObserver(() => {
          for (const region of document.querySelectorAll('[role="status"], [role="alert"], [aria-live="polite"]'))
            heard.add(region.textContent)
          if (seen.add(document.querySelector(ticking.selector)?.textContent).size < ticking.count) return
          observer.disconnect()
          resolve([...heard])
        })
        observer.observe(document.body, { subtree: true, childList: true, characterData: true })
      }),
    { selector, count },
  )

describe.skipIf(isMissing('chromium'))('a screen reader', () => {
  const app = setUpApp('screen-reader')

  async function playSolo(mission: string): Promise<Page> {
    const page = await app.visit(`/solo?mission=${mission}&seed=7`)
    await startSoloRound(page)
    return page
  }

  test('hears about a silent peer once, and again when the timeout has passed', async () => {
    const page = await app.visit('/healthz')
    await startRoundWithDefaultPlan(page, missions['heartbeat']!, { seed: 7, durationMs: 180_000 })
    await pressUntil(page, '.skip-ahead', optionSelector('suspect'))
    const heard = await listenWhileTicking(page, '.decision-head h2', 9)
    expect(heard.filter(text => text.includes('has been silent'))).toEqual([
      expect.stringMatching(/for 1\d s/),
      expect.stringMatching(/for 2\d s/),
    ])
  })

  test('hears about a cluster without a leader once', async () => {
    const { code, secret, instructor } = await startLargeClass(app.served.url, [[0, 1, 2, 3, 4]])
    await expectOk(instructor.command({ kind: 'stand-in', afterS: 0 }))
    const page = await app.visit(`/instructor#${code}.${secret}`)
    await page.getByRole('heading', { name: 'no leader' }).waitFor()
    const heard = await listenWhileTicking(page, '.round-headline h2', 3)
    await expectOk(instructor.command({ kind: 'end' }))
    expect(heard.filter(text => text.includes(`${instructor.lobby.clusters[0]?.name}: no leader`))).toHaveLength(1)
  })

  test.each([
    ['heartbeat', 'The timeout for all peers', 'Timeout 21 s'],
    ['quorum-store', 'Any write quorum', expect.stringMatching(/^[A-E], [A-E], [A-E]$/)],
  ])('gets the value of a moved slider in %s', async (mission, name, value) => {
    const slider = (await playSolo(mission)).getByRole('slider', { name })
    await slider.press('ArrowLeft')
    expect(await slider.getAttribute('aria-valuetext')).toEqual(value)
  })

  test('gets the value that a button on the board shows', async () => {
    const button = (await playSolo('logical-clocks')).getByRole('button', { name: 'retransmission interval' })
    expect(await button.getAttribute('aria-label')).toMatch(/every \d+ s$/)
  })

  test("gets the time at a replay's cursor", async () => {
    const page = await playSolo('heartbeat')
    await chooseMenuItem(page, 'End the round')
    const replay = await openReplay(page)
    await explore(replay)
    const cursor = replay.locator('.timeline-cursor')
    expect(await cursor.getAttribute('aria-valuetext')).toMatch(/^\d\d:\d\d\.\d$/)
  })
})
