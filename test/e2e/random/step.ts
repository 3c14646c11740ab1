import type { Page } from 'playwright-core'
import { reportedProblems } from '../../helpers/screen-problems.ts'

/**
 * Runs one step of the random user, during which the page may load another document. `log` adds a line to `trace`.
 * Throws once any page has a problem.
 */
export async function takeStep(
  page: Page,
  trace: string[],
  step: (log: (what: string) => void) => Promise<void>,
): Promise<void> {
  const log = (what: string): void => void trace.push(`${URL.parse(page.url())?.pathname} ${what}`)
  try {
    await step(log)
  } catch (error) {
    // A worksheet closes its own tab to lead back to the class.
    const isClosedTab = page.isClosed() && page.context().pages().length > 0
    if (!isClosedTab && !/context was destroyed|Cannot find context/.test(String(error))) throw error
    log(isClosedTab ? 'closed during the step' : 'loaded during the step')
  }
  if (reportedProblems.length > 0) throw new Error(`The random user found a problem: ${reportedProblems[0]}`)
}
