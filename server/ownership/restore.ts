import type { ClassRecord } from '#shared/classroom/class-record.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import { ClassSession } from '../class/class-session.ts'
import type { ClassParts } from '../class/class-session.ts'
import type { Lease } from './lease.ts'
import { journal } from '../infra/journal.ts'
import { restores } from '../infra/metrics.ts'
import { recordOf } from '../class/record-store.ts'
import { refusals } from '../store/refusals.ts'
import type { Store } from '../store/types.ts'

/**
 * `newSeed`: the luck of each new round; absent: drawn. `wallMs`: the date by which classes are kept; absent: this
 * machine's.
 */
export interface Timing {
  now(): number
  dropMs: number
  newSeed?: () => Seed
  wallMs?: () => number
}

/** What a server gives to each of its classes. */
export type ServerParts = Timing & Pick<ClassParts, 'memory' | 'disk'>

/**
 * Claims a class and brings back its roster and its phase. Its log and its round are read when somebody comes, so no
 * class is too large for a start. From then on this process owns the class. Null for one that was about to be closed,
 * and is closed now. Rejects with 'leased' when another server does.
 */
export async function restoreClass(
  store: Store,
  classId: string,
  parts: ServerParts,
  lease: Lease | null = null,
): Promise<{ session: ClassSession; createdAtMs: number } | null> {
  const { ownerEpoch } = await store.claim(classId, lease?.serverId)
  lease?.note(classId, ownerEpoch)
  let outcome = 'failed'
  try {
    // Read only now: an owner before us wrote until the claim, and nothing after it.
    const row = await store.readClass(classId)
    if (row === null) throw refusals.unknownClass(classId)
    // Killed between the writes that close a class, or delete one.
    if (recordOf(row)?.phase === 'closed' || row.body === null) {
      await store.closeClass(classId, ownerEpoch, Date.now())
      outcome = 'closed'
      return null
    }
    // The body is what this program stored itself, at the version that it names.
    const record = row.body as ClassRecord
    const session = new ClassSession({
      store,
      classId,
      ownerEpoch,
      hostSecretHash: row.hostSecretHash,
      record,
      ...parts,
    })
    outcome = 'restored'
    journal.info({ class: classId }, 'A class was brought back.')
    return { session, createdAtMs: row.createdAtMs }
  } finally {
    restores.inc({ outcome })
  }
}
