// What a player does on the screen of a challenge.

import type { Locator, Page } from 'playwright-core'
import type { Challenge } from '#shared/challenges/challenge.ts'
import type { ChallengeSetting } from '#shared/sim/model/challenge.ts'

/** The sentence about the run on show. */
export const verdictOn = (page: Page): Locator => page.locator('.challenge-head h2')

/** Waits until the page has drawn a run, whose point is on the plot. */
export const waitForRun = (page: Page): Promise<void> =>
  page.locator('.challenge-plot [aria-pressed="true"]').waitFor({ state: 'attached' })

export async function moveSliders(page: Page, { sliders }: Challenge, setting: ChallengeSetting): Promise<void> {
  for (const [index, id] of Object.keys(sliders).entries())
    await page.getByRole('slider').nth(index).fill(String(setting[id]))
}

/** Runs a setting alone that has not been run before, and waits for its verdict. */
export async function runSetting(page: Page, challenge: Challenge, setting: ChallengeSetting): Promise<void> {
  await waitForRun(page)
  const number = await page.locator('.challenge-plot li').count()
  await moveSliders(page, challenge, setting)
  await page.locator('.challenge-run button').click()
  await page.locator('.challenge-plot li').nth(number).locator('[aria-pressed="true"]').waitFor()
}
