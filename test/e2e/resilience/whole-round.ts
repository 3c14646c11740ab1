import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { createTestClass, expectOk, startRound, until } from '../../server/harness/classroom.ts'
import type { TestClock } from '../../server/harness/clock.ts'
import { WAIT_MS } from '../page-pool.ts'
import type { BrowserDriver } from './browser-driver.ts'

/**
 * Returns a function that waits for an element with matching text, and fails if the page shows its error banner. It
 * saves a numbered screenshot each time if `screenshotDir` is given.
 */
export function createExpectText(browser: BrowserDriver, screenshotDir?: string) {
  let step = 0
  return async (selector: string, pattern = /./, onMismatch?: () => Promise<unknown>): Promise<void> => {
    const readText = async (): Promise<string> => {
      const text = await browser.read(`${selector}, .trouble`)
      if (!pattern.test(text)) await onMismatch?.()
      return text
    }
    try {
      await expect.poll(readText, { message: selector, timeout: WAIT_MS, interval: 150 }).toMatch(pattern)
      expect(await browser.read('.trouble')).toBe('')
    } finally {
      if (screenshotDir !== undefined) writeFileSync(join(screenshotDir, `${++step}.png`), await browser.screenshot())
    }
  }
}

/** Waits for the result in a student's debrief. */
export const expectDebrief = (browser: BrowserDriver): Promise<void> => createExpectText(browser)('.debrief-headline')

/**
 * Smoke test of a full round: a student joins, becomes a candidate, sees the debrief and opens the replay with its
 * forks. Then the projector view and instructor view are opened. No page may show an error. Saves a screenshot
 * of each step if `screenshotDir` is given.
 */
export async function playFullRound(
  browser: BrowserDriver,
  url: string,
  clock: TestClock,
  screenshotDir?: string,
): Promise<void> {
  const {
    opened: { code, secret },
    instructor,
  } = await createTestClass(url, 0)
  const expectText = createExpectText(browser, screenshotDir)
  await browser.goto(`${url}/${code}`)
  await expectText('.join-found b')
  await browser.click('[type="submit"]')
  await expectText('main', /meet your node/)
  await expectOk(instructor.command({ kind: 'stand-in', afterS: 0 }))
  await expectOk(instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3 }))
  await expectOk(instructor.command({ kind: 'brief' }))
  await expectText('.briefing .practise')
  await browser.click('.briefing .practise .button-primary')
  await expectText('.play-bar', /Skip examples/)
  await expectText('.decision-option')
  await expectOk(instructor.command({ kind: 'start', chaos: false }))
  // Isolate the student, so that their election timeout expires.
  await expectOk(
    instructor.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: null }),
  )
  await clock.advance(40_000)
  await expectText('.round-timer')
  await expectText('.live-board-canvas canvas')
  await expectText('.live-board .sr-only', /You are a candidate/, async () => {
    if ((await browser.read('[data-option="start-election"]')) !== '') await browser.press('1')
    else if ((await browser.read('.queue-stack:enabled')) !== '') await browser.click('.queue-stack')
    await clock.advance(100)
  })
  await expectOk(instructor.command({ kind: 'halt', cluster: null }))
  await browser.click('[aria-label="Messages"]')
  await expectText('.drawer .inbox-card', /./, () => clock.advance(1_000))
  await expectOk(instructor.command({ kind: 'end' }))
  await clock.advance(100)
  await expectDebrief(browser)
  await expectText('.debrief-cluster', /Your cluster: .*Requests served/s)
  await expectText('.lanes-drawing')

  const id = await until('the recording', () => instructor.all('recordings').at(-1)?.recordings[0]?.id)
  await browser.goto(`${url}/replay/${id}`)
  await expectText('.replay .lanes-drawing')
  await browser.click('[aria-label="How to show what was true"] [role="radio"]:nth-child(2)')
  await expectText('.replay-diagram .seq-drawing')
  await browser.goto(`${url}/projector#${code}.${(await instructor.first('instructorWelcome')).links?.projector}`)
  await expectText('.projector-chart h1')
  await startRound(instructor, 3)
  await browser.goto(`${url}/instructor#${code}.${secret}`)
  await expectText('.stage-container canvas')
  await expectOk(instructor.command({ kind: 'end' }))
}
