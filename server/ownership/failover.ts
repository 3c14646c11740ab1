import type { ClassRegistry } from './class-registry.ts'
import { logger } from '../infra/logger.ts'
import type { Lease } from './lease.ts'
import { StoreError } from '../store/types.ts'
import type { Store } from '../store/types.ts'

/**
 * How long after its lease expires a server that cannot reach the database disconnects its browsers. They would
 * otherwise stay attached to classes that another server may have taken over.
 */
const DISCONNECT_AFTER_MS = 10_000
/**
 * How long a server whose own lease has lapsed waits before it takes over other classes. A database outage expires all
 * leases at once, and the other servers need time to renew theirs.
 */
const TAKEOVER_DELAY_MS = 5_000

/**
 * Joins the servers that share a database. Acquires this server's lease, and after each renewal drops the classes that
 * it has lost and restores those that no server holds. `address` is where other servers reach this one. Resolves once
 * the classes that are free now are restored. Rejects if the database does not answer.
 */
export async function startFailover(
  classes: ClassRegistry,
  store: Store,
  lease: Lease,
  address: string,
): Promise<void> {
  const state: { restoring: Promise<void> | null; takeoverAllowedAtMs: number } = {
    restoring: null,
    takeoverAllowedAtMs: 0,
  }

  /** Restores free classes, and owned classes whose restore was interrupted by a database failure. */
  const restoreAvailable = async (owned: readonly string[]): Promise<void> => {
    try {
      await classes.restoreAll([
        ...owned,
        ...(performance.now() < state.takeoverAllowedAtMs ? [] : await store.freeClasses()),
      ])
    } catch (error) {
      // The store has logged its failure, and the next renewal tries again.
      if (!(error instanceof StoreError)) throw error
    } finally {
      state.restoring = null
    }
  }

  await lease.start(address, {
    renewing: () => {
      const dropLost = classes.startEpochCheck(
        'Another server took it over after its lease expired, or an operator changed it.',
      )
      if (lease.untilMs > 0 && !lease.isValid) state.takeoverAllowedAtMs = performance.now() + TAKEOVER_DELAY_MS
      return owned => {
        for (const session of dropLost(owned)) lease.logOwnership(session.id, session.ownerEpoch)
        state.restoring ??= restoreAvailable([...owned.keys()])
      }
    },
    failed: error => {
      if (!(error instanceof StoreError)) logger.error({ err: error }, 'Failed to renew the lease of this server.')
      if (performance.now() > lease.untilMs + DISCONNECT_AFTER_MS)
        for (const session of classes.sessions)
          session.stopServing('This server cannot reach the database, and another one may take it over.')
    },
  })
  await state.restoring
}
