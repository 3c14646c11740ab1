import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { expectOk, joinAt, until } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { setUpApp } from '../browser.ts'
import {
  nextButton,
  pressSpaceFor,
  stepThroughStory,
  showAdvanced,
  showClassActions,
  visibleControls,
} from '../instructor/steps.ts'
import { openClass, startIdleRound } from './steps.ts'
import { isMissing } from '../../needs.ts'

const LOBBY_CONTROLS_MAX = 14
const DEBRIEF_CONTROLS_MAX = 15
const CLUSTERS = 8
const NODES = 3

describe.skipIf(isMissing('headless'))('the instructor view outside a round', () => {
  const app = setUpApp('instructor-steps')

  async function openLobby(studentCount: number) {
    const opened = await openClass(app)
    const students: TestPage[] = []
    for (let n = 1; n <= studentCount; n++)
      students.push(await joinAt(app.served.url, opened.code, { role: 'student', name: `Student ${n}` }))
    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    await page.getByRole('heading', { name: `${studentCount} students have joined` }).waitFor()
    return { ...opened, students, page }
  }

  async function expectControlsAtMost(page: Page, max: number): Promise<void> {
    const controls = await visibleControls(page)
    expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(max)
  }

  test('has at most fourteen controls in the lobby', async () => {
    const { page } = await openLobby(7)
    await page.getByText('Print the lesson notes').waitFor()
    await expectControlsAtMost(page, LOBBY_CONTROLS_MAX)
    expect(await findAxeViolations(page)).toEqual([])
  })

  test("opens a student's actions with a click on the name", async () => {
    const { page } = await openLobby(2)
    await page.locator('.seating').getByText('Student 2').click()
    await page.getByRole('dialog').getByRole('heading', { name: 'Student 2' }).waitFor()
  })

  test('remembers Advanced after a reload', async () => {
    const { page } = await openLobby(0)
    const helpLevel = page.getByRole('radiogroup', { name: 'Help level' })
    expect(await helpLevel.count()).toBe(0)
    await showAdvanced(page)
    await page.reload()
    await helpLevel.waitFor()
  })

  test('preselects the first lesson, and the mission lesson when another mission is chosen', async () => {
    const { page, instructor } = await openLobby(0)
    await page.getByRole('radio', { name: /^First lesson/, checked: true }).waitFor()
    await page.getByRole('combobox', { name: 'Mission' }).selectOption('lease')
    await until('the mission', () => instructor.lobby.missionId === 'lease')
    await page.getByRole('radio', { name: /^Mission lesson/, checked: true }).click()
    await pressSpaceFor(page, 'Start the puzzle')
    const { running } = await instructor.first('session', message => message.running !== null)
    expect(running?.plan.mission.missionId).toBe('lease')
    await until('the puzzle', () => instructor.lobby.shown?.puzzle?.includes('gc-pause'))
  })

  test("hides the co-instructor's link until it is asked for", async () => {
    const { page, instructor } = await openLobby(0)
    const key = (await instructor.first('instructorWelcome')).links?.coInstructor ?? ''
    await showClassActions(page)
    await page.getByRole('button', { name: 'Share', exact: true }).click()
    const fields = page.getByRole('dialog').getByRole('textbox')
    await fields.first().waitFor()
    expect(await fields.count()).toBe(1)
    await page.getByRole('button', { name: 'Show the link: A co-instructor' }).click()
    expect(await fields.last().inputValue()).toContain(key)
  })

  test('leads through a single round and its debrief with Space, in at most fifteen controls', async () => {
    const { page, instructor, students } = await openLobby(CLUSTERS * NODES)
    await expectOk(instructor.command({ kind: 'stand-in', afterS: 0 }))
    await expectOk(
      instructor.command({ kind: 'set-up', missionId: 'quorum-store', level: 'L2', clusterSize: NODES, minutes: 30 }),
    )
    await page.getByRole('radio', { name: /^Single round/ }).check()
    await pressSpaceFor(page, 'Start the briefing')
    await pressSpaceFor(page, 'Start the round')
    await until('the round', () => instructor.lobby.phase === 'round')
    // Nobody has made a mistake, so the class discusses a bot's.
    await expectOk(instructor.command({ kind: 'end' }))

    await pressSpaceFor(page, 'Who caused it?')
    await page.getByText('The answer, to read aloud').waitFor()
    await pressSpaceFor(page, 'Start the vote')
    const { question } = await instructor.first('question', message => message.question !== null)
    const rightOption = question?.correctAnswer?.option ?? 0
    for (const [index, student] of students.entries())
      student.room.send('answer', {
        seq: 100,
        question: question?.n,
        option: (rightOption + (index % 2)) % 3,
        confidence: null,
      })
    await page.getByText('12 of 24 are right').waitFor()
    await page.getByRole('button', { name: 'Show the answer now' }).waitFor()
    expect(await page.locator('.cluster-row').count()).toBe(CLUSTERS)
    await expectControlsAtMost(page, DEBRIEF_CONTROLS_MAX)
    expect(await findAxeViolations(page)).toEqual([])
    await pressSpaceFor(page, 'Talk, then vote again')
    await pressSpaceFor(page, 'Show the answer')
    await students[0]!.first('question', message => message.question?.correctAnswer?.option === rightOption)
    // The class's own safe round follows the bot's mistake.
    expect((await stepThroughStory(page, page, 'Next round')).join(' ')).toMatch(/what-if .* result$/)
    await pressSpaceFor(page, 'Next round')
    await nextButton(page).filter({ hasText: 'Start the round' }).waitFor()
  })

  test("shows a cluster's first violation when it is clicked", async () => {
    const { page, ...opened } = await openLobby(0)
    const { instructor } = opened
    const students = await startIdleRound(app, opened)
    await expectOk(students[0]!.act({ kind: 'start-election' }))
    await expectOk(students[0]!.act({ kind: 'become-leader' }))
    // The violation is the leader's first heartbeat, which follows a moment later.
    await until('the violation', () => instructor.all('clusterResult').some(({ causes }) => causes?.length))
    await expectOk(instructor.command({ kind: 'end' }))
    await page
      .locator('.between-rounds')
      .getByRole('button', { name: /^Heron.*\d violation/ })
      .click()
    await page.locator('.cluster-summary', { hasText: 'led term 1 with 1 of 3 votes' }).waitFor()
    expect(await page.getByRole('link', { name: 'Open the replay' }).getAttribute('href')).toContain('#cause=')
  })
})
