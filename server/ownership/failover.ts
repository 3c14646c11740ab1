import type { Classes } from './classes.ts'
import { logger } from '../infra/journal.ts'
import type { Lease } from './lease.ts'
import { StoreError } from '../store/types.ts'
import type { Store } from '../store/types.ts'

/**
 * How long after its lease expires a server that cannot reach the database disconnects its browsers. They would
 * otherwise stay attached to classes that another server may have taken over.
 */
const CUT_OFF_MS = 10_000
/**
 * How long a server whose own lease has lapsed waits before it takes over other classes. A database outage expires all
 * leases at once, and the other servers need time to renew theirs.
 */
const PATIENCE_MS = 5_000

/**
 * Joins the servers that share a database. Acquires this server's lease, and after each renewal drops the classes that
 * it has lost and restores those that no server holds. `address` is where other servers reach this one. Resolves once
 * the classes that are free now are restored. Rejects if the database does not answer.
 */
export async function shareClasses(classes: Classes, store: Store, lease: Lease, address: string): Promise<void> {
  const now: { looking: Promise<void> | null; patientUntilMs: number } = { looking: null, patientUntilMs: 0 }

  /** Restores free classes, and owned classes whose restore was interrupted by a database failure. */
  const look = async (owned: readonly string[]): Promise<void> => {
    try {
      await classes.bringBack([...owned, ...(performance.now() < now.patientUntilMs ? [] : await store.freeClasses())])
    } catch (error) {
      if (!(error instanceof StoreError)) throw error
      complain(error) // retried after the next renewal
    } finally {
      now.looking = null
    }
  }

  await lease.begin(address, {
    renewing: () => {
      const before = classes.sessions
      if (lease.untilMs > 0 && !lease.runs) now.patientUntilMs = performance.now() + PATIENCE_MS
      return owned => {
        for (const session of before) {
          const hasEnded = session.record.phase === 'closed' || classes.find(session.id) !== session
          if (hasEnded) continue
          if (owned.get(session.id) === session.ownerEpoch) lease.note(session.id, session.ownerEpoch)
          else session.lose('Another server serves it, because this one did not renew its lease in time.')
        }
        classes.pruneDormant(owned)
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
  // The message of a `StoreError` is enough; its stack trace adds nothing.
  logger.warn(
    { err: error instanceof StoreError ? error.message : error },
    'The lease on the classes of this server was not renewed.',
  )
}
