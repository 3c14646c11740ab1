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

/** Opens a recording on the empty replay page, and waits for its first view. */
export async function openRecording(page: Page, recording: Recording): Promise<Page> {
  await page.locator('input[type="file"]').setInputFiles(asFile(recording))
  await page.locator('.replay-panes').waitFor()
  return page
}

/** Chooses the first harmful mistake of the cluster's list, and waits for its two panes. */
export async function showMistake(page: Page): Promise<Page> {
  await page.locator('.replay-row[data-tone="harm"]').first().click()
  await page.locator('[data-side="saw"]').waitFor()
  return page
}

/** Opens the story of the current moment, in any language. */
export async function openStory(page: Page): Promise<Page> {
  await page.locator('.replay-headline > button').last().click()
  await page.locator('.story-step .seq-drawing').waitFor()
  return page
}

/** Switches the truth to the sequence diagram, in any language. */
export async function showDiagram(page: Page): Promise<void> {
  await page.locator('[data-side="truth"], .replay-headline').getByRole('radio').last().click()
  await page.locator('.replay-diagram .seq-drawing').waitFor()
}

/** Moves the cursor off any decision, and waits for the stage. */
export async function showStage(page: Page): Promise<void> {
  await page.locator('.lanes-cursor[role="slider"]').press('ArrowRight')
  await page.locator('.replay-stage:not([data-hidden]) .stage[aria-busy="false"] canvas').waitFor()
}

/** Chooses an item of the replay page's menu. */
export async function chooseFromMenu(page: Page, item: string): Promise<void> {
  await page.getByRole('button', { name: texts.tools.menu, exact: true }).click()
  await page.getByRole('button', { name: item, exact: true }).click()
}
