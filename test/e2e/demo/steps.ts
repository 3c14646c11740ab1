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

/** Waits until the tour's replay is open on the stale read of the node that the caption names. */
export async function waitForReplayedMistake(page: Page): Promise<void> {
  const caption = await page.getByText('on the mistake of node').innerText()
  const [, node = '', cluster = ''] = /node (\w+) in (\w+)/.exec(caption) ?? []
  const replay = viewOf(page, 'instructor')
  await replay.getByRole('banner').getByText(cluster).waitFor()
  await replay.getByRole('heading', { name: 'Quorums, round 1' }).waitFor()
  await replay.getByRole('heading', { name: `Node ${node} read from too few replicas` }).waitFor()
  await replay.locator('.replay-panes [data-mark="wrong"]').waitFor()
}

export async function waitForViolation(page: Page): Promise<void> {
  await page.getByText('did not wait for a quorum, so').waitFor()
  await viewOf(page, 'instructor').locator('.live-incident').waitFor()
}
