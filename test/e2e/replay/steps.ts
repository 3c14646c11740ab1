import type { Page } from 'playwright-core'
import { encodeRecording } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { texts } from '#text/replay'

/** Returns a recording in the form that a file input takes. */
const asFile = (recording: Recording) => ({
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

const VIEWS = { diagram: '.seq-drawing', cluster: '.stage-container canvas', screen: '.eyes-screen' }

/** Switches to a view of All messages, in any language. */
export async function showAllMessages(page: Page, view: keyof typeof VIEWS = 'diagram'): Promise<void> {
  await page.locator('.replay > .topbar').getByRole('radio').last().click()
  await page.locator('.replay-toolbar').getByRole('radio').nth(Object.keys(VIEWS).indexOf(view)).click()
  await page.locator(`.all-messages ${VIEWS[view]}`).waitFor()
}

/** Chooses an item of one of the replay page's menus. */
export async function chooseFromMenu(page: Page, item: string, menu: string = texts.tools.menu): Promise<void> {
  await page.getByRole('button', { name: menu, exact: true }).click()
  await page.getByRole('button', { name: item, exact: true }).click()
}
