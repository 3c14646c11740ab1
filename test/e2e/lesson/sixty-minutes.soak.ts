import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { sheetTitle } from '#shared/lesson/sheets/ids.ts'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import type { ClassWork } from '#shared/wire/work.ts'
import { isMissing } from '../../helpers/needs.ts'
import { openClassAt } from '../../server/harness/classroom.ts'
import { httpRequest } from '../../server/harness/played-class.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { setUpApp } from '../browser.ts'
import { hideAdvanced, openLessonPlans, pressSpaceFor, stepThroughStory } from '../instructor/steps.ts'
import { endRound, setSpeed } from '../instructor/round-steps.ts'
import { skipCoach } from '../student/steps.ts'

/**
 * With `LESSON_SHOTS=FOLDER`, saves screenshots of the instructor view, the projector view and a student's page at each
 * step.
 */
const SCREENSHOT_DIR = process.env['LESSON_SHOTS']

const DELIVERABLES = ['partition-table', 'reflection'] as const satisfies SheetId[]
const LEVELS = ['target', 'excellent'] as const

/** Fills a sheet's fields in tab order. */
async function typeInto(page: Page, ...fields: string[]): Promise<void> {
  await page.locator('.ws-form .ws-input').first().focus()
  for (const field of fields) {
    await page.keyboard.insertText(field)
    await page.keyboard.press('Tab')
  }
}

const WRITE: { readonly [Id in (typeof DELIVERABLES)[number]]: (page: Page) => Promise<void> } = {
  async 'partition-table'(page) {
    await page
      .getByText(/you were [A-E]/)
      .first()
      .waitFor()
    await page.keyboard.type('1Reads meet it.\n2C sends it on.\n2Keep the newer.\n2Finish it.')
  },
  async reflection(page) {
    await page.getByRole('radio').nth(2).check()
    await typeInto(page, 'An old count of likes does no harm, but an old balance lets me pay twice. '.repeat(4))
  },
}

describe.skipIf(isMissing('chromium'))('the concepts lecture', () => {
  const app = setUpApp('sixty-minutes')

  test("runs with the space bar, and two students' worksheets are submitted, graded and in the gradebook", async () => {
    const { url } = app.served
    const { code, secret } = await openClassAt(url)
    const instructorView = await app.visit(`/instructor?renderer=canvas#${code}.${secret}`)
    await openLessonPlans(instructorView)
    await instructorView.getByRole('button', { name: 'Start: Concepts lecture, 60 minutes' }).click()
    await hideAdvanced(instructorView)
    const projector = await app.visit(
      (await instructorView.getByRole('link', { name: 'Open the projector' }).last().getAttribute('href')) ?? '',
    )
    const students = [await app.visit(`/?code=${code}`), await app.visit(`/?code=${code}`)] as const
    const [ada, ben] = students
    let shots = 0

    async function shoot(
      name: string,
      pages: { [who: string]: Page } = { instructorView, projector, student: ada },
    ): Promise<void> {
      if (SCREENSHOT_DIR === undefined) return
      mkdirSync(SCREENSHOT_DIR, { recursive: true })
      const number = String(++shots).padStart(2, '0')
      for (const [who, page] of Object.entries(pages))
        await page.screenshot({ path: join(SCREENSHOT_DIR, `${number}-${name}-${who}.png`) })
    }
    const next = (label: string | RegExp): Promise<void> => pressSpaceFor(instructorView, label)
    const waitForStep = (step: string): Promise<void> =>
      instructorView.locator('.frame-step b', { hasText: step }).waitFor()
    const onScreens = async (selector: string, pages: readonly Page[]): Promise<void> => {
      await Promise.all(pages.map(page => page.locator(selector).waitFor()))
    }
    async function cards(step: string, ...ids: string[]): Promise<void> {
      for (const id of ids) {
        const skip = instructorView.getByRole('button', { name: 'Skip the vote' })
        await ((await skip.isVisible()) ? skip.click() : instructorView.keyboard.press('Space'))
        await onScreens(`[data-card="${id}"]`, [instructorView, projector, ...students])
        await waitForStep(step)
        await shoot(id)
      }
    }
    /** The button closes the sheet's tab, possibly before the click resolves. */
    const leave = async (page: Page): Promise<void> => {
      const button = page.getByRole('button', { name: 'Back to the class' })
      await button.waitFor()
      await Promise.all([page.waitForEvent('close'), button.click().catch(() => undefined)])
    }
    async function openSheet(student: Page, link: string): Promise<Page> {
      const [page] = await Promise.all([
        student.context().waitForEvent('page'),
        student.getByRole('dialog').getByRole('link', { name: link }).click(),
      ])
      await page.locator('.ws-form').waitFor()
      return page
    }
    async function submit(sheet: (typeof DELIVERABLES)[number], link: string): Promise<void> {
      for (const student of students) {
        const page = await openSheet(student, link)
        await WRITE[sheet](page)
        await page.keyboard.press('Control+Enter')
        const anyway = page.getByRole('button', { name: /^Hand in anyway/ })
        const submitted = page.getByText(/^Handed in .+\.$/)
        await anyway.or(submitted).waitFor()
        if (await anyway.isVisible()) await anyway.click()
        await submitted.waitFor()
        if (student === ada) await shoot(sheet, { sheet: page })
        await leave(page)
      }
    }

    await ada.getByRole('button', { name: 'Join the class' }).click()
    await projector.getByText('1 of 5 here').waitFor()
    await shoot('code')
    await instructorView.keyboard.press('Space')
    // Ben joins late: the code is below the card in the projector view, and he then sees the card too.
    await projector.locator('.projector-slide > p', { hasText: code.slice(0, 3) }).waitFor()
    await ben.getByRole('button', { name: 'Join the class' }).click()
    await onScreens('[data-card="definition"]', [instructorView, projector, ...students])
    await shoot('definition')

    await cards('Concepts 1', 'illusions')
    await next('Start the vote')
    await ada.getByRole('button', { name: /late, stale, or never arrive/ }).click()
    await ben.getByRole('button', { name: /It can only arrive late/ }).click()
    await next('Talk, then vote again')
    await instructorView.locator('.notes').getByText('0 of 2 have answered').waitFor()
    for (const student of students) await student.getByRole('button', { name: /late, stale, or never arrive/ }).click()
    await instructorView.getByText('2 of 2 are right').waitFor()
    await next('Show the votes')
    await next('Show the answer')
    await projector.getByText('The value can arrive late').waitFor()
    await shoot('vote')
    await next('Take the question off')
    await instructorView.locator('.frame-next', { hasText: 'What silence means' }).waitFor()
    await cards('Concepts 1', 'silence', 'replication-sharding', 'quorum')

    await instructorView.getByRole('button', { name: 'Skip this step' }).click()
    for (const student of students) await skipCoach(student)
    await Promise.all([projector, ...students].map(page => page.getByText(/Your (mission|task)/).waitFor()))
    expect(await instructorView.locator('.runbook-list time').allTextContents()).toEqual(['1:00'])
    await shoot('rules')
    await next('Start the round')
    await instructorView.getByRole('button', { name: /^Speed / }).click()
    await instructorView.getByRole('button', { name: 'One more minute' }).click()
    await projector.locator('.projector-timer', { hasText: '/ 5:00' }).waitFor()
    await setSpeed(instructorView, 4)
    await instructorView.locator('.mini-partition').waitFor()
    await instructorView.locator('.frame-step', { hasText: 'next: Debrief' }).waitFor()
    await shoot('round')
    await instructorView.locator('.stage-head', { hasText: /1:[45]\d/ }).waitFor()
    await endRound(instructorView)
    await waitForStep('Debrief')
    // Nobody erred, so the default is what the lecture's partition did. The example has a vote.
    await instructorView.getByRole('button', { name: 'Another story' }).click()
    await next('Who caused it?')
    await projector.locator('.projector-vote').waitFor()
    await next('Start the vote')
    await shoot('cause')
    await next('Show the answer')
    await projector.locator('.is-answer .seq-mistake .seq-badge').waitFor()
    await shoot('answer')
    await stepThroughStory(instructorView, projector)
    await shoot('story')
    await next(sheetTitle('partition-table'))
    await projector.getByText('0 handed in').waitFor()
    await submit('partition-table', 'Open the sheet')
    await Promise.all([projector, instructorView].map(page => page.getByText('2 handed in').waitFor()))
    await shoot('sheet')
    for (const page of [instructorView, projector, ada]) expect(await findAxeViolations(page)).toEqual([])

    // Ada still has her sheet open when the class moves on.
    const openSheetPage = await openSheet(ada, 'Open the sheet')
    await openSheetPage.getByRole('timer').waitFor()
    await cards('Concepts 2', 'clocks')
    await openSheetPage.getByText('The class has moved on.').waitFor()
    expect(await openSheetPage.getByRole('timer').count()).toBe(0)
    await instructorView.keyboard.press('a')
    await openSheetPage.getByText('A question is open.').waitFor()
    await shoot('called-back', { sheet: openSheetPage })
    await leave(openSheetPage)
    for (const label of ['Show the votes', 'Show the answer', 'Take the question off']) await next(label)
    await instructorView.locator('.frame-next', { hasText: 'Lamport clocks' }).waitFor()
    await cards('Concepts 2', 'lamport')
    await instructorView.reload()
    await waitForStep('Concepts 2')
    await cards('Concepts 2', 'vectors', 'failures', 'slow-or-dead')
    await cards('Discuss', 'cap', 'degrade')
    await next('A blank projector')
    await onScreens('.slide-blank', [instructorView, projector])
    await shoot('pairs')
    await next('Key takeaways')
    await Promise.all([projector, ada].map(page => page.getByText(/^Tail latency decides/).waitFor()))
    await shoot('sentences')
    await next(sheetTitle('reflection'))
    await submit('reflection', 'Open the sheet')
    await next('The terms')
    await expect.poll(() => projector.locator('.slide-terms dt').count()).toBe(6)
    await shoot('terms')
    await next('The most common mistakes')
    await next('Homework')
    await projector.getByText('No homework has been set').waitFor()
    await shoot('home')

    await next('End the lesson')
    const [gradingPage] = await Promise.all([
      instructorView.context().waitForEvent('page'),
      instructorView.getByRole('link', { name: 'Worksheets' }).click(),
    ])
    for (const sheet of DELIVERABLES) {
      const sheetSelect = gradingPage.locator('.marking-head select')
      await sheetSelect.selectOption(`sheet.${sheet}.r1`)
      for (const [index, level] of LEVELS.entries()) {
        await gradingPage.locator('.marking-keys .key:not(.key-refused)', { hasText: new RegExp(level, 'i') }).click()
        await sheetSelect
          .locator(':checked', { hasText: index === 0 ? /1 to grade/ : /all graded/ })
          .waitFor({ state: 'attached' })
      }
      await shoot(`marked-${sheet}`, { gradingPage })
    }
    const fetchGrades = async (): Promise<string[]> =>
      (await httpRequest<ClassWork>(url, `/api/classes/${code}/work`, { keys: [secret] })).body.pieces
        .map(({ item, grade }) => `${item.name} ${grade?.level}`)
        .toSorted()
    await expect
      .poll(fetchGrades)
      .toEqual(DELIVERABLES.flatMap(sheet => LEVELS.map(level => `${sheet} ${level}`)).toSorted())

    await gradingPage.goto(`${url}/grades?class=${code}&tab=term`)
    const table = gradingPage.getByRole('table', { name: 'Term overview' }).first()
    for (const sheet of DELIVERABLES) await table.getByRole('columnheader', { name: sheetTitle(sheet) }).waitFor()
    expect(await table.locator('tbody tr').count()).toBe(students.length)
    for (const level of LEVELS)
      expect(await table.getByRole('button', { name: new RegExp(`^\\d+ \\(${level}\\)`, 'i') }).count()).toBe(
        DELIVERABLES.length,
      )
    await shoot('term', { gradingPage })
    await gradingPage.getByRole('link', { name: 'To the class' }).click()
    await gradingPage.getByRole('button', { name: 'Ask', exact: true }).click()
    await gradingPage.locator('[data-dialog="poll"]').waitFor()
  })
})
