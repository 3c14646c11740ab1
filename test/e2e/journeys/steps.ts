// Steps that the browser journeys share. A journey must pass on a machine of any speed, so its rounds are idle: every
// seat has a student and no bot stands in, and the state changes only when the test acts.
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { expectOk, joinAt, openClassAt } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import type { TestClock } from '../../server/harness/clock.ts'
import type { TestApp } from '../browser.ts'
import { boardSummary, electionButton, openCoach, waitForRound } from '../student/steps.ts'

const CLASS_TITLE = 'Distributed systems, day 1'
const NODES = 3

export interface OpenClass {
  code: string
  secret: string
  /** The instructor, connected through the SDK. */
  instructor: TestPage
}

/** Opens a class without a browser. */
export async function openClass(app: TestApp): Promise<OpenClass> {
  const { code, secret } = await openClassAt(app.served.url, CLASS_TITLE)
  return { code, secret, instructor: await joinAt(app.served.url, code, { role: 'instructor', secret }) }
}

/** Joins from the start page by keyboard, and waits for the lobby. */
export async function joinFromStartPage(page: Page, url: string, code: string, name: string): Promise<Page> {
  await page.goto(url)
  await page.getByLabel('Type the code').pressSequentially(code.toLowerCase())
  await page.getByText(CLASS_TITLE).waitFor()
  await page.getByLabel('Your name for today').fill(name)
  await page.keyboard.press('Enter')
  await page.getByText('meet your node').waitFor()
  return page
}

/** Joins by a direct link, and waits for the lobby. */
export async function joinByLink(app: TestApp, code: string, name = 'Brisk Otter'): Promise<Page> {
  const page = await app.visit(`/play?code=${code}#name=${encodeURIComponent(name)}`)
  await page.getByText('meet your node').waitFor()
  return page
}

/**
 * Prepares an idle round of `election` with three nodes. Students who connect through the SDK take the seats that the
 * `browsers` students in a browser leave free, and are returned.
 */
async function setUpIdleRound(app: TestApp, { code, instructor }: OpenClass, browsers: number): Promise<TestPage[]> {
  const students: TestPage[] = []
  for (let seat = browsers + 1; seat <= NODES; seat++)
    students.push(await joinAt(app.served.url, code, { role: 'student', name: `Student ${seat}` }))
  await expectOk(
    instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: NODES, minutes: 30 }),
  )
  await expectOk(instructor.command({ kind: 'stand-in', afterS: 0 }))
  return students
}

/** Starts an idle round, and waits until each of the students' pages shows it. */
export async function startIdleRound(app: TestApp, opened: OpenClass, ...pages: Page[]): Promise<TestPage[]> {
  const students = await setUpIdleRound(app, opened, pages.length)
  await expectOk(opened.instructor.command({ kind: 'brief' }))
  for (const page of pages) await openCoach(page)
  await expectOk(opened.instructor.command({ kind: 'start', chaos: false }))
  for (const page of pages) await waitForRound(page)
  return students
}

/** Starts an election on the board, and waits until the node is a candidate. */
export async function becomeCandidate(page: Page, clock: TestClock): Promise<void> {
  await electionButton(page).click()
  // An action takes effect only once time passes.
  await expect.poll(() => clock.advance(10).then(() => boardSummary(page).textContent())).toContain('candidate')
}
