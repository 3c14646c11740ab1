import type { ComponentType } from 'preact'
import type { ClassWork } from '#shared/wire/work.ts'
import type { ClassAccess } from '../../link/api/access.ts'

export interface GradesTabProps {
  /** The class code and the instructor's secret. */
  access: ClassAccess
  /** Polled every few seconds. The object's identity changes only when its content does. */
  work: ClassWork
  /** Refetches `work` immediately. Call it after a change. */
  refresh: () => Promise<void>
}

/** A tab's label and its lazily loaded component. */
export interface GradesTab {
  label: string
  load: () => Promise<ComponentType<GradesTabProps>>
}
