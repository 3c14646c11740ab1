import type { ClassRecord } from '#shared/classroom/class-record.ts'
import type { Clock } from '../infra/clock.ts'
import type { ClassLog } from '../round/class-log.ts'
import type { Round } from '../round/round.ts'
import type { Connections } from './attendance/connections.ts'
import type { RecordStore } from './record-store.ts'

/**
 * The view of `ClassSession` that its components use, so that they need not import it. Each component declares the
 * members that it needs, such as `Pick<ClassContext, 'record'>`.
 */
export interface ClassContext {
  /** The class code that students type. */
  readonly id: string
  /** The persisted class record: roster, clusters and phase. */
  readonly record: ClassRecord
  /** The writer of `record`. */
  readonly recordStore: RecordStore
  /** The input log of all rounds of the class. */
  readonly log: ClassLog
  /** The current or most recent round, or null if none is in memory. */
  readonly round: Round | null
  readonly connections: Connections
  readonly clock: Clock
  /** Ids of the connected students. */
  readonly connectedIds: ReadonlySet<string>
  /**
   * False once the `ClassSession` has been disposed. No grace periods for disconnected students are started after that.
   */
  readonly isServed: boolean
  /** Signals that the lobby state has changed. With `soon`, pages may learn of it a moment later. */
  changed(when?: 'soon'): void
}
