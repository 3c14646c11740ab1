import type { Classes } from './classes.ts'
import { journal } from '../infra/journal.ts'
import type { Lease } from './lease.ts'
import { StoreError } from '../store/types.ts'
import type { Store } from '../store/types.ts'

/**
 * Cut off from the database for so long beyond its lease, in ms, a server sends its pages away: they would else stay
 * with classes that others serve by now.
 */
const CUT_OFF_MS = 10_000
/**
 * After a lease that ran out all others may have run out too, because the database was gone: each server has so long to
 * renew its own before anybody takes its classes.
 */
const PATIENCE_MS = 5_000

/**
 * Several servers on one database: each keeps a lease on the classes that it serves, and whoever looks first brings
 * back those that no server serves. From now on this server does. `address`: where the others reach it. Resolves when
 * the classes that are free now are back; rejects when the database does not answer.
 */
export async function shareClasses(classes: Classes, store: Store, lease: Lease, address: string): Promise<void> {
  const now: { looking: Promise<void> | null; patientUntilMs: number } = { looking: null, patientUntilMs: 0 }

  /** Also those that are ours and did not come back the last time, because the database failed in the middle of it. */
  const look = async (owned: readonly string[]): Promise<void> => {
    try {
      await classes.bringBack([...owned, ...(performance.now() < now.patientUntilMs ? [] : await store.freeClasses())])
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      complain(error) // asked again in a second
    } finally {
      now.looking = null
    }
  }

  await lease.begin(address, {
    asked: () => {
      const before = classes.sessions
      if (lease.untilMs > 0 && !lease.runs) now.patientUntilMs = performance.now() + PATIENCE_MS
      return owned => {
        for (const session of before) {
          const hasEnded = session.record.phase === 'closed' || classes.find(session.id) !== session
          if (hasEnded) continue
          if (owned.get(session.id) === session.ownerEpoch) lease.note(session.id, session.ownerEpoch)
          else session.lose('Another server serves it, because this one did not renew its lease in time.')
        }
        classes.keepDormant(owned)
        now.looking ??= look([...owned.keys()])
      }
    },
    failed: error => {
      complain(error)
      if (performance.now() > lease.untilMs + CUT_OFF_MS)
        for (const session of classes.sessions)
          session.lose('This server cannot reach the database, and another one may serve it.')
    },
  })
  await now.looking
}

function complain(error: unknown): void {
  // The store's refusals are sentences; where they came from tells nobody anything.
  journal.warn(
    { err: error instanceof StoreError ? error.message : error },
    'The lease on the classes of this server was not renewed.',
  )
}
