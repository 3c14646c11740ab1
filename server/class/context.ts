import type { ClassRecord } from '#shared/classroom/class-record.ts'
import type { ClassLog } from '../round/class-log.ts'
import type { Round } from '../round/round.ts'
import type { Connections } from './attendance/connections.ts'
import type { RecordStore } from './record-store.ts'

/**
 * What the parts of a class know of it. Each of them says which few of these it uses, as `Pick<ClassContext,
 * 'record'>`. `ClassSession` is what they are parts of: they do not import it.
 */
export interface ClassContext {
  /** The code that students type. */
  readonly id: string
  /** The class as it is on disk: its list, its clusters, its phase. */
  readonly record: ClassRecord
  /** Changes the record. */
  readonly recordStore: RecordStore
  /** The inputs of all of its rounds. */
  readonly log: ClassLog
  /** The round that is being played, or was played last; null while none is in memory. */
  readonly round: Round | null
  /** The pages that are open. */
  readonly connections: Connections
  /** Ids of the students whose pages are open. */
  readonly here: ReadonlySet<string>
  /** Students who are gone, and whose node a bot plays: a latecomer may have their seat. */
  readonly absent: ReadonlySet<string>
  /** Not any more once the class was let go of: then nobody is waited for. */
  readonly isServed: boolean
  /** The lobby shows something else now. */
  changed(): void
}
