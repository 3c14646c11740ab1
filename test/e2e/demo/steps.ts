// What a visitor does in the demo class.

import type { FrameLocator, Page } from 'playwright-core'

export const viewOf = (page: Page, view: 'instructor' | 'projector' | 'student'): FrameLocator =>
  page.frameLocator(`[data-view="${view}"] iframe`)

/** Presses a button of the tour, and waits until the class has arrived. */
export async function followTour(page: Page, name: string): Promise<void> {
  await page.getByRole('region', { name: 'Tour' }).getByRole('button', { name }).click()
  await page.locator('.demo-busy').waitFor({ state: 'hidden' })
}

/** Answers the visitor's first request, which is a read. */
export async function answerClient(page: Page): Promise<void> {
  await viewOf(page, 'student')
    .locator('[data-ready]')
    .getByRole('button', { name: /Return/ })
    .click()
  await page.getByText('You answered a client').waitFor()
}

export async function pressPartition(page: Page): Promise<void> {
  await page.getByText('It splits each cluster').waitFor()
  await viewOf(page, 'instructor')
    .getByRole('button', { name: /^Partition/ })
    .click()
  await page.getByRole('heading', { name: 'The network is split' }).waitFor()
}

export async function waitForViolation(page: Page): Promise<void> {
  await page.getByText('did not wait for a quorum, so').waitFor()
  await viewOf(page, 'instructor').locator('.live-incident').waitFor()
}
