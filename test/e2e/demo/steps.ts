// What a visitor does in the demo class.

import type { FrameLocator, Locator, Page } from 'playwright-core'
import { PRESS_GUARD_MS } from '#client/model/student/press-guard.ts'
import type { View } from '#client/pages/demo/scene.ts'

export const viewOf = (page: Page, view: View): FrameLocator => page.frameLocator(`[data-view="${view}"] iframe`)

/** Presses a button once it accepts presses: one that has just appeared ignores the rest of a double click. */
export async function press(button: Locator): Promise<void> {
  await button.waitFor()
  await button.page().waitForTimeout(PRESS_GUARD_MS)
  await button.click()
}

export const tourButton = (page: Page, name: string): Locator =>
  page.locator('.demo-tour').getByRole('button', { name })

export const followTour = (page: Page, name: string): Promise<void> => press(tourButton(page, name))

export const waitForPlayback = (page: Page): Promise<void> =>
  viewOf(page, 'replay').getByRole('button', { name: 'Pause' }).waitFor()
