import type { Page } from 'playwright-core'

const STORAGE_KEY = 'test-clicks'

/** Runs in the page. The count is in local storage, so that it survives navigation and includes other tabs. */
function listenForClicks(key: string): void {
  if (key in window) return
  Object.assign(window, { [key]: true })
  const count = (): void => localStorage.setItem(key, String(Number(localStorage.getItem(key)) + 1))
  addEventListener('pointerdown', count, { capture: true })
}

/** Runs `task` and returns the number of pointer presses that the page received. The page must be on the server. */
export async function countClicks(page: Page, task: () => Promise<unknown>): Promise<number> {
  await page.context().addInitScript(listenForClicks, STORAGE_KEY)
  await page.evaluate(listenForClicks, STORAGE_KEY)
  await page.evaluate(key => localStorage.removeItem(key), STORAGE_KEY)
  await task()
  return page.evaluate(key => Number(localStorage.getItem(key)), STORAGE_KEY)
}
