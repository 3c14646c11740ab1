import type { ComponentType } from 'preact'
import type { ClassWork } from '#shared/wire/work.ts'
import type { Access } from '../../link/api/access.ts'

/** What every tab of the page is given. */
export interface TabProps {
  /** The class, and the instructor's key. */
  access: Access
  /** Asked for anew every few seconds; the same object for as long as nothing has changed. */
  work: ClassWork
  /** Asks for `work` now, after the tab has changed something. */
  refresh: () => Promise<void>
}

/** A tab: its words in the bar, and what it shows, which is loaded when it is opened. */
export interface Tab {
  label: string
  load: () => Promise<ComponentType<TabProps>>
}
