// `netsplit classes` changes the store while a server may hold the class in memory. Each such change increments the
// class's epoch, so the store rejects the server's later writes at once. The server also has to notice the change when
// it writes nothing, in order to close the connections that an old key opened. With PostgreSQL, each renewal of the
// lease reports the epochs. With SQLite there is no lease, and this module polls for them.

import { StoreError } from '../store/types.ts'
import type { Store } from '../store/types.ts'
import type { ClassRegistry } from './class-registry.ts'

const POLL_INTERVAL_MS = 1_000

/** Starts to drop the classes whose epoch has changed in the store. Returns a function that stops it. */
export function watchOutsideChanges(classes: ClassRegistry, store: Store): () => void {
  let isPolling = false
  const poll = async (): Promise<void> => {
    if (isPolling) return
    isPolling = true
    try {
      const dropLost = classes.startEpochCheck('An operator deleted it or replaced its key or links.')
      dropLost(new Map((await store.listEpochs()).map(({ classId, ownerEpoch }) => [classId, ownerEpoch])))
    } catch (error) {
      // The classes report a failing store themselves, and the next poll tries again.
      if (!(error instanceof StoreError)) throw error
    } finally {
      isPolling = false
    }
  }
  const timer = setInterval(() => void poll(), POLL_INTERVAL_MS).unref()
  return () => clearInterval(timer)
}
