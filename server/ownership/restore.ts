import { dropUnknownParameters, replaceUnplayableSetup } from '#shared/classroom/class-phases.ts'
import { embedFaults } from '#shared/lesson/plans/upgrade.ts'
import { upgradeResultSlides } from '#shared/sim/model/stored-names.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { missions } from '#shared/missions/index.ts'
import { ClassSession } from '../class/class-session.ts'
import type { ClassSessionOptions } from '../class/class-session.ts'
import { logger } from '../infra/logger.ts'
import { restoresCounter } from '../infra/metrics.ts'
import { recordOf } from '../class/record-store.ts'
import { storeErrors } from '../store/errors.ts'
import type { Store } from '../store/types.ts'

/**
 * Clocks and randomness for a class. `newSeed` supplies the seeds of new rounds (default: random). `wallMs` is the wall
 * clock for retention (default: the system clock).
 */
export type ClassTimingOptions = Pick<ClassSessionOptions, 'clock' | 'gracePeriodMs' | 'newSeed' | 'wallMs'>

/** The dependencies that all classes on a server share. */
export type SharedOptions = ClassTimingOptions &
  Pick<
    ClassSessionOptions,
    'memory' | 'diskBytesMax' | 'onResultsMissing' | 'roundListener' | 'readStory' | 'challengeRunner'
  >

/** The options of a class's room. They are plain JSON, because another server may be the one to create the room. */
export type ClassRoomOptions = {
  readonly code: string
  /** The network of the request that needs the room, to which the class's memory is charged. */
  readonly network: string
  /** Whether this server must create the room. Default: the one with the fewest rooms does. */
  readonly isLocal?: boolean
} & (
  | { readonly kind: 'new'; readonly instructorSecretHash: string; readonly record: ClassRecord }
  /** `expectedEpoch` is the epoch that the class had when it was found to have no room. */
  | { readonly kind: 'stored'; readonly expectedEpoch: number }
)

/**
 * Restores the roster and phase of a class that the caller has claimed with `ownerEpoch`. The log and the round are
 * loaded only when someone joins, so a large class does not delay startup. Returns null, after closing the class, if
 * its closing or deletion had been interrupted.
 */
export async function restoreClass(
  store: Store,
  classId: string,
  ownerEpoch: number,
  options: SharedOptions,
): Promise<{ session: ClassSession; createdAtMs: number } | null> {
  let outcome = 'failed'
  try {
    const row = await store.readClass(classId)
    if (row === null) throw storeErrors.unknownClass(classId)
    // The previous owner crashed partway through closing or deleting the class, or it was closed just now.
    if (!row.open || recordOf(row)?.phase === 'closed' || row.body === null) {
      await store.closeClass(classId, ownerEpoch, (options.wallMs ?? Date.now)())
      outcome = 'closed'
      return null
    }
    // The cast is safe because this program stored the body, which carries its own version.
    const stored = upgradeResultSlides(row.body) as ClassRecord
    const record = { ...dropUnknownParameters(missions, replaceUnplayableSetup(missions, stored)) }
    record.session &&= { ...record.session, plan: embedFaults(record.session.plan) }
    // An earlier version did not store the time of the last command.
    record.commandedAtMs ??=
      record.session?.sinceMs ?? (await store.readRetention(classId))?.usedAtMs ?? row.createdAtMs
    const logAgeMs = record.phase === 'round' ? await store.logAgeMs(classId) : null
    const session = new ClassSession({
      store,
      classId,
      ownerEpoch,
      instructorSecretHash: row.instructorSecretHash,
      record,
      ...(logAgeMs !== null && { interruptedAtMs: options.clock.now() - Math.max(0, logAgeMs) }),
      ...options,
    })
    outcome = 'restored'
    logger.info({ class: classId }, 'A class was restored.')
    return { session, createdAtMs: row.createdAtMs }
  } finally {
    restoresCounter.inc({ outcome })
  }
}
