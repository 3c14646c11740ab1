import type { Page } from 'playwright-core'
import { encodeRecording } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { texts } from '#text/replay'

/** Returns a recording in the form that a file input takes. */
export const asFile = (recording: Recording) => ({
  name: 'round.jsonl',
  mimeType: 'text/plain',
  buffer: Buffer.from(encodeRecording(recording)),
})

/** Opens a recording on the empty replay page, and waits for its story. */
export async function openRecording(page: Page, recording: Recording): Promise<Page> {
  await page.locator('input[type="file"]').setInputFiles(asFile(recording))
  await page.locator('.replay-story[aria-busy="false"]').waitFor()
  return page
}

/** Switches to What if, in any language, and waits for the first answer and its futures. */
export async function showWhatIf(page: Page): Promise<void> {
  await page.locator('.replay > .topbar').getByRole('radio').nth(1).click()
  await page
    .locator('.what-if-history[data-kind="what-if"] ~ .what-if-futures[aria-busy="false"], main > .replay-note')
    .waitFor()
}

const VIEWS = { diagram: '.seq-drawing', cluster: '.stage-container canvas', screen: '.eyes-screen' }

/** Switches to a view of Explore, in any language. */
export async function explore(page: Page, view: keyof typeof VIEWS = 'diagram'): Promise<void> {
  await page.locator('.replay > .topbar').getByRole('radio').last().click()
  await page.locator('.replay-toolbar').getByRole('radio').nth(Object.keys(VIEWS).indexOf(view)).click()
  await page.locator(`.explore ${VIEWS[view]}`).waitFor()
}

/** Chooses an item of one of the replay page's menus. */
export async function chooseFromMenu(page: Page, item: string, menu: string = texts.tools.menu): Promise<void> {
  await page.getByRole('button', { name: menu, exact: true }).click()
  await page.getByRole('button', { name: item, exact: true }).click()
}
