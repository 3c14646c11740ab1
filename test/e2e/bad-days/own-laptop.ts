import type { Browser, Page } from 'playwright-core'
import { onTestFinished } from 'vitest'
import { newContext } from '../laptops.ts'

/** A laptop that ends with its test, and whose pages may fail. `change` runs in each page before anything of ours. */
export async function ownLaptop(browser: Browser, change?: () => void): Promise<Page> {
  const context = await newContext(browser)
  onTestFinished(() => context.close())
  if (change !== undefined) await context.addInitScript(change)
  return context.newPage()
}

/** What browsers do when all cookies are blocked. */
export function blockStorage(): void {
  for (const name of ['localStorage', 'sessionStorage', 'indexedDB'])
    Object.defineProperty(window, name, {
      get() {
        throw new DOMException('Access is denied for this document.', 'SecurityError')
      },
    })
}
