import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { findLayoutProblems, forEachScreen, nameOfScreen } from '../../shots/layout-problems.ts'
import type { Screen } from '../../shots/layout-problems.ts'

/** A page adapts to a new size within a few frames. A problem that outlasts this many checks is real. */
const CHECKS_MAX = 8
const RECHECK_MS = 200

/** Checks the layout on each screen. A problem fails the test, but does not end it. `unscrolled` must not scroll. */
export function expectGoodLayout(
  name: string,
  page: Page,
  screens: readonly Screen[],
  unscrolled?: Screen,
): Promise<void> {
  return forEachScreen(page, screens, async screen => {
    let problems = await findLayoutProblems(page, screen === unscrolled)
    for (let checks = 1; problems.length > 0 && checks < CHECKS_MAX; checks++) {
      await page.waitForTimeout(RECHECK_MS)
      problems = await findLayoutProblems(page, screen === unscrolled)
    }
    expect.soft(problems, `${name} at ${nameOfScreen(screen)}`).toEqual([])
  })
}
