import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { formatClock } from '#shared/i18n/format.ts'
import { missions } from '#shared/missions/index.ts'
import { expectOk } from '../../server/harness/classroom.ts'
import { isMissing } from '../../needs.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import {
  expectLayoutFits,
  LAPTOP_VIEWPORT,
  PHONE_VIEWPORT,
  SHORT_VIEWPORT,
  setUpApp,
  TABLET_VIEWPORT,
} from '../browser.ts'
import { press } from '../homework/steps.ts'
import { setUpFlakyStudent } from './flaky-student.ts'
import { playWithStudents } from '../../shared/debrief/students.ts'
import { resumeSoloRound } from './resume-solo.ts'
import { chooseMenuItem, openReplay, pressUntil, skipRecap, waitForDebrief, waitForRound } from './steps.ts'
import { explore } from '../replay/steps.ts'

describe.skipIf(isMissing('chromium'))("the student's debrief", () => {
  const app = setUpApp('summary', () => ({ newSeed: () => 1 }))
  const joinAnn = setUpFlakyStudent(app)

  test('in a class, settles a bet that survived a reload, and interrupts a retry for a question', async () => {
    const { page, instructor } = await joinAnn('heartbeat')
    await expectOk(instructor.command({ kind: 'stand-in', afterS: 0 }))
    await expectOk(
      instructor.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: null }),
    )
    await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
    const answer = page.locator('[data-ready]').getByRole('button', { name: 'Partitioned' })
    // A bet is offered only while there is nothing to decide, so a decision may replace it before the round is paused.
    for (;;) {
      await pressUntil(page, '[data-option="suspect"]', '.decision-head', 'Crashed, slow or partitioned?')
      await expectOk(instructor.command({ kind: 'pause' }))
      await page.locator('.round-timer', { hasText: 'paused' }).waitFor()
      await page.locator('[data-ready]').waitFor()
      if (await answer.isVisible()) break
      await expectOk(instructor.command({ kind: 'resume' }))
    }
    await answer.click()
    await page.locator('.decision-rule').getByText('Your bet: “Partitioned”.').waitFor()
    await page.reload()
    await waitForRound(page)
    await expectOk(instructor.command({ kind: 'end' }))
    await waitForDebrief(page)
    await expectLayoutFits(page, [PHONE_VIEWPORT, TABLET_VIEWPORT, SHORT_VIEWPORT, LAPTOP_VIEWPORT])
    await page.getByRole('button', { name: 'Continue' }).click()
    await page.getByRole('heading', { name: 'You won 1 of 1 bet' }).waitFor()
    expect(await page.locator('.settled-bets li').innerText()).toContain('“Partitioned” was right.')
    expect(await findAxeViolations(page)).toEqual([])
    await page.getByRole('button', { name: 'Back', exact: true }).click()
    await press(page, 'Try that moment again')
    await waitForRound(page)
    await expectOk(instructor.command({ kind: 'ask', text: 'Could anybody have known?', options: ['Yes', 'No'] }))
    await page.getByText('Your instructor asks').waitFor()
  })

  /** The number of screens depends on whether the student placed a bet. */
  async function continueToClosing(page: Page): Promise<void> {
    while ((await page.locator('.debrief-closing').count()) === 0) await press(page, 'Continue')
  }

  /** Opens the debrief of a solo round of `heartbeat` in which the student made mistakes. */
  async function openSoloDebrief(): Promise<Page> {
    const mission = missions['heartbeat']!
    const page = await app.visit('/solo')
    await page.emulateMedia({ reducedMotion: 'reduce' })
    const { recording } = playWithStudents(mission, { seed: 1, seats: [0], mistakePercent: 4, durationMs: 120_000 })
    await resumeSoloRound(page, mission, recording, 120_000)
    await waitForDebrief(page)
    return page
  }

  test('opens the replay just before the mistake, and compares a second round with the first', async () => {
    const page = await openSoloDebrief()
    expect(await page.locator('.debrief-panel:visible').count()).toBe(3)
    expect(await findAxeViolations(page)).toEqual([])
    const [, minutes, seconds] = /^(\d+):(\d+) into/.exec(await page.locator('.debrief-headline').innerText())!
    const stars = await page.locator('.debrief-stars').getAttribute('aria-label')
    const replay = await openReplay(page)
    await explore(replay)
    const startMs = Number(/#decision=A\.(\d+)$/.exec(replay.url())?.[1])
    expect(await replay.locator('.playback time').innerText()).toBe(formatClock(startMs))
    const leadInS = 60 * Number(minutes) + Number(seconds) - startMs / 1_000
    expect(Math.abs(leadInS)).toBeLessThan(1)
    await replay.close()
    await continueToClosing(page)
    await press(page, 'Same round')
    await waitForRound(page)
    await page.reload()
    await chooseMenuItem(page, 'End the round')
    await waitForDebrief(page)
    await page.getByText(`Before: ${stars}.`).waitFor()
  })

  test('lets the student try the moment again before the answer, and judges each new choice', async () => {
    const mission = missions['quorum-store']!
    const page = await app.visit('/solo')
    const { recording } = playWithStudents(mission, { seed: 1, seats: [0], mistakePercent: 10, durationMs: 120_000 })
    await resumeSoloRound(page, mission, recording, 120_000)
    await skipRecap(page)
    const result = await page.locator('.debrief-band').innerText()
    expect(result).toMatch(/\d+ of \d+\s+scored moves were right\s+Your score: \d+%\./)
    await press(page, 'Try that moment again')
    await press(page, 'Back to the debrief')
    expect(await page.locator('.debrief-screen button').allInnerTexts()).toEqual([
      'Try that moment again',
      'Show the answer',
      'Replay',
    ])
    expect(await page.locator('.debrief-panel').count()).toBe(0)
    expect(await findAxeViolations(page)).toEqual([])
    await expectLayoutFits(page, [PHONE_VIEWPORT, SHORT_VIEWPORT, LAPTOP_VIEWPORT])
    const verdicts = new Set<string | null>()
    for (let index = 0; verdicts.size < 2; index++) {
      await press(page, 'Try that moment again')
      await page.getByText('Time has stopped. Choose again.').waitFor()
      expect(await page.locator('.round-timer').innerText()).toMatch(/^\s*paused$/)
      await expectLayoutFits(page, [PHONE_VIEWPORT, LAPTOP_VIEWPORT])
      const option = `.decision-option:nth-last-child(${index + 1})`
      await pressUntil(page, option, '.retry[data-phase="sequel"]')
      verdicts.add(await page.locator('.retry .debrief-verdict').getAttribute('data-sound'))
      await press(page, 'See why')
      await page.getByRole('heading', { name: 'What to do' }).waitFor()
    }
    expect(verdicts).toEqual(new Set(['true', 'false']))
    expect(await page.locator('.debrief-band').innerText()).toBe(result)
    await page.reload()
    await press(page, 'All moves')
    await page.locator('.move-list .is-wrong').first().waitFor()
  })

  test("explains the closing card's question after the first answer, which cannot be changed", async () => {
    const page = await openSoloDebrief()
    await continueToClosing(page)
    const reason = page.locator('.debrief-reason')
    await page.getByRole('heading', { name: 'Heartbeat failure detector' }).waitFor()
    expect(await reason.innerText()).toBe('')
    const asked = await page.locator('.debrief-exam > p').first().textContent()
    const exam = missions['heartbeat']!.play.closing.exams.find(({ question }) => question === asked)!
    const [rightAnswer = '', wrongAnswer = ''] = exam.answers
    await press(page, wrongAnswer)
    await page.getByRole('button', { name: rightAnswer }).press('Enter')
    expect(await reason.innerText()).toContain(`The answer is “${rightAnswer}”. ${exam.reason}`)
    expect(await findAxeViolations(page)).toEqual([])
    await expectLayoutFits(page, [PHONE_VIEWPORT, TABLET_VIEWPORT, SHORT_VIEWPORT])
  })
})
