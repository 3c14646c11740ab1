import type { Page } from 'playwright-core'
import type { TestClock } from '../server/harness/clock.ts'
import type { Screen } from './layout-problems.ts'

/** What a part of the tour works with. */
export interface TourContext {
  url: string
  /** The time of the server's classes. It stands still, so a stop may take any length of time. */
  clock: TestClock
  /**
   * Makes a stop: checks the page's accessibility, and its layout at its own size and on `screens`, which default to
   * `PAGE_SCREENS`. Then does so for each menu, drawer and dialog that no earlier stop has opened. With `forbidScroll`,
   * the page must not scroll at its own size.
   */
  capture(name: string, page: Page, forbidScroll?: boolean, screens?: readonly Screen[]): Promise<void>
  /** Checks only the layout, for a screen that another stop has shown with other texts. */
  captureLayout(name: string, page: Page, screens: readonly Screen[]): Promise<void>
  /** Checks the page at its own size in the light theme, whose contrasts differ. */
  captureLight(name: string, page: Page): Promise<void>
  /** Whether stops with this name prefix are selected, so that expensive setup for others can be skipped. */
  wants(name: string): boolean
  /** Opens a page with its own storage, at the size of a laptop and with reduced motion. */
  visit(path: string): Promise<Page>
}
