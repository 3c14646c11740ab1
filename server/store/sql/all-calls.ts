import type { StoreCall, StoreCallName, ClassRowText, RecordingText, StoredRecordText } from '../calls.ts'
import { RECORDINGS_PER_DELETE, RECORDS_PER_DELETE, ROW_BYTES } from '../limits.ts'
import { storeErrors } from '../errors.ts'
import type { ClassOwner, RawRecord, ShareLink, LessonStore, ResultRow, ResultStore, StoryStore } from '../types.ts'
import { requireKey, requireOpenClass, requireOwner } from './fence.ts'
import { operatorCalls } from './operator.ts'
import { SELECT_CLASS, retentionCalls } from './retention.ts'
import { queryAll, executeWrite, queryOne, withStorableText } from './sql-program.ts'
import type { SqlCallsOf, SqlProgram } from './sql-program.ts'
import { ADD_USAGE, usageCalls, withUsageCount } from './usage.ts'
import { deleteSomeStudentsWork, workCalls } from './work.ts'

/** The store calls for the stories of finished rounds. */
const storyCalls: SqlCallsOf<keyof StoryStore> = {
  *saveStories({ classId, round }, batch, body) {
    if ((yield* queryOne('SELECT 1 FROM classes WHERE class_id = ?', classId)) === null)
      throw storeErrors.unknownClass(classId)
    const sql = 'INSERT INTO stories (class_id, round, batch, body) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING'
    yield* queryAll(sql, classId, round, batch, body)
    return (yield* storyCalls.readStories({ classId, round }, batch)) ?? body
  },
  *readStories({ classId, round }, batch) {
    const sql = 'SELECT body FROM stories WHERE class_id = ? AND round = ? AND batch = ?'
    return (yield* queryOne<{ body: string }>(sql, classId, round, batch))?.body ?? null
  },
}

/** The store calls for the results of finished rounds. */
const resultCalls: SqlCallsOf<keyof ResultStore> = {
  *saveResult({ recordingId, body }, isScored) {
    if ((yield* queryOne('SELECT 1 FROM recordings WHERE recording_id = ?', recordingId)) === null)
      throw storeErrors.unknownRecording(recordingId)
    yield* queryAll(
      `INSERT INTO results (recording_id, is_scored, body) VALUES (?, ?, ?)
      ON CONFLICT (recording_id) DO UPDATE SET is_scored = excluded.is_scored, body = excluded.body
      WHERE results.is_scored < excluded.is_scored`,
      recordingId,
      Number(isScored),
      body,
    )
  },
  replaceUnscoredResult: ({ recordingId, body }) =>
    executeWrite(
      'UPDATE results SET is_scored = 1, body = ? WHERE recording_id = ? AND is_scored = 0 RETURNING 1',
      body,
      recordingId,
    ),
  listResults: classId =>
    queryAll<ResultRow>(
      `SELECT recording_id AS "recordingId", body FROM results JOIN recordings USING (recording_id)
      WHERE class_id = ? ORDER BY round, cluster`,
      classId,
    ),
  *listClassesLackingResults() {
    const rows = yield* queryAll<{ classId: string }>(
      `SELECT DISTINCT class_id AS "classId" FROM recordings
      WHERE NOT EXISTS (SELECT 1 FROM results WHERE results.recording_id = recordings.recording_id) ORDER BY class_id`,
    )
    return rows.map(({ classId }) => classId)
  },
}

/** The store calls for the lessons that instructors save. */
const lessonCalls: SqlCallsOf<keyof LessonStore> = {
  *saveLesson(classId, { title, body }, countMax) {
    const sql = `SELECT 1 FROM classes WHERE class_id = ? AND binned_at_ms IS NULL AND body <> 'null'`
    if ((yield* queryOne(sql, classId)) === null) throw storeErrors.unknownClass(classId)
    const others = yield* queryAll<{ ordinal: number }>(
      'SELECT ordinal FROM lessons WHERE class_id = ? AND title <> ? ORDER BY ordinal DESC',
      classId,
      title,
    )
    if (others.length >= countMax) return false
    yield* queryAll(
      `INSERT INTO lessons (class_id, title, ordinal, body) VALUES (?, ?, ?, ?)
      ON CONFLICT (class_id, title) DO UPDATE SET ordinal = excluded.ordinal, body = excluded.body`,
      classId,
      title,
      (others[0]?.ordinal ?? 0) + 1,
      body,
    )
    return true
  },
  *listLessons(classId) {
    const sql = 'SELECT body FROM lessons WHERE class_id = ? ORDER BY ordinal DESC'
    return (yield* queryAll<{ body: string }>(sql, classId)).map(({ body }) => body)
  },
  *removeLesson(classId, title) {
    yield* queryAll('DELETE FROM lessons WHERE class_id = ? AND title = ?', classId, title)
  },
}

const SELECT_OWNER =
  'SELECT class_id AS "classId", owner_epoch AS "ownerEpoch", server_id AS "processId" FROM classes WHERE closed_at_ms IS NULL'
const SELECT_RECORD = 'SELECT seq, round, cluster, author, client_seq AS "clientSeq", body FROM records'
const SELECT_RECORDING =
  'SELECT recording_id AS "recordingId", class_id AS "classId", round, cluster, header, started_at_ms AS "startedAtMs" FROM recordings'
const SELECT_SHARE =
  'SELECT share_id AS "shareId", recording_id AS "recordingId", names, until_ms AS "untilMs" FROM shares'

/** A share link as a table row. SQLite has no boolean type, so `names` is 0 or 1. */
type ShareRow = Omit<ShareLink, 'names'> & { readonly names: 0 | 1 }
const toShare = (row: ShareRow): ShareLink => ({ ...row, names: row.names === 1 })

function* incrementEpoch(classId: string, processId: string | null): SqlProgram<{ ownerEpoch: number }> {
  const row = yield* queryOne<{ ownerEpoch: number }>(
    'UPDATE classes SET owner_epoch = owner_epoch + 1, server_id = ? WHERE class_id = ? RETURNING owner_epoch AS "ownerEpoch"',
    processId,
    classId,
  )
  if (row === null) throw storeErrors.unknownClass(classId)
  return { ownerEpoch: row.ownerEpoch }
}

/**
 * The SQL implementation of every store call. Each must run inside a transaction, because it may already have written
 * when it throws a `StoreError`.
 */
export const sqlCalls: SqlCallsOf<StoreCallName> = {
  *createClass(row, processId) {
    const created = yield* executeWrite(
      `INSERT INTO classes (class_id, created_at_ms, host_secret_hash, body, owner_epoch, server_id)
      VALUES (?, ?, ?, ?, 1, ?) ON CONFLICT DO NOTHING RETURNING 1`,
      row.classId,
      row.createdAtMs,
      row.instructorSecretHash,
      row.body,
      processId,
    )
    if (!created) throw storeErrors.classTaken(row.classId)
    return { ownerEpoch: 1 }
  },
  *claim(classId, expectedEpoch, processId) {
    yield* requireOwner(classId, expectedEpoch)
    return yield* incrementEpoch(classId, processId)
  },
  *release(classId, ownerEpoch) {
    yield* queryAll('UPDATE classes SET server_id = NULL WHERE class_id = ? AND owner_epoch = ?', classId, ownerEpoch)
  },
  acquire: classId => incrementEpoch(classId, null),
  findOwner: classId => queryOne<ClassOwner>(`${SELECT_OWNER} AND class_id = ?`, classId),
  listOwned: processId => queryAll<ClassOwner>(`${SELECT_OWNER} AND server_id = ? ORDER BY class_id`, processId),
  *ping() {
    yield* queryAll('SELECT 1 FROM classes LIMIT 1')
  },
  openClasses: () => queryAll<ClassOwner>(`${SELECT_OWNER} ORDER BY created_at_ms, class_id`),
  readClass: classId => queryOne<ClassRowText>(`${SELECT_CLASS} WHERE class_id = ? AND binned_at_ms IS NULL`, classId),
  *updateBody(classId, ownerEpoch, body, usedAtMs, withdrawnItems) {
    yield* requireOwner(classId, ownerEpoch)
    for (const item of withdrawnItems) {
      const sql = 'SELECT 1 FROM work WHERE class_id = ? AND item = ? AND handed_in > 0 LIMIT 1'
      if ((yield* queryOne(sql, classId, item)) !== null) throw storeErrors.hasSubmissions()
    }
    yield* queryAll(
      'UPDATE classes SET body = ?, used_at_ms = COALESCE(?, used_at_ms) WHERE class_id = ?',
      body,
      usedAtMs,
      classId,
    )
  },
  *rewrite(classId, ownerEpoch, body, records) {
    yield* requireOwner(classId, ownerEpoch)
    yield* queryAll('UPDATE classes SET body = ? WHERE class_id = ?', body, classId)
    if (body === 'null') {
      yield* queryAll('DELETE FROM work WHERE class_id = ?', classId)
      yield* queryAll('DELETE FROM lessons WHERE class_id = ?', classId)
    }
    yield {
      text: 'UPDATE records SET body = ? WHERE class_id = ? AND seq = ?',
      runs: records.map(record => [record.body, classId, record.seq]),
    }
  },
  ...lessonCalls,
  ...operatorCalls,
  ...resultCalls,
  ...retentionCalls,
  ...storyCalls,
  ...usageCalls,
  ...workCalls,
  *trimClass(classId, ownerEpoch) {
    yield* requireOwner(classId, ownerEpoch)
    if (yield* deleteSomeStudentsWork(classId, [])) return true
    const trimmed = yield* executeWrite(
      `DELETE FROM recordings WHERE recording_id IN (SELECT recording_id FROM recordings WHERE class_id = ? LIMIT ${RECORDINGS_PER_DELETE})
      RETURNING 1`,
      classId,
    )
    if (trimmed) return true
    const first =
      (yield* queryOne<{ seq: number | null }>('SELECT min(seq) AS seq FROM records WHERE class_id = ?', classId))
        ?.seq ?? null
    if (first === null) return false
    yield* queryAll('DELETE FROM records WHERE class_id = ? AND seq < ?', classId, first + RECORDS_PER_DELETE)
    return true
  },
  *closeClass(classId, ownerEpoch, atMs) {
    yield* requireOwner(classId, ownerEpoch)
    yield* queryAll('UPDATE classes SET closed_at_ms = ? WHERE class_id = ? AND closed_at_ms IS NULL', atMs, classId)
  },
  *deleteClass(classId, ownerEpoch) {
    yield* requireOwner(classId, ownerEpoch)
    yield* queryAll('DELETE FROM classes WHERE class_id = ?', classId)
  },
  *append(classId, ownerEpoch, firstSeq, records) {
    yield* requireOpenClass(classId, ownerEpoch)
    // One statement counts the records and finds the end of the log, which saves every input a round trip.
    const last = yield* queryOne<{ seq: number | null }>(
      `${ADD_USAGE} RETURNING (SELECT max(seq) FROM records WHERE class_id = ?) AS seq`,
      classId,
      records.reduce((sum, { body }) => sum + ROW_BYTES + Buffer.byteLength(body), 0),
      classId,
    )
    const nextSeq = (last?.seq ?? 0) + 1
    if (firstSeq !== nextSeq) throw storeErrors.sequenceGap(classId, firstSeq, nextSeq)
    const stored = yield {
      text: `INSERT INTO records (class_id, seq, round, cluster, author, client_seq, body, stored_at_ms)
        VALUES (?, ?, ?, ?, ?, ?, ?, now_ms())
        ON CONFLICT (class_id, author, client_seq) WHERE author IS NOT NULL AND client_seq IS NOT NULL DO NOTHING RETURNING 1`,
      runs: records.map(({ round, cluster, author, clientSeq, body }, index) => [
        classId,
        firstSeq + index,
        round,
        cluster,
        author,
        clientSeq,
        body,
      ]),
    }
    const duplicate = records.find((_, index) => stored[index]?.length === 0)
    if (duplicate !== undefined)
      throw storeErrors.duplicateInput(classId, duplicate.author ?? '', duplicate.clientSeq ?? 0)
    return { lastSeq: firstSeq + records.length - 1 }
  },
  read(classId, { round, fromSeq = 0, limit = Number.MAX_SAFE_INTEGER }) {
    const condition = round === undefined ? '' : ' AND round = ?'
    const sql = `${SELECT_RECORD} WHERE class_id = ? AND seq >= ?${condition} ORDER BY seq LIMIT ?`
    return queryAll<StoredRecordText>(sql, classId, fromSeq, ...(round === undefined ? [] : [round]), limit)
  },
  *lastSeq(classId, ownerEpoch) {
    if (ownerEpoch !== undefined) yield* requireOwner(classId, ownerEpoch)
    if ((yield* queryOne('SELECT 1 FROM classes WHERE class_id = ?', classId)) === null)
      throw storeErrors.unknownClass(classId)
    const sql = 'SELECT max(seq) AS seq FROM records WHERE class_id = ?'
    return (yield* queryOne<{ seq: number | null }>(sql, classId))?.seq ?? 0
  },
  *logAgeMs(classId) {
    const sql = 'SELECT now_ms() - stored_at_ms AS "ageMs" FROM records WHERE class_id = ? ORDER BY seq DESC LIMIT 1'
    return (yield* queryOne<{ ageMs: number | null }>(sql, classId))?.ageMs ?? null
  },
  *createRecording({ recordingId, classId, round, cluster, header, startedAtMs }, ownerEpoch) {
    yield* requireOpenClass(classId, ownerEpoch)
    const created = yield* executeWrite(
      `INSERT INTO recordings (recording_id, class_id, round, cluster, header, started_at_ms) VALUES (?, ?, ?, ?, ?, ?)
      ON CONFLICT DO NOTHING RETURNING 1`,
      recordingId,
      classId,
      round,
      cluster,
      header,
      startedAtMs,
    )
    if (!created) throw storeErrors.recordingTaken(recordingId)
  },
  readRecording: recordingId =>
    queryOne<RecordingText>(
      `${SELECT_RECORDING} WHERE recording_id = ? AND class_id IN (SELECT class_id FROM classes WHERE binned_at_ms IS NULL)`,
      recordingId,
    ),
  *readRecorded(recordingId, fromSeq, limit) {
    const recording = yield* queryOne<RecordingText>(`${SELECT_RECORDING} WHERE recording_id = ?`, recordingId)
    if (recording === null) throw storeErrors.unknownRecording(recordingId)
    return yield* queryAll<RawRecord>(
      `SELECT seq, body FROM records
      WHERE class_id = ? AND round = ? AND (cluster IS NULL OR cluster = ?) AND seq >= ? ORDER BY seq LIMIT ?`,
      recording.classId,
      recording.round,
      recording.cluster,
      fromSeq,
      limit,
    )
  },
  *readFacts(recordingId) {
    const row = yield* queryOne<{ facts: Uint8Array | null }>(
      'SELECT facts FROM recordings WHERE recording_id = ?',
      recordingId,
    )
    return row?.facts ?? null
  },
  *listRecordings(classId, places) {
    if (places === null)
      return yield* queryAll<RecordingText>(`${SELECT_RECORDING} WHERE class_id = ? ORDER BY round, cluster`, classId)
    const rows = yield {
      text: `${SELECT_RECORDING} WHERE class_id = ? AND round = ? AND cluster = ?`,
      runs: places.map(({ round, cluster }) => [classId, round, cluster]),
    }
    return rows.flat() as RecordingText[]
  },
  *saveFacts(recordingId, facts) {
    const saved = yield* executeWrite(
      'UPDATE recordings SET facts = ? WHERE recording_id = ? RETURNING 1',
      facts,
      recordingId,
    )
    if (!saved) throw storeErrors.unknownRecording(recordingId)
  },
  *createShare({ shareId, recordingId, names, untilMs }, limit) {
    if ((yield* queryOne('SELECT 1 FROM recordings WHERE recording_id = ?', recordingId)) === null)
      throw storeErrors.unknownRecording(recordingId)
    if (limit !== undefined) {
      const active = yield* queryAll(
        'SELECT 1 FROM shares WHERE recording_id = ? AND until_ms > ?',
        recordingId,
        limit.nowMs,
      )
      if (active.length >= limit.activeMax) return false
      yield* retentionCalls.extendRetention(limit.classId, untilMs)
    }
    const created = yield* executeWrite(
      'INSERT INTO shares (share_id, recording_id, names, until_ms) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING RETURNING 1',
      shareId,
      recordingId,
      Number(names),
      untilMs,
    )
    if (!created) throw storeErrors.shareTaken()
    return true
  },
  *readShare(shareId) {
    const row = yield* queryOne<ShareRow>(`${SELECT_SHARE} WHERE share_id = ?`, shareId)
    return row && toShare(row)
  },
  *listShares(recordingId) {
    const sql = `${SELECT_SHARE} WHERE recording_id = ? ORDER BY until_ms, share_id`
    return (yield* queryAll<ShareRow>(sql, recordingId)).map(toShare)
  },
  *removeShare(recordingId, shareId) {
    yield* queryAll('DELETE FROM shares WHERE share_id = ? AND recording_id = ?', shareId, recordingId)
  },
  *removeSharesBefore(atMs) {
    yield* queryAll('DELETE FROM shares WHERE until_ms < ?', atMs)
  },
}

/** Returns the SQL program (a generator of statements) that executes a store call. */
export function* sqlProgramOf(call: StoreCall): SqlProgram<unknown> {
  if (call.guard !== undefined) yield* requireKey(call.guard)
  const program = (sqlCalls[call.name] as (...values: readonly unknown[]) => SqlProgram<unknown>)(...call.args)
  return yield* withStorableText(withUsageCount(call, program))
}
