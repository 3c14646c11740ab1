import type { StoreCall, ClassRowText, PassThroughName, RecordingText, RecordText, StoredRecordText } from './calls.ts'
import type { GroupCommitter } from './group-commit.ts'
import { sqlCalls } from './sql/all-calls.ts'
import type { ClassRow, JsonValue, NewRecord, NewRecording, Store, StoredRecord } from './types.ts'
import { logger } from '../infra/logger.ts'
import { StoreError } from './types.ts'
import { sumBy } from '#shared/util/arithmetic.ts'

const parse = (text: string): JsonValue => JSON.parse(text) as JsonValue
const toRecord = (record: StoredRecordText): StoredRecord => ({ ...record, body: parse(record.body) })
const toRecording = ({ startedAtMs, header, ...recording }: RecordingText): NewRecording => ({
  ...recording,
  header: parse(header),
  ...(startedAtMs === null ? {} : { startedAtMs }),
})
const toText = (record: NewRecord): RecordText => ({ ...record, body: JSON.stringify(record.body) })

/** Parsing a body this long takes about a millisecond. A full roster makes one ten times as long. */
const CACHED_BODY_CHARS_MIN = 50_000
const CACHED_BODIES_MAX = 16

/**
 * Returns a function that converts class rows. Every request with a key reads its class, so a large body is parsed
 * again only if its text has changed. Readers therefore share the result, and must not modify it.
 */
function createRowParser(): (row: ClassRowText | null) => ClassRow | null {
  const cache = new Map<string, { text: string; body: JsonValue }>()
  return row => {
    if (row === null) return null
    const cached = cache.get(row.classId)
    const body = cached?.text === row.body ? cached.body : parse(row.body)
    cache.delete(row.classId)
    if (row.body.length >= CACHED_BODY_CHARS_MIN) cache.set(row.classId, { text: row.body, body })
    const [oldest] = cache.size > CACHED_BODIES_MAX ? cache.keys() : []
    if (oldest !== undefined) cache.delete(oldest)
    return { ...row, body, open: row.closedAtMs === null }
  }
}

/**
 * Builds a method for each call that forwards its arguments unchanged. The casts are safe because the type of
 * `sqlCalls` requires an entry for every call. The return type omits the converted calls, so `createStore` does not
 * compile unless it overrides them.
 */
function passThrough(groups: GroupCommitter): Pick<Store, PassThroughName> {
  const methods = Object.keys(sqlCalls).map(name => [
    name,
    async (...args: unknown[]) => groups.submit({ name, args } as StoreCall),
  ])
  return Object.fromEntries(methods) as Pick<Store, PassThroughName>
}

/** Minimum time between two log lines about the same failure. */
const REPEAT_INTERVAL_MS = 10_000

/**
 * Wraps a committer so that every failure of the storage is logged, whatever its caller does with it. Expected outcomes
 * such as 'stale-owner' are not failures. A line names the call, but never its arguments, which hold personal data.
 */
function withFailureLog(groups: GroupCommitter): GroupCommitter {
  // The messages of failures contain no values, so there are only a few different ones.
  const recent = new Map<string, { readonly loggedAtMs: number; repeats: number }>()

  function log(callName: string, error: StoreError): void {
    // An outage fails every kind of call for one reason, whereas a refusal is specific to its call.
    const key = error.isRefusal ? `${callName} ${error.message}` : error.message
    const last = recent.get(key)
    if (last !== undefined && performance.now() - last.loggedAtMs < REPEAT_INTERVAL_MS) {
      last.repeats++
      return
    }
    recent.set(key, { loggedAtMs: performance.now(), repeats: 0 })
    const repeats =
      last === undefined || last.repeats === 0 ? '' : ` ${last.repeats} more failed since the last report.`
    logger.error({ err: error.message }, `The store call ${callName} failed.${repeats}`)
  }

  return {
    ...groups,
    submit(call, bytes) {
      const result = groups.submit(call, bytes)
      result.catch((error: unknown) => {
        if (
          error instanceof StoreError &&
          (error.isTransient || error.isRefusal || ['in-use', 'storage-limit'].includes(error.code))
        )
          log(call.name, error)
      })
      return result
    },
  }
}

/**
 * Builds the public `Store` on top of group commit, converting JSON values to and from text. `release` is called after
 * the store has closed, to free resources such as the directory lock.
 */
export function createStore(committer: GroupCommitter, release: () => void = () => {}): Store {
  const groups = withFailureLog(committer)
  const toRow = createRowParser()
  let closing: Promise<void> | null = null
  return {
    ...passThrough(groups),
    // These need no conversion. They are overridden so that their size counts towards the limit on pending bytes.
    saveFacts: async (recordingId, facts) =>
      groups.submit({ name: 'saveFacts', args: [recordingId, facts] }, facts.byteLength),
    putWork: async (...args) => groups.submit({ name: 'putWork', args }, args[2].bytes),
    saveStories: async (...args) => groups.submit({ name: 'saveStories', args }, args[2].length),
    saveLessons: async (...args) =>
      groups.submit(
        { name: 'saveLessons', args },
        sumBy(args[1], ({ body }) => body.length),
      ),

    createClass: async (row, processId) =>
      groups.submit({ name: 'createClass', args: [{ ...row, body: JSON.stringify(row.body) }, processId ?? null] }),
    readClass: async classId => toRow(await groups.submit({ name: 'readClass', args: [classId] })),
    async updateBody(classId, ownerEpoch, body, usedAtMs, withdrawnItems = [], isLimited = false) {
      const text = JSON.stringify(body)
      await groups.submit(
        { name: 'updateBody', args: [classId, ownerEpoch, text, usedAtMs ?? null, withdrawnItems, isLimited] },
        text.length,
      )
    },
    async rewrite(classId, ownerEpoch, body, records) {
      const text = JSON.stringify(body)
      const texts = records.map(record => ({ seq: record.seq, body: JSON.stringify(record.body) }))
      await groups.submit(
        { name: 'rewrite', args: [classId, ownerEpoch, text, texts] },
        texts.reduce((sum, record) => sum + record.body.length, text.length),
      )
    },
    readBinned: async classId => toRow(await groups.submit({ name: 'readBinned', args: [classId] })),
    async append(classId, ownerEpoch, firstSeq, records) {
      const texts = records.map(toText)
      const bytes = sumBy(texts, ({ body }) => body.length)
      return groups.submit({ name: 'append', args: [classId, ownerEpoch, firstSeq, texts] }, bytes)
    },
    read: async (classId, filter = {}) =>
      (await groups.submit({ name: 'read', args: [classId, filter] })).map(toRecord),
    async createRecording({ header, startedAtMs = null, ...recording }, ownerEpoch) {
      const row = { ...recording, header: JSON.stringify(header), startedAtMs }
      await groups.submit({ name: 'createRecording', args: [row, ownerEpoch] }, row.header.length)
    },
    async readRecording(recordingId) {
      const row = await groups.submit({ name: 'readRecording', args: [recordingId] })
      return row === null ? null : toRecording(row)
    },
    listRecordings: async (classId, places) =>
      (await groups.submit({ name: 'listRecordings', args: [classId, places ?? null] })).map(toRecording),
    guardedByKey({ classId, instructorSecretHash }) {
      const guard = { classId, instructorSecretHash }
      const submit = (call: StoreCall, bytes?: number): Promise<never> => {
        const guarded: StoreCall = { ...call, guard }
        // The cast is safe because a guard does not change the result of a call.
        return groups.submit(guarded, bytes) as Promise<never>
      }
      return createStore({ ...groups, submit }, release)
    },
    close: () => (closing ??= groups.close().then(release)),
  }
}
