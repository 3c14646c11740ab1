import type { Page } from 'playwright-core'
import { openBundledPage } from './open-story-page.ts'
import type * as StagePage from './stage-page.tsx'

declare global {
  const stagePage: typeof StagePage
}

/** Loads only `Stage` into a page. */
export const openStagePage = (page: Page, language: string, theme: 'dark' | 'light'): Promise<void> =>
  openBundledPage(page, 'stage-page.tsx', 'stagePage', language, theme)

/** Shows some scenes, and resolves when they are drawn. */
export async function showStages(page: Page, sheet: Parameters<typeof StagePage.show>[0]): Promise<void> {
  await page.evaluate(props => stagePage.show(props), sheet)
  await page.locator('.stage[aria-busy="true"]').first().waitFor({ state: 'detached' })
}
