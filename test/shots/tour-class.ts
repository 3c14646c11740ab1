import type { Browser, Page } from 'playwright-core'
import type { TestPage } from '../server/harness/classroom.ts'

export interface Walk {
  browser: Browser
  url: string
  look(name: string, page: Page, fits?: boolean): Promise<void>
  /** Whether stops whose name begins so are looked at: a long way to others can be saved. */
  wants(name: string): boolean
  /** A page of its own, as on another laptop. */
  visit(path: string): Promise<Page>
}

/** One class on the way: the student's and the instructor's pages, the wall, and what speaks by wire alone. */
export interface Class extends Walk {
  code: string
  secret: string
  host: TestPage
  others: TestPage[]
  student: Page
  cockpit: Page
  wall: Page
  own: { id: string; node: string }
}
