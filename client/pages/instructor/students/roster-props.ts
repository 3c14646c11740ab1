import type { ClassWork } from '#shared/wire/work.ts'
import type { ClassAccess } from '../../../link/api/access.ts'

/** What a component needs to show and change the roster. */
export interface RosterProps {
  access: ClassAccess
  work: ClassWork
  /** Refetches `work`. Call it after a change. */
  refresh: () => Promise<void>
}
