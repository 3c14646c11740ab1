import type { ClassRowText, RecordingText, RecordText, ShareRow, StoredText } from './calls.ts'
import type { Counts, Groups } from './groups.ts'
import type { ClassRow, JsonValue, NewRecord, NewRecording, Share, Store, StoredRecord } from './types.ts'

const parse = (text: string): JsonValue => JSON.parse(text) as JsonValue
const toRow = (row: ClassRowText): ClassRow => ({ ...row, body: parse(row.body), open: row.closedAtMs === null })
const toRecord = (record: StoredText): StoredRecord => ({ ...record, body: parse(record.body) })
const toRecording = (recording: RecordingText): NewRecording => ({ ...recording, header: parse(recording.header) })
const toShare = (row: ShareRow): Share => ({ ...row, names: row.names === 1 })
const toText = ({ round, cluster, author, clientSeq, body }: NewRecord): RecordText => ({
  round,
  cluster,
  author,
  clientSeq,
  body: JSON.stringify(body),
})

/**
 * The store that callers see, over groups of calls in which JSON travels as text. `release` gives back what the store
 * held, once it is closed.
 */
export function storeOver(groups: Groups, release: () => void = () => {}): Store & { counts(): Counts } {
  let closing: Promise<void> | null = null
  return {
    createClass: async ({ classId, createdAtMs, hostSecretHash, body }, serverId) =>
      groups.ask<'createClass'>({
        name: 'createClass',
        args: [{ classId, createdAtMs, hostSecretHash, body: JSON.stringify(body) }, serverId ?? null],
      }),
    claim: async (classId, serverId) => groups.ask<'claim'>({ name: 'claim', args: [classId, serverId ?? null] }),
    renewLease: async (server, forMs) => groups.ask<'renewLease'>({ name: 'renewLease', args: [server, forMs] }),
    endLease: async serverId => groups.ask<'endLease'>({ name: 'endLease', args: [serverId] }),
    freeClasses: async () => groups.ask<'freeClasses'>({ name: 'freeClasses', args: [] }),
    homeOf: async classId => groups.ask<'homeOf'>({ name: 'homeOf', args: [classId] }),
    openClasses: async () => (await groups.ask<'openClasses'>({ name: 'openClasses', args: [] })).map(toRow),
    async readClass(classId) {
      const row = await groups.ask<'readClass'>({ name: 'readClass', args: [classId] })
      return row === null ? null : toRow(row)
    },
    async updateBody(classId, ownerEpoch, body, usedAtMs) {
      const text = JSON.stringify(body)
      await groups.ask<'updateBody'>(
        { name: 'updateBody', args: [classId, ownerEpoch, text, usedAtMs ?? null] },
        text.length,
      )
    },
    async rewrite(classId, ownerEpoch, body, records) {
      const text = JSON.stringify(body),
        texts = records.map(one => ({ seq: one.seq, body: JSON.stringify(one.body) }))
      await groups.ask<'rewrite'>(
        { name: 'rewrite', args: [classId, ownerEpoch, text, texts] },
        texts.reduce((sum, one) => sum + one.body.length, text.length),
      )
    },
    readKeeping: async classId => groups.ask<'readKeeping'>({ name: 'readKeeping', args: [classId] }),
    keepClass: async (classId, untilMs) => groups.ask<'keepClass'>({ name: 'keepClass', args: [classId, untilMs] }),
    binUnused: async unused => groups.ask<'binUnused'>({ name: 'binUnused', args: [unused] }),
    async readBinned(classId) {
      const row = await groups.ask<'readBinned'>({ name: 'readBinned', args: [classId] })
      return row === null ? null : toRow(row)
    },
    unbin: async (classId, nowMs) => groups.ask<'unbin'>({ name: 'unbin', args: [classId, nowMs] }),
    takeBinned: async binned => groups.ask<'takeBinned'>({ name: 'takeBinned', args: [binned] }),
    readDates: async () => groups.ask<'readDates'>({ name: 'readDates', args: [] }),
    noteDates: async dates => groups.ask<'noteDates'>({ name: 'noteDates', args: [dates] }),
    mendDates: async nowMs => groups.ask<'mendDates'>({ name: 'mendDates', args: [nowMs] }),
    trimClass: async (classId, ownerEpoch) =>
      groups.ask<'trimClass'>({ name: 'trimClass', args: [classId, ownerEpoch] }),
    closeClass: async (classId, ownerEpoch, atMs) =>
      groups.ask<'closeClass'>({ name: 'closeClass', args: [classId, ownerEpoch, atMs] }),
    deleteClass: async (classId, ownerEpoch) =>
      groups.ask<'deleteClass'>({ name: 'deleteClass', args: [classId, ownerEpoch] }),
    async append(classId, ownerEpoch, firstSeq, records) {
      const texts = records.map(toText)
      const bytes = texts.reduce((sum, { body }) => sum + body.length, 0)
      return groups.ask<'append'>({ name: 'append', args: [classId, ownerEpoch, firstSeq, texts] }, bytes)
    },
    read: async (classId, filter = {}) =>
      (await groups.ask<'read'>({ name: 'read', args: [classId, filter] })).map(toRecord),
    lastSeq: async (classId, ownerEpoch) =>
      groups.ask<'lastSeq'>({ name: 'lastSeq', args: [classId, ownerEpoch ?? null] }),
    async createRecording({ recordingId, classId, round, cluster, header }, ownerEpoch) {
      const text = JSON.stringify(header)
      await groups.ask<'createRecording'>(
        { name: 'createRecording', args: [{ recordingId, classId, round, cluster, header: text }, ownerEpoch] },
        text.length,
      )
    },
    async readRecording(recordingId) {
      const row = await groups.ask<'readRecording'>({ name: 'readRecording', args: [recordingId] })
      return row === null ? null : toRecording(row)
    },
    readRecorded: async (...args) => groups.ask<'readRecorded'>({ name: 'readRecorded', args }),
    readFacts: async recordingId => groups.ask<'readFacts'>({ name: 'readFacts', args: [recordingId] }),
    listRecordings: async classId =>
      (await groups.ask<'listRecordings'>({ name: 'listRecordings', args: [classId] })).map(toRecording),
    saveFacts: async (recordingId, facts) =>
      groups.ask<'saveFacts'>({ name: 'saveFacts', args: [recordingId, facts] }, facts.byteLength),
    createShare: async share =>
      groups.ask<'createShare'>({ name: 'createShare', args: [{ ...share, names: share.names ? 1 : 0 }] }),
    async readShare(shareId) {
      const row = await groups.ask<'readShare'>({ name: 'readShare', args: [shareId] })
      return row === null ? null : toShare(row)
    },
    listShares: async recordingId =>
      (await groups.ask<'listShares'>({ name: 'listShares', args: [recordingId] })).map(toShare),
    removeShare: async (recordingId, shareId) =>
      groups.ask<'removeShare'>({ name: 'removeShare', args: [recordingId, shareId] }),
    removeSharesBefore: async atMs => groups.ask<'removeSharesBefore'>({ name: 'removeSharesBefore', args: [atMs] }),
    putWork: async (...args) => groups.ask<'putWork'>({ name: 'putWork', args }, args[2].bytes),
    readWork: async (...args) => groups.ask<'readWork'>({ name: 'readWork', args }),
    listWork: async (...args) => groups.ask<'listWork'>({ name: 'listWork', args }),
    sizeOfWork: async (...args) => groups.ask<'sizeOfWork'>({ name: 'sizeOfWork', args }),
    trimWork: async (...args) => groups.ask<'trimWork'>({ name: 'trimWork', args }),
    counts: () => groups.counts(),
    close: () => (closing ??= groups.close().then(release)),
  }
}
