import type { Browser, Page } from 'playwright-core'
import type { TestPage } from '../server/harness/classroom.ts'
import type { Screen } from './layout-problems.ts'

export interface TourContext {
  browser: Browser
  url: string
  /** Makes a stop. The arguments are the fields of `TourStop`. */
  capture(name: string, page: Page, forbidScroll?: boolean, sizes?: readonly Screen[]): Promise<void>
  /** Whether stops with this name prefix are selected, so that expensive setup for others can be skipped. */
  wants(name: string): boolean
  /** Opens a page in a new, isolated browser context. */
  visit(path: string): Promise<Page>
}

/**
 * A class during the tour: the student, instructor and projector pages, and the participants connected through the SDK.
 */
export interface ClassTourContext extends TourContext {
  code: string
  secret: string
  instructor: TestPage
  others: TestPage[]
  student: Page
  instructorView: Page
  projector: Page
  own: { id: string; node: string }
}
