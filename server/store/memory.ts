import { copyOf, keepingOver } from './memory-keeping.ts'
import type { HeldClass } from './memory-keeping.ts'
import { refusals, repeatedInput } from './refusals.ts'
import type { JsonValue, NewRecord, NewRecording, RecordFilter, Share, Store } from './types.ts'
import { workOver } from './work/memory.ts'

interface HeldRecording {
  readonly recording: NewRecording
  facts: Uint8Array | null
}

/** What JSON keeps of a value: the same loss (undefined fields) as on disk, and nothing shared with the caller. */
const throughJson = (value: JsonValue): JsonValue => JSON.parse(JSON.stringify(value)) as JsonValue

/** A store that forgets everything with the process: for tests of what stands on a store. */
export function memoryStore(): Store {
  const classes = new Map<string, HeldClass>()
  const recordings = new Map<string, HeldRecording>()
  const shares = new Map<string, Share>()
  /** Leases by server. */
  const leases = new Map<string, { address: string; untilMs: number }>()
  let closed = false

  function heldClass(classId: string): HeldClass {
    const held = classes.get(classId)
    if (held === undefined) throw refusals.unknownClass(classId)
    return held
  }

  function ownedClass(classId: string, ownerEpoch: number): HeldClass {
    const held = heldClass(classId)
    if (held.ownerEpoch !== ownerEpoch) throw refusals.staleOwner(classId, ownerEpoch, held.ownerEpoch)
    return held
  }

  /** Where a class is served; null: no lease on it runs. */
  const addressOf = ({ serverId }: HeldClass): string | null => {
    const lease = serverId === null ? undefined : leases.get(serverId)
    return lease !== undefined && lease.untilMs > Date.now() ? lease.address : null
  }

  const inputKey = (record: NewRecord): string | null =>
    record.author === null || record.clientSeq === null ? null : JSON.stringify([record.author, record.clientSeq])

  const open = (): HeldClass[] =>
    [...classes.values()]
      .filter(({ row }) => row.open)
      .sort(({ row: a }, { row: b }) => a.createdAtMs - b.createdAtMs || (a.classId < b.classId ? -1 : 1))

  const inOrder = (a: NewRecording, b: NewRecording): number => a.round - b.round || a.cluster - b.cluster

  function isRecorded(recording: NewRecording): boolean {
    return [...recordings.values()].some(
      ({ recording: other }) =>
        other.recordingId === recording.recordingId ||
        (other.classId === recording.classId && other.round === recording.round && other.cluster === recording.cluster),
    )
  }

  function forgetRecordings(classId: string): void {
    for (const [id, { recording }] of recordings) if (recording.classId === classId) recordings.delete(id)
    for (const [id, { recordingId }] of shares) if (!recordings.has(recordingId)) shares.delete(id)
  }

  /** Every call goes through here: a store never throws at once, and a closed one refuses all. */
  async function answer<T>(work: () => T): Promise<T> {
    if (closed) throw refusals.storeClosed()
    return work()
  }

  return {
    createClass: (row, serverId) =>
      answer(() => {
        if (classes.has(row.classId)) throw refusals.classTaken(row.classId)
        const { classId, createdAtMs, hostSecretHash, body } = row
        const stored = { classId, createdAtMs, hostSecretHash, body: throughJson(body), open: true, closedAtMs: null }
        classes.set(classId, {
          row: stored,
          ownerEpoch: 1,
          serverId: serverId ?? null,
          keeping: { usedAtMs: null, keepUntilMs: null, binnedAtMs: null },
          records: [],
          inputs: new Set(),
          work: [],
        })
        return { ownerEpoch: 1 }
      }),
    claim: (classId, serverId) =>
      answer(() => {
        const held = heldClass(classId)
        if (serverId !== undefined && held.row.open && held.serverId !== serverId && addressOf(held) !== null)
          throw refusals.leased(classId)
        held.serverId = serverId ?? null
        return { ownerEpoch: ++held.ownerEpoch }
      }),
    renewLease: ({ serverId, address }, forMs) =>
      answer(() => {
        leases.set(serverId, { address, untilMs: Date.now() + forMs })
        return [...classes]
          .filter(([, held]) => held.row.open && held.serverId === serverId)
          .map(([classId, { ownerEpoch }]) => ({ classId, ownerEpoch }))
          .sort((a, b) => (a.classId < b.classId ? -1 : 1))
      }),
    endLease: serverId =>
      answer(() => {
        leases.delete(serverId)
      }),
    freeClasses: () =>
      answer(() =>
        open()
          .filter(held => addressOf(held) === null)
          .map(({ row }) => row.classId),
      ),
    homeOf: classId =>
      answer(() => {
        const held = classes.get(classId)
        return held?.row.open === true ? { address: addressOf(held) } : null
      }),
    openClasses: () => answer(() => open().map(({ row }) => copyOf(row))),
    readClass: classId =>
      answer(() => {
        const held = classes.get(classId)
        return held === undefined || held.keeping.binnedAtMs !== null ? null : copyOf(held.row)
      }),
    updateBody: (classId, ownerEpoch, body, usedAtMs) =>
      answer(() => {
        const held = ownedClass(classId, ownerEpoch)
        held.row = { ...held.row, body: throughJson(body) }
        if (usedAtMs !== undefined) held.keeping = { ...held.keeping, usedAtMs }
      }),
    rewrite: (classId, ownerEpoch, body, records) =>
      answer(() => {
        const held = ownedClass(classId, ownerEpoch)
        held.row = { ...held.row, body: throughJson(body) }
        if (body === null) held.work = []
        for (const one of records) {
          const record = held.records[one.seq - 1]
          if (record !== undefined) held.records[one.seq - 1] = { ...record, body: throughJson(one.body) }
        }
      }),
    ...keepingOver({ classes, answer, heldClass }),
    ...workOver({ classes, answer, heldClass, ownedClass }),
    trimClass: (classId, ownerEpoch) =>
      answer(() => {
        const held = ownedClass(classId, ownerEpoch)
        held.records.length = 0
        held.work = []
        forgetRecordings(classId)
        return false
      }),
    closeClass: (classId, ownerEpoch, atMs) =>
      answer(() => {
        const held = ownedClass(classId, ownerEpoch)
        if (held.row.open) held.row = { ...held.row, open: false, closedAtMs: atMs }
      }),
    deleteClass: (classId, ownerEpoch) =>
      answer(() => {
        ownedClass(classId, ownerEpoch)
        classes.delete(classId)
        forgetRecordings(classId)
      }),
    append: (classId, ownerEpoch, firstSeq, records) =>
      answer(() => {
        const held = ownedClass(classId, ownerEpoch)
        if (!held.row.open) throw refusals.classClosed(classId)
        const nextSeq = held.records.length + 1
        if (firstSeq !== nextSeq) throw refusals.sequenceGap(classId, firstSeq, nextSeq)
        const repeated = repeatedInput(records) ?? records.find(record => held.inputs.has(inputKey(record) ?? ''))
        if (repeated !== undefined && repeated !== null)
          throw refusals.duplicateInput(classId, repeated.author ?? '', repeated.clientSeq ?? 0)
        const stored = records.map(({ round, cluster, author, clientSeq, body }, index) => ({
          seq: firstSeq + index,
          round,
          cluster,
          author,
          clientSeq,
          body: throughJson(body),
        }))
        for (const record of stored) {
          held.records.push(record)
          const key = inputKey(record)
          if (key !== null) held.inputs.add(key)
        }
        return { lastSeq: held.records.length }
      }),
    read: (classId, filter: RecordFilter = {}) =>
      answer(() =>
        (classes.get(classId)?.records ?? [])
          .filter(
            record =>
              (filter.round === undefined || record.round === filter.round) &&
              (filter.cluster === undefined || record.cluster === filter.cluster) &&
              (filter.fromSeq === undefined || record.seq >= filter.fromSeq),
          )
          .slice(0, filter.limit)
          .map(copyOf),
      ),
    lastSeq: (classId, ownerEpoch) =>
      answer(() => (ownerEpoch === undefined ? heldClass(classId) : ownedClass(classId, ownerEpoch)).records.length),
    createRecording: ({ recordingId, classId, round, cluster, header }, ownerEpoch) =>
      answer(() => {
        const held = ownedClass(classId, ownerEpoch)
        if (!held.row.open) throw refusals.classClosed(classId)
        const recording = { recordingId, classId, round, cluster, header: throughJson(header) }
        if (isRecorded(recording)) throw refusals.recordingTaken(recordingId)
        recordings.set(recordingId, { recording, facts: null })
      }),
    readRecording: recordingId =>
      answer(() => {
        const recording = recordings.get(recordingId)?.recording
        return recording === undefined || heldClass(recording.classId).keeping.binnedAtMs !== null
          ? null
          : copyOf(recording)
      }),
    readRecorded: (recordingId, fromSeq, limit) =>
      answer(() => {
        const held = recordings.get(recordingId)
        if (held === undefined) throw refusals.unknownRecording(recordingId)
        const { classId, round, cluster } = held.recording
        return heldClass(classId)
          .records.filter(one => one.seq >= fromSeq && one.round === round && (one.cluster ?? cluster) === cluster)
          .slice(0, limit)
          .map(({ seq, body }) => ({ seq, body: JSON.stringify(body) }))
      }),
    readFacts: recordingId => answer(() => copyOf(recordings.get(recordingId)?.facts ?? null)),
    listRecordings: classId =>
      answer(() =>
        [...recordings.values()]
          .map(({ recording }) => recording)
          .filter(recording => recording.classId === classId)
          .sort(inOrder)
          .map(copyOf),
      ),
    saveFacts: (recordingId, facts) =>
      answer(() => {
        const held = recordings.get(recordingId)
        if (held === undefined) throw refusals.unknownRecording(recordingId)
        held.facts = Uint8Array.from(facts)
      }),
    createShare: ({ shareId, recordingId, names, untilMs }) =>
      answer(() => {
        if (!recordings.has(recordingId)) throw refusals.unknownRecording(recordingId)
        if (shares.has(shareId)) throw refusals.shareTaken()
        shares.set(shareId, { shareId, recordingId, names, untilMs })
      }),
    readShare: shareId => answer(() => copyOf(shares.get(shareId) ?? null)),
    listShares: recordingId =>
      answer(() =>
        [...shares.values()]
          .filter(one => one.recordingId === recordingId)
          .sort((a, b) => a.untilMs - b.untilMs || (a.shareId < b.shareId ? -1 : 1))
          .map(copyOf),
      ),
    removeShare: (recordingId, shareId) =>
      answer(() => {
        if (shares.get(shareId)?.recordingId === recordingId) shares.delete(shareId)
      }),
    removeSharesBefore: atMs =>
      answer(() => {
        for (const [id, { untilMs }] of shares) if (untilMs < atMs) shares.delete(id)
      }),
    close: async () => {
      closed = true
    },
  }
}
