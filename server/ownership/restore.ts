import { dropUnknownParameters } from '#shared/classroom/class-phases.ts'
import { upgradeResultSlides } from '#shared/sim/model/stored-names.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import { missions } from '#shared/missions/index.ts'
import { ClassSession } from '../class/class-session.ts'
import type { ClassSessionOptions } from '../class/class-session.ts'
import type { Lease } from './lease.ts'
import { logger } from '../infra/logger.ts'
import { restoresCounter } from '../infra/metrics.ts'
import { recordOf } from '../class/record-store.ts'
import { storeErrors } from '../store/errors.ts'
import type { Store } from '../store/types.ts'

/**
 * Clocks and randomness for a class. `newSeed` supplies the seeds of new rounds (default: random). `wallMs` is the wall
 * clock for retention (default: the system clock).
 */
export interface ClassTimingOptions {
  now(): number
  gracePeriodMs: number
  newSeed?: () => Seed
  wallMs?: () => number
}

/** The dependencies that all classes on a server share. */
export type SharedOptions = ClassTimingOptions & Pick<ClassSessionOptions, 'memory' | 'disk'>

/**
 * Acquires a class and restores its roster and phase. The log and the round are loaded only when someone joins, so a
 * large class does not delay startup. Returns null, after closing the class, if its closing or deletion had been
 * interrupted. Rejects with 'leased' if another server holds it.
 */
export async function restoreClass(
  store: Store,
  classId: string,
  options: SharedOptions,
  lease: Lease | null = null,
): Promise<{ session: ClassSession; createdAtMs: number } | null> {
  const { ownerEpoch } = await store.acquire(classId, lease?.serverId)
  lease?.logOwnership(classId, ownerEpoch)
  let outcome = 'failed'
  try {
    // Read after acquiring the class, because the previous owner can write until then.
    const row = await store.readClass(classId)
    if (row === null) throw storeErrors.unknownClass(classId)
    // The previous owner crashed partway through closing or deleting the class, or it was closed just now.
    if (!row.open || recordOf(row)?.phase === 'closed' || row.body === null) {
      await store.closeClass(classId, ownerEpoch, (options.wallMs ?? Date.now)())
      outcome = 'closed'
      return null
    }
    // The cast is safe because this program stored the body, which carries its own version.
    const record = dropUnknownParameters(missions, upgradeResultSlides(row.body) as ClassRecord)
    // An earlier version did not store the time of the last command.
    record.commandedAtMs ??=
      record.session?.sinceMs ?? (await store.readRetention(classId))?.usedAtMs ?? row.createdAtMs
    const session = new ClassSession({
      store,
      classId,
      ownerEpoch,
      instructorSecretHash: row.instructorSecretHash,
      record,
      ...options,
    })
    outcome = 'restored'
    logger.info({ class: classId }, 'A class was restored.')
    return { session, createdAtMs: row.createdAtMs }
  } finally {
    restoresCounter.inc({ outcome })
  }
}
