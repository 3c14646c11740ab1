// Steps that the browser journeys share.
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { joinAt, openClassAt } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import type { TestClock } from '../../server/harness/clock.ts'
import type { TestApp } from '../browser.ts'
import { boardSummary, electionButton } from '../student/steps.ts'

const CLASS_TITLE = 'Distributed systems, day 1'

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

/** Starts an election on the board, and waits until the node is a candidate. */
export async function becomeCandidate(page: Page, clock: TestClock): Promise<void> {
  await electionButton(page).click()
  // An action takes effect only once time passes.
  await expect.poll(() => clock.advance(10).then(() => boardSummary(page).textContent())).toContain('candidate')
}
