// The SQL for classes, their logs and their saved lessons, joined with the calls of the other files in this folder.

import type { StoreCall, StoreCallName, ClassRowText, StoredRecordText } from '../calls.ts'
import { RECORDINGS_PER_DELETE, RECORDS_PER_DELETE, ROW_BYTES } from '../limits.ts'
import { storeErrors } from '../errors.ts'
import type { ClassOwner, LessonStore } from '../types.ts'
import { requireKey, requireOpenClass, requireOwner } from './fence.ts'
import { operatorCalls } from './operator.ts'
import { recordingCalls, resultCalls, shareCalls, storyCalls } from './recordings.ts'
import { SELECT_CLASS, retentionCalls } from './retention.ts'
import { queryAll, executeWrite, queryOne, withStorableText } from './sql-program.ts'
import type { SqlCallsOf, SqlProgram } from './sql-program.ts'
import { ADD_USAGE, usageCalls, withUsageCount } from './usage.ts'
import { deleteSomeStudentsWork, workCalls } from './work.ts'

/** The store calls for the lessons that instructors save. */
const lessonCalls: SqlCallsOf<keyof LessonStore> = {
  *saveLessons(classId, lessons, countMax) {
    const sql = `SELECT 1 FROM classes WHERE class_id = ? AND binned_at_ms IS NULL AND body <> 'null'`
    if ((yield* queryOne(sql, classId)) === null) throw storeErrors.unknownClass(classId)
    const stored = yield* queryAll<{ title: string; ordinal: number }>(
      'SELECT title, ordinal FROM lessons WHERE class_id = ? ORDER BY ordinal DESC',
      classId,
    )
    if (new Set([...stored, ...lessons].map(({ title }) => title)).size > countMax) return false
    for (const [index, { title, body }] of lessons.entries())
      yield* queryAll(
        `INSERT INTO lessons (class_id, title, ordinal, body) VALUES (?, ?, ?, ?)
        ON CONFLICT (class_id, title) DO UPDATE SET ordinal = excluded.ordinal, body = excluded.body`,
        classId,
        title,
        (stored[0]?.ordinal ?? 0) + index + 1,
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
  *reopenClass(classId, ownerEpoch) {
    yield* requireOwner(classId, ownerEpoch)
    const sql = `UPDATE classes SET closed_at_ms = NULL
      WHERE class_id = ? AND binned_at_ms IS NULL AND body <> 'null' RETURNING 1`
    if (!(yield* executeWrite(sql, classId))) throw storeErrors.unknownClass(classId)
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
  ...lessonCalls,
  ...operatorCalls,
  ...recordingCalls,
  ...resultCalls,
  ...retentionCalls,
  ...shareCalls,
  ...storyCalls,
  ...usageCalls,
  ...workCalls,
}

/** Returns the SQL program (a generator of statements) that executes a store call. */
export function* sqlProgramOf(call: StoreCall): SqlProgram<unknown> {
  if (call.guard !== undefined) yield* requireKey(call.guard)
  const program = (sqlCalls[call.name] as (...values: readonly unknown[]) => SqlProgram<unknown>)(...call.args)
  return yield* withStorableText(withUsageCount(call, program))
}
