// Counts the storage that each class uses, and enforces the limit on the total. The size of the database cannot serve
// for that, because PostgreSQL's does not fall when rows are deleted.
//
// Every write changes its class's count in the same transaction. A write that begins something new is rolled back if
// the total then exceeds the limit. One that completes what has begun, such as a round's results or a grade, is not.

import type { StoreCall } from '../calls.ts'
import { storeErrors } from '../errors.ts'
import { DEFAULT_STORAGE_BYTES_MAX, PENDING_BYTES_MAX, ROW_BYTES } from '../limits.ts'
import type { StorageUsage, UsageStore } from '../types.ts'
import { queryAll, queryOne } from './sql-program.ts'
import type { SqlCallsOf, SqlProgram, SqlValue } from './sql-program.ts'

/** Counted in advance for the settings, lesson and fault plan of a class, which it may change even at the limit. */
const CLASS_RESERVE_BYTES = 100_000
/** Counted in advance for the share links of a recording. */
const RECORDING_RESERVE_BYTES = 4_000
/** More than the open transactions of 15 other servers can add. Further from the limit, no write takes its lock. */
const LOCK_MARGIN_BYTES = 16 * PENDING_BYTES_MAX
/** Keeps each statement of the first count well within PostgreSQL's timeout. */
const RECORDS_PER_COUNT = 20_000

/** SQL for the size of a row's contents, by table. */
const ROW_SIZES = {
  classes: `${CLASS_RESERVE_BYTES} + octet_length(body)`,
  records: 'octet_length(body)',
  recordings: `${RECORDING_RESERVE_BYTES} + octet_length(header) + COALESCE(octet_length(facts), 0)
    + COALESCE((SELECT octet_length(body) FROM results WHERE results.recording_id = recordings.recording_id), 0)`,
  work: 'bytes',
  submissions: 'bytes',
  lessons: 'octet_length(body)',
  stories: 'octet_length(body)',
}

/** Some rows of a class: those of `tables` that meet an SQL condition, which is followed by its values. */
interface Rows {
  readonly classId: string
  readonly tables: readonly (keyof typeof ROW_SIZES)[]
  readonly where?: readonly [condition: string, ...values: SqlValue[]]
}

/** Adds a number of bytes, which may be negative, to the count of a class. Its values are the class and the number. */
export const ADD_USAGE = `INSERT INTO storage_usage (class_id, bytes) VALUES (?, ?)
  ON CONFLICT (class_id) DO UPDATE SET bytes = storage_usage.bytes + excluded.bytes`

function* measure({ classId, tables, where: [condition, ...values] = ['true'] }: Rows): SqlProgram<number> {
  const sums = tables.map(
    table =>
      `(SELECT COALESCE(sum(${ROW_BYTES} + ${ROW_SIZES[table]}), 0) FROM ${table} WHERE class_id = ? AND ${condition})`,
  )
  const sql = `SELECT CAST(${sums.join(' + ')} AS BIGINT) AS bytes`
  return (yield* queryOne<{ bytes: number }>(sql, ...tables.flatMap(() => [classId, ...values])))?.bytes ?? 0
}

/** Runs `write`, which changes only `rows`, and counts the change of their size. */
export function* countChange<T>(rows: Rows, write: SqlProgram<T>): SqlProgram<T> {
  const bytesBefore = yield* measure(rows)
  const result = yield* write
  const addedBytes = (yield* measure(rows)) - bytesBefore
  if (addedBytes !== 0) yield* queryAll(ADD_USAGE, rows.classId, addedBytes)
  return result
}

function* rowOfRecording(recordingId: string): SqlProgram<Rows | null> {
  const sql = 'SELECT class_id AS "classId" FROM recordings WHERE recording_id = ?'
  const row = yield* queryOne<{ classId: string }>(sql, recordingId)
  return row && { classId: row.classId, tables: ['recordings'], where: ['recording_id = ?', recordingId] }
}

/** The limits that apply to a call: that on total storage, and one on its class. */
interface Limits {
  readonly isLimited?: boolean
  readonly classBytesMax?: number | undefined
}

/**
 * Returns the rows that a call may change, and the limits that apply to it. `append` and `trimWork` do their own
 * counting. Deleting a class deletes its count.
 */
function* rowsChangedBy({ name, args }: StoreCall): SqlProgram<(Rows & Limits) | null> {
  switch (name) {
    case 'createClass':
      return { classId: args[0].classId, tables: ['classes'], isLimited: true }
    case 'updateBody':
      return { classId: args[0], tables: ['classes'], isLimited: args[5] }
    case 'replaceKeys':
    case 'revokePersonalLinks':
      return { classId: args[0], tables: ['classes'] }
    case 'rewrite':
      // Its changes to the log only remove a little text.
      return { classId: args[0], tables: ['classes', 'work', 'submissions', 'lessons'] }
    case 'saveLessons':
    case 'removeLesson':
      return { classId: args[0], tables: ['lessons'], isLimited: name === 'saveLessons' }
    case 'putWork': {
      const [classId, , { student, item }, , { quota, classBytesMax, replaces } = {}] = args
      const where = ['student IN (?, ?) AND item = ?', student, replaces?.student ?? student, item] as const
      return { classId, tables: ['work', 'submissions'], where, isLimited: quota !== undefined, classBytesMax }
    }
    case 'saveStories':
      return { classId: args[0].classId, tables: ['stories'], where: ['round = ?', args[0].round] }
    case 'createRecording':
      return { classId: args[0].classId, tables: ['recordings'], where: ['recording_id = ?', args[0].recordingId] }
    case 'saveFacts':
      return yield* rowOfRecording(args[0])
    case 'saveResult':
    case 'replaceUnscoredResult':
      return yield* rowOfRecording(args[0].recordingId)
    default:
      return null
  }
}

function* readUsage(): SqlProgram<StorageUsage> {
  const row = yield* queryOne<{ bytes: number; bytesMax: number | null; initialBytes: number }>(
    `SELECT CAST((SELECT COALESCE(sum(bytes), 0) FROM storage_usage) AS BIGINT) AS bytes,
      bytes_max AS "bytesMax", initial_bytes AS "initialBytes" FROM storage_limit`,
  )
  const { bytes = 0, bytesMax = null, initialBytes = 0 } = row ?? {}
  // An installation that was large before there was a limit must still have room after its update.
  return { bytes, bytesMax: bytesMax ?? Math.max(DEFAULT_STORAGE_BYTES_MAX, 2 * initialBytes) }
}

/** Returns the count of a class, or 0 for an unknown one. */
export function* readClassBytes(classId: string): SqlProgram<number> {
  return (yield* queryOne<{ bytes: number }>('SELECT bytes FROM storage_usage WHERE class_id = ?', classId))?.bytes ?? 0
}

function* requireWithinLimit(): SqlProgram<void> {
  let usage = yield* readUsage()
  if (usage.bytes <= usage.bytesMax && usage.bytes > usage.bytesMax - LOCK_MARGIN_BYTES) {
    // Other servers may be adding data too. The lock on this row lasts until the commit, so they check in turn.
    yield* queryAll('UPDATE storage_limit SET bytes_max = bytes_max')
    usage = yield* readUsage()
  }
  if (usage.bytes > usage.bytesMax) throw storeErrors.storageLimit()
}

/** Runs `program`, which executes `call`, and counts what it stores. Throws 'class-limit' or 'storage-limit'. */
export function* withUsageCount<T>(call: StoreCall, program: SqlProgram<T>): SqlProgram<T> {
  const rows = yield* rowsChangedBy(call)
  if (rows === null) return yield* program
  const result = yield* countChange(rows, program)
  if (rows.classBytesMax !== undefined && (yield* readClassBytes(rows.classId)) > rows.classBytesMax)
    throw storeErrors.classLimit()
  if (rows.isLimited === true) yield* requireWithinLimit()
  return result
}

/** The migration that counts the classes of a database that had no limit. */
export function* countExistingClasses(): SqlProgram<void> {
  const classes = yield* queryAll<{ classId: string; lastSeq: number | null }>(
    `SELECT class_id AS "classId", (SELECT max(seq) FROM records WHERE records.class_id = classes.class_id) AS "lastSeq"
    FROM classes`,
  )
  let totalBytes = 0
  for (const { classId, lastSeq } of classes) {
    const tables = ['classes', 'recordings', 'work', 'submissions', 'lessons', 'stories'] as const
    let bytes = yield* measure({ classId, tables })
    for (let seq = 0; seq < (lastSeq ?? 0); seq += RECORDS_PER_COUNT) {
      const where = ['seq > ? AND seq <= ?', seq, seq + RECORDS_PER_COUNT] as const
      bytes += yield* measure({ classId, tables: ['records'], where })
    }
    yield* queryAll(ADD_USAGE, classId, bytes)
    totalBytes += bytes
  }
  yield* queryAll('INSERT INTO storage_limit (one, initial_bytes) VALUES (1, ?)', totalBytes)
}

/** The store calls for the limit on total storage. */
export const usageCalls: SqlCallsOf<keyof UsageStore> = {
  readUsage,
  *setStorageLimit(bytesMax) {
    yield* queryAll('UPDATE storage_limit SET bytes_max = ?', bytesMax)
  },
}
