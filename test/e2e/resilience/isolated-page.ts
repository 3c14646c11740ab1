import type { Browser, Page } from 'playwright-core'
import { closeLater } from '../../helpers/cleanup.ts'
import { newContext } from '../page-pool.ts'

/** Opens a page in a new context that closes with the test. `initScript` runs before the app's scripts. */
export async function newIsolatedPage(browser: Browser, initScript?: () => void): Promise<Page> {
  const context = await newContext(browser)
  closeLater(() => context.close())
  if (initScript !== undefined) await context.addInitScript(initScript)
  return context.newPage()
}

/** Makes storage access throw, as browsers do when all cookies are blocked. */
export function blockStorage(): void {
  for (const name of ['localStorage', 'sessionStorage', 'indexedDB'])
    Object.defineProperty(window, name, {
      get() {
        throw new DOMException('Access is denied for this document.', 'SecurityError')
      },
    })
}
