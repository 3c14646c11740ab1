import type { ShareLink, Store } from '#server/store/types.ts'
import { memoryStore } from './memory.ts'

/** Returns a store that lets a stale owner write, by replacing the given epoch with the current one. */
export function storeWithoutEpochs(): Store {
  const store = memoryStore()
  const epochs = new Map<string, number>()
  const epochOf = (classId: string) => epochs.get(classId) ?? 1
  function remember(classId: string, acquired: { ownerEpoch: number }): { ownerEpoch: number } {
    epochs.set(classId, acquired.ownerEpoch)
    return acquired
  }
  return {
    ...store,
    acquire: async classId => remember(classId, await store.acquire(classId)),
    claim: async (classId, ...rest) => remember(classId, await store.claim(classId, ...rest)),
    updateBody: (classId, _stale, ...rest) => store.updateBody(classId, epochOf(classId), ...rest),
    rewrite: (classId, _stale, body, records) => store.rewrite(classId, epochOf(classId), body, records),
    closeClass: (classId, _stale, atMs) => store.closeClass(classId, epochOf(classId), atMs),
    trimClass: (classId, _stale) => store.trimClass(classId, epochOf(classId)),
    deleteClass: (classId, _stale) => store.deleteClass(classId, epochOf(classId)),
    append: (classId, _stale, firstSeq, records) => store.append(classId, epochOf(classId), firstSeq, records),
    createRecording: recording => store.createRecording(recording, epochOf(recording.classId)),
  }
}

/** Returns a store whose claims and releases succeed whatever epoch they expect. */
export function storeWithoutCompareAndSet(): Store {
  const store = memoryStore()
  const epochOf = async (classId: string) => (await store.findOwner(classId))?.ownerEpoch ?? 1
  let claims: Promise<unknown> = Promise.resolve()
  return {
    ...store,
    claim(classId, _stale, processId) {
      const claimed = claims.then(async () => store.claim(classId, await epochOf(classId), processId))
      claims = claimed.catch(() => {})
      return claimed
    },
    release: async classId => store.release(classId, await epochOf(classId)),
  }
}

/** Returns a store that does not detect duplicate inputs. */
export function storeWithoutDeduplication(): Store {
  const store = memoryStore()
  return {
    ...store,
    append: (classId, ownerEpoch, firstSeq, records) =>
      store.append(
        classId,
        ownerEpoch,
        firstSeq,
        records.map(record => ({ ...record, clientSeq: null })),
      ),
  }
}

/** Returns a store that counts every write as a use, and ignores chosen retention dates. */
export function storeThatCountsWrites(): Store {
  const store = memoryStore()
  return {
    ...store,
    updateBody: (classId, ownerEpoch, body, usedAtMs = 9_000, items) =>
      store.updateBody(classId, ownerEpoch, body, usedAtMs, items),
    setRetention: async classId => store.setRetention(classId, null),
  }
}

/** Returns a store that deletes expired classes immediately and has no clock history. */
export function storeWithoutBin(): Store {
  const store = memoryStore()
  return {
    ...store,
    async binUnused(unused) {
      const classId = await store.binUnused(unused)
      if (classId !== null) await store.deleteClass(classId, (await store.acquire(classId)).ownerEpoch)
      return classId
    },
    readDates: async () => null,
    repairDates: async () => [],
  }
}

/** Returns a store in which share links outlive their class and can be removed through any recording. */
export function storeWithOrphanedShares(): Store {
  const store = memoryStore()
  const shares = new Map<string, ShareLink>()
  return {
    ...store,
    async createShare(share, limit) {
      const isCreated = await store.createShare(share, limit)
      if (isCreated) shares.set(share.shareId, share)
      return isCreated
    },
    readShare: async shareId => shares.get(shareId) ?? null,
    listShares: async recordingId =>
      [...shares.values()].filter(share => share.recordingId === recordingId).sort((a, b) => a.untilMs - b.untilMs),
    removeShare: async (_recordingId, shareId) => {
      shares.delete(shareId)
    },
  }
}
