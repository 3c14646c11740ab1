// Compare screens in a messy class. Its five students move to laptops just before the round ends, and press nothing.

import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { texts } from '#text/compare-screens'
import { texts as planTexts } from '#text/lesson-plans'
import { texts as slideTexts } from '#text/slides'
import { isMissing } from '../../helpers/needs.ts'
import { expectOk, openClassAt } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { startGuidedRound } from '../../server/harness/lesson.ts'
import { joinMessyClass } from '../../server/harness/messy-class.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, PHONE_VIEWPORT, setUpApp, SHORT_VIEWPORT } from '../browser.ts'
import { pressSpaceFor } from '../instructor/steps.ts'
import { storeSeat } from '../lesson/partitioned-class.ts'
import { waitForRound } from '../student/steps.ts'

/** The lesson's partition, in which two nodes are cut off. The round is ended ten seconds after it. */
const PARTITION = { fromMs: 115_000, atMs: 139_999 }
const PLAYED_MS = 150_000
/** Matches a classmate's short name and node. */
const NAMED = String.raw`(Idle|Student\s\d) \([A-E]\)`

/** Makes a page note whether it has ever shown a debrief. */
const watchForDebrief = (page: Page): Promise<void> =>
  page.evaluate(() =>
    new MutationObserver(() => {
      if (document.querySelector('.debrief-screen') !== null) document.documentElement.dataset['sawDebrief'] = 'true'
    }).observe(document.body, { childList: true, subtree: true }),
  )

const headingOf = (page: Page, part: string): Promise<string> =>
  page.locator(`.compare-screens[data-part="${part}"] > header`).innerText()

describe.skipIf(isMissing('headless'))('Compare screens', () => {
  const clock = new TestClock()
  const app = setUpApp('compare', () => ({ clock, newSeed: () => 1 }))

  test('shows one instant on five laptops, and the truth after one press', { timeout: 240_000 }, async () => {
    const opened = await openClassAt(app.served.url)
    const { code, secret } = opened
    const { instructor: control, students, addFaults } = await joinMessyClass(app.served.url, opened, clock, 5)
    await expectOk(control.command({ kind: 'session', plan: firstLesson }))
    await startGuidedRound(control, firstLesson, true)
    addFaults()
    await clock.advance(PLAYED_MS)
    const instructor = await app.visit(`/instructor#${code}.${secret}`)
    const laptops: Page[] = []
    for (const student of students.values()) {
      const laptop = await app.visit('/healthz')
      await storeSeat(laptop, { code, secret, token: (await student.first('welcome')).token })
      await laptop.goto(`${app.served.url}/play?code=${code}`)
      await waitForRound(laptop)
      await watchForDebrief(laptop)
      laptops.push(laptop)
    }
    const [first] = laptops as [Page]
    await expectOk(control.command({ kind: 'end' }))
    await clock.advance(1_000)

    for (const laptop of laptops) {
      expect(await headingOf(laptop, 'question')).toContain(texts.sameInstant(PARTITION))
      expect(await laptop.locator('main').innerText()).not.toContain('cut off')
      expect(await laptop.locator('html[data-saw-debrief], main button').count()).toBe(0)
    }
    await instructor.locator('.preview').getByText(slideTexts.screens.question).waitFor()
    await expectLayoutFits(first, [PHONE_VIEWPORT, LAPTOP_VIEWPORT])

    await pressSpaceFor(instructor, planTexts.screens.answer)
    const headings = await Promise.all(laptops.map(laptop => headingOf(laptop, 'answer')))
    for (const heading of headings) expect(heading).toContain(texts.questionAt(PARTITION))
    expect(
      headings.filter(heading => new RegExp(`You and ${NAMED} were cut off from ${NAMED}, `).test(heading)),
    ).toHaveLength(2)
    expect(
      headings.filter(heading => new RegExp(`\\? ${NAMED} and ${NAMED} were cut off from you`).test(heading)),
    ).toHaveLength(3)
    await expectLayoutFits(first, [PHONE_VIEWPORT, SHORT_VIEWPORT], false)
    await expectLayoutFits(first, [LAPTOP_VIEWPORT])

    await first.reload()
    expect(await headingOf(first, 'answer')).toBe(headings[0])
    const otherNode = first.getByRole('radio').last()
    await otherNode.click()
    await first.getByRole('region', { name: `(${await otherNode.innerText()}) saw at the same moment` }).waitFor()
    await first.getByRole('button', { name: texts.replay(PARTITION) }).waitFor()
    await first.getByRole('button', { name: texts.continue }).click()
    await first.locator('.debrief-screen').waitFor()

    await instructor.keyboard.press('ArrowLeft')
    await headingOf(first, 'question')
    await pressSpaceFor(instructor, planTexts.screens.answer)
    await headingOf(first, 'answer')
    await pressSpaceFor(instructor, planTexts.results.chart)
    for (const laptop of laptops) await laptop.locator('.debrief-screen').waitFor()
  })
})
