// One class plays the whole course, while the instructor view, the projector view and Ana's page are never reloaded.
// Like every browser test, this one also fails on a page error, an error banner or an unformatted text.

import { openAsBlob } from 'node:fs'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { CONFIRM_MS_MIN } from '#client/model/student/press-guard.ts'
import { cuePositionsOf, roundCueAt } from '#shared/lesson/plans/cues.ts'
import { lessonOfClass } from '#shared/lesson/plans/presets.ts'
import { topics } from '#shared/lesson/topics.ts'
import type { Topic } from '#shared/lesson/topics.ts'
import { missions } from '#shared/missions/index.ts'
import { texts as homeTexts } from '#text/class-home'
import { texts as homeworkTabTexts } from '#text/homework-tab'
import { texts as frameTexts } from '#text/instructor-frame'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { closeLater, temporaryFolder } from '../../helpers/cleanup.ts'
import { isMissing } from '../../helpers/needs.ts'
import { reportedProblems } from '../../helpers/screen-problems.ts'
import { expectOk, openClassAt, startTestServer, until } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { IDLE_STUDENT, joinMessyClass } from '../../server/harness/messy-class.ts'
import type { MessyClass } from '../../server/harness/messy-class.ts'
import { readWorkbook } from '../../shared/export/workbook-reader.ts'
import { launchForSimulation, visit } from '../browser.ts'
import { finishRound, overrideNextHomework } from '../homework/steps.ts'
import { nextButton, pressSpaceFor, stepThroughStory } from '../instructor/steps.ts'
import { leaveBriefing, waitForDebrief, waitForRound } from '../student/steps.ts'

const SCRIPTED_STUDENTS = 7
/** The instructor ends each round after this time, once the overlapping faults are over. */
const ROUND_MS = 100_000
/** How often Ana looks at her card. A bot would stand in after 30 s. */
const LOOK_INTERVAL_MS = 25_000
/** The browser draws without a GPU, so its cost grows with the window. */
const SMALL_LAPTOP = { width: 1024, height: 600 }
const TERM_MS_MAX = 20 * 60_000

interface Term {
  clock: TestClock
  scripted: MessyClass
  instructor: Page
  projector: Page
  ana: Page
  /** Returns how many of Ana's requests are on their way. */
  countUnanswered(): number
}

/** Returns a function that counts a page's requests without a reply. A frame has its type from the third byte. */
function watchRequests(page: Page): () => number {
  let count = 0
  const has = (payload: string | Buffer, type: RegExp): number =>
    Number(type.test(payload.toString('latin1').slice(2, 6)))
  page.on('websocket', socket => {
    socket.on('framesent', ({ payload }) => (count += has(payload, /^(act|play|answ)/)))
    socket.on('framereceived', ({ payload }) => (count -= has(payload, /^n?ack/)))
  })
  return () => count
}

const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name, exact: true }).last().click()

async function openInNewTab(page: Page, link: string | RegExp): Promise<Page> {
  const [tab] = await Promise.all([page.context().waitForEvent('page'), page.getByRole('link', { name: link }).click()])
  return tab
}

/** Answers Ana's card, if she has one, with the first option and despite any warning. */
async function answerBlindly({ clock, scripted, ana, countUnanswered }: Term): Promise<void> {
  // Her page has handled all earlier messages once it shows this one.
  const text = `Your turn at ${clock.now()}`
  await expectOk(scripted.instructor.command({ kind: 'message', student: null, text }))
  await ana.getByText(text).first().waitFor({ state: 'attached' })
  const tryToAnswer = () =>
    ana.evaluate(async () => {
      const option = document.querySelector<HTMLElement>('.decision-card [data-option]:enabled')
      if (option === null) return true
      if (option.closest('[data-ready]') === null) return false
      option.click()
      await Promise.resolve()
      return !option.classList.contains('is-warned')
    })
  await expect.poll(tryToAnswer, { interval: CONFIRM_MS_MIN }).toBe(true)
  await until('the replies to Ana', () => countUnanswered() === 0)
}

/** Lets Ana go on answering blindly, for up to three minutes of the round, until a client complains to her. */
async function playUntilComplaint(term: Term): Promise<void> {
  const complaint = term.ana.locator('.complaint q')
  for (let elapsedMs = 0; elapsedMs < 180_000 && (await complaint.count()) === 0; elapsedMs += 5_000) {
    await answerBlindly(term)
    await term.clock.advance(5_000)
  }
  await complaint.waitFor({ state: 'attached' })
}

/** Shows the first puzzle of a lesson without a round, as far as its vote, which makes the lesson count. */
async function playPuzzle({ instructor, projector, ana }: Term): Promise<void> {
  await pressSpaceFor(instructor, lessonPlanText.next.puzzle)
  await ana.locator('.puzzle-message').first().waitFor()
  await pressSpaceFor(instructor, lessonPlanText.next.attack)
  await projector.locator('.seq-label.seq-mistake').waitFor()
  await pressSpaceFor(instructor, 'Ask for a prediction')
  await ana.locator('.question button').first().click()
  await projector.getByText(/^[1-9]\d* of \d+ have answered/).waitFor()
  await pressSpaceFor(instructor, 'Show what happens')
  await projector.locator('.vote .is-right').waitFor()
}

/** Plays the guided round of the running lesson. */
async function playRound(term: Term, entry: Topic): Promise<void> {
  const { clock, scripted, instructor, projector, ana } = term
  const plan = lessonOfClass(entry)
  const control = scripted.instructor
  await control.first('session', ({ running }) => running?.plan.mission.missionId === entry.id)
  await expectOk(
    control.command({ kind: 'session-go', ...cuePositionsOf(plan).find(at => roundCueAt(plan, at)?.isVoted)! }),
  )
  await pressSpaceFor(instructor, lessonPlanText.next.start)
  await until('the round', () => control.lobby.phase === 'round' && !control.lobby.paused)
  scripted.addFaults()
  await waitForRound(ana)
  await instructor.locator('.safety-panel').waitFor()
  await projector.getByText(frameTexts.phases.round({ n: control.lobby.roundNumber })).waitFor()
  for (let elapsedMs = 0; elapsedMs < ROUND_MS; elapsedMs += LOOK_INTERVAL_MS) {
    await answerBlindly(term)
    await clock.advance(LOOK_INTERVAL_MS)
  }
  if (entry.id === 'exactly-once') await playUntilComplaint(term)
  await expectOk(control.command({ kind: 'end' }))
  await clock.advance(1_000)
}

/** Goes through Compare screens, if the lesson shows it, the chart, any vote on the cause and the whole story. */
async function debrief({ scripted, instructor, projector, ana }: Term): Promise<void> {
  const control = scripted.instructor
  await until('the debrief', () => control.lobby.phase === 'debrief')
  if (control.lobby.shown?.kind === 'screens')
    for (const label of [lessonPlanText.screens.answer, lessonPlanText.results.chart])
      await pressSpaceFor(instructor, label)
  await projector.locator('.projector-chart').waitFor()
  await waitForDebrief(ana)
  await instructor.locator('.story-preview svg').first().waitFor()
  // If nobody's mistake suits a vote, the story is what the instructor's faults did.
  if ((await nextButton(instructor).innerText()).includes(lessonPlanText.results.cause)) {
    await pressSpaceFor(instructor, lessonPlanText.results.cause)
    await projector.locator('.projector-vote').waitFor()
    for (const label of [lessonPlanText.next.vote, lessonPlanText.next.answer]) await pressSpaceFor(instructor, label)
  }
  await stepThroughStory(instructor, projector)
}

async function endLesson({ instructor }: Term): Promise<void> {
  await press(instructor, frameTexts.end.label)
  await instructor.getByRole('dialog').getByRole('button', { name: frameTexts.end.label }).click()
  await instructor.locator('.past-lessons').waitFor()
}

/** The instructor sets homework, and Ana hands it in. Both do so in a second tab. */
async function doHomework({ instructor, ana }: Term): Promise<void> {
  const grading = await openInNewTab(instructor, homeTexts.setHomework)
  await overrideNextHomework(grading, {
    mission: 'quorum-store',
    sheets: ['partition-table'],
    role: undefined,
  })
  await grading.getByLabel(homeworkTabTexts.form.place.classroom.label).check()
  await press(grading, homeworkTabTexts.form.set)
  const homework = await openInNewTab(ana, /^Homework/)
  await press(homework, 'Start the round')
  await leaveBriefing(homework)
  await finishRound(homework)
  await press(homework, 'Continue to the worksheets')
  await homework.locator('.ws-form textarea').first().fill('Any two majorities overlap.')
  await press(homework, 'Hand in')
  await homework.getByText('Handed in:').waitFor()
  await Promise.all([grading.close(), homework.close()])
}

/** Returns the rows of the term table's export, by student. */
async function exportGrades({ instructor }: Term): Promise<Record<string, unknown>[]> {
  const table = await openInNewTab(instructor, homeTexts.term)
  await press(table, 'Export')
  const [file] = await Promise.all([table.waitForEvent('download'), press(table, 'Save the workbook')])
  const workbook = await readWorkbook(await openAsBlob(await file.path()))
  const [headings = [], ...rows] = workbook['Students'] ?? []
  return rows.map(row => Object.fromEntries(headings.map((heading, column) => [heading, row[column]])))
}

function expectWholeTerm(rows: Record<string, unknown>[]): void {
  const rowOf = (name: string) => rows.find(row => row['Student'] === name)
  const meanScoreOf = (name: string): number => Number(rowOf(name)?.['Mean score of class rounds'])
  const roundColumns = Object.keys(missions).map((_, index) => `Round ${index + 1}: Score`)
  expect(rows).toHaveLength(SCRIPTED_STUDENTS + 1)
  expect(roundColumns.filter(column => !rows.some(row => Number(row[column]) > 0))).toEqual([])
  expect(rowOf('Ana')).toMatchObject({ Attendance: roundColumns.length, 'Handed in': 2 })
  expect(meanScoreOf('Student 1')).toBeGreaterThan(0)
  expect(meanScoreOf('Student 1')).toBeLessThan(100)
  // A round in which a bot stood in scores 0, and is missed. In the others, the student may have had nothing to decide.
  const stoodIn = roundColumns.filter(column => rowOf(IDLE_STUDENT)?.[column] === 0)
  expect(stoodIn.length).toBeGreaterThan(roundColumns.length / 2)
  expect(rowOf(IDLE_STUDENT)?.['Attendance']).toBeLessThanOrEqual(roundColumns.length - stoodIn.length)
}

describe.skipIf(isMissing('headless'))('a messy class', () => {
  test('plays every mission, hands in homework and is graded, without a reload', { timeout: TERM_MS_MAX }, async () => {
    const clock = new TestClock()
    const folder = temporaryFolder()
    let server = await startTestServer({ clock, folder })
    closeLater(() => server.stop())
    const browser = await launchForSimulation()
    const { url, running } = server
    const opened = await openClassAt(url)
    const ana = await visit(browser, 'about:blank')
    const countUnanswered = watchRequests(ana)
    await ana.goto(`${url}/play?code=${opened.code}#name=Ana`)
    await ana.getByText('meet your node').waitFor()
    const instructor = await visit(browser, `${url}/instructor#${opened.code}.${opened.secret}`)
    const projector = await visit(browser, `${url}/projector#${opened.code}.${opened.secret}`)
    for (const page of [instructor, projector, ana]) await page.setViewportSize(SMALL_LAPTOP)
    const scripted = await joinMessyClass(url, opened, clock, SCRIPTED_STUDENTS)
    const term = { clock, scripted, instructor, projector, ana, countUnanswered }
    const loadTimes = () =>
      Promise.all([instructor, projector, ana].map(page => page.evaluate(() => performance.timeOrigin)))
    const loadedAt = await loadTimes()

    await pressSpaceFor(instructor, lessonPlanText.next.puzzle)
    await nextButton(instructor).getByText(lessonPlanText.next.attack).waitFor()
    for (const [index, entry] of topics.entries()) {
      if (index > 0) await pressSpaceFor(instructor, homeTexts.start)
      if (entry.hasMission) {
        await playRound(term, entry)
        await debrief(term)
      } else await playPuzzle(term)
      await endLesson(term)
      expect(reportedProblems, entry.id).toEqual([])
    }

    await doHomework(term)

    await server.stop()
    server = await startTestServer({ clock, folder, port: running.port })
    const { instructor: control } = await scripted.rejoin()
    await until('Ana to reconnect', () => control.lobby.here === SCRIPTED_STUDENTS + 1)
    expectWholeTerm(await exportGrades(term))
    const question = 'Is everybody back?'
    await expectOk(control.command({ kind: 'ask', text: question, options: ['Yes', 'No'] }))
    for (const page of [instructor, projector, ana]) await page.getByText(question).first().waitFor()
    expect(await loadTimes()).toEqual(loadedAt)
  })
})
