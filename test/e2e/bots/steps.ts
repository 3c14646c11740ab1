import type { Locator, Page } from 'playwright-core'
import { texts } from '#text/instructor-view'

/** Returns one of the lists that choose the set-up. */
export const list = (page: Page, name: string): Locator => page.getByRole('combobox', { name, exact: true })

export const quickFault = (page: Page, name: string): Locator => page.locator('.quick-fault', { hasText: name })

export const waitForBots = (page: Page): Promise<void> => page.locator('.bots .stage-label').first().waitFor()

export async function healAll(page: Page): Promise<void> {
  await page.getByRole('button', { name: texts.faults.healAll, disabled: false }).click()
  await page.locator('.fault-label').waitFor({ state: 'detached' })
}

/** Presses a button that opens the replay, and returns its tab once it shows the round. */
export async function openReplayWith(button: Locator): Promise<Page> {
  const [tab] = await Promise.all([button.page().context().waitForEvent('page'), button.click()])
  await tab.locator('.replay-panes').waitFor()
  return tab
}

/** Makes the clock of the page's worker run five times as fast from now on, also in later runs. */
export async function hurryBots(page: Page): Promise<void> {
  for (const worker of page.workers())
    await worker.evaluate(() => {
      const now = performance.now.bind(performance)
      const fromMs = now()
      performance.now = () => fromMs + 5 * (now() - fromMs)
    })
}
