import { isDeepStrictEqual } from 'node:util'
import { storeErrors } from '../errors.ts'
import { ROW_BYTES } from '../limits.ts'
import type { HistoryRow, WorkFence, WorkHead, WorkRow, WorkStore } from '../coursework/types.ts'
import { requireOwner } from './fence.ts'
import { queryAll, executeWrite, queryOne } from './sql-program.ts'
import type { SqlCallsOf, SqlProgram } from './sql-program.ts'
import { countChange, readClassBytes } from './usage.ts'

const HEAD_COLUMNS = 'student, item, version, bytes, handed_in AS "handedIn", head'
const OF_ITEM = 'class_id = ? AND student = ? AND item = ?'

/** One deletion takes further students until it has this many bytes or rows, so that it holds the store briefly. */
const DELETION_MAX = { bytes: 2_000_000, rows: 100 }

/** Returns the size of each student's work and history, among the rows that match an SQL condition. */
function measureStudents(condition: string, ...values: string[]) {
  const sizesOf = (table: string): string =>
    `SELECT student, sum(bytes) AS bytes, count(*) AS n FROM ${table} WHERE ${condition} GROUP BY student`
  return queryAll<{ student: string; bytes: number; rows: number }>(
    `SELECT student, CAST(sum(bytes) AS BIGINT) AS bytes, CAST(sum(n) AS BIGINT) AS "rows"
    FROM (${sizesOf('work')} UNION ALL ${sizesOf('submissions')}) AS sizes GROUP BY student`,
    ...values,
    ...values,
  )
}

/** Deletes the work of some students who are not in `retainedIds`. Returns false if there is no such student. */
export function* deleteSomeStudentsWork(classId: string, retainedIds: readonly string[]): SqlProgram<boolean> {
  // This reads only an index. Removing a flood takes hundreds of calls, which must not each measure all of it.
  const writers = yield* queryAll<{ student: string }>('SELECT DISTINCT student FROM work WHERE class_id = ?', classId)
  const retained = new Set(retainedIds)
  const removed: string[] = []
  const total = { bytes: 0, rows: 0 }
  for (const { student } of writers) {
    if (retained.has(student) || total.bytes >= DELETION_MAX.bytes || total.rows >= DELETION_MAX.rows) continue
    const [size] = yield* measureStudents('class_id = ? AND student = ?', classId, student)
    removed.push(student)
    total.bytes += size?.bytes ?? 0
    total.rows += size?.rows ?? 0
  }
  if (removed.length === 0) return false
  const isRemoved = `student IN (${removed.map(() => '?').join(', ')})`
  yield* countChange(
    { classId, tables: ['work', 'submissions'], where: [isRemoved, ...removed] },
    queryAll(`DELETE FROM work WHERE class_id = ? AND ${isRemoved}`, classId, ...removed),
  )
  return true
}

function* requireFence(classId: string, fence: WorkFence): SqlProgram<void> {
  const isOwner = typeof fence === 'number'
  const stored = yield* queryOne<{ epoch: number; closedAtMs: number | null; secretHash: string; body: string }>(
    `SELECT owner_epoch AS epoch, closed_at_ms AS "closedAtMs", host_secret_hash AS "secretHash"${isOwner ? '' : ', body'}
    FROM classes WHERE class_id = ? AND binned_at_ms IS NULL AND body <> 'null'`,
    classId,
  )
  if (stored === null) throw storeErrors.unknownClass(classId)
  if (isOwner) {
    if (fence !== stored.epoch) throw storeErrors.staleOwner(classId, fence, stored.epoch)
  } else if (
    stored.closedAtMs === null ||
    stored.secretHash !== fence.instructorSecretHash ||
    !isDeepStrictEqual(JSON.parse(stored.body), fence.body)
  )
    throw storeErrors.classChanged(classId)
}

function* lastOrdinalOf(classId: string, student: string, item: string): SqlProgram<number> {
  const sql = `SELECT max(ordinal) AS ordinal FROM submissions WHERE ${OF_ITEM}`
  return (yield* queryOne<{ ordinal: number | null }>(sql, classId, student, item))?.ordinal ?? 0
}

function* countItems(condition: string, ...values: string[]): SqlProgram<number> {
  return (yield* queryOne<{ n: number }>(`SELECT count(*) AS n FROM work WHERE ${condition}`, ...values))?.n ?? 0
}

export const workCalls: SqlCallsOf<keyof WorkStore> = {
  *putWork(classId, fence, row, usedAtMs, { archive = [], quota, replaces } = {}) {
    const { student, item, version, bytes, handedIn, head, draft, content } = row
    yield* requireFence(classId, fence)
    const values = [version, bytes, handedIn, head, draft, content, classId, student, item]
    const isStored =
      version === 1
        ? yield* executeWrite(
            `INSERT INTO work (version, bytes, handed_in, head, draft, content, class_id, student, item)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING RETURNING 1`,
            ...values,
          )
        : yield* executeWrite(
            `UPDATE work SET version = ?, bytes = ?, handed_in = ?, head = ?, draft = ?, content = ?
            WHERE class_id = ? AND student = ? AND item = ? AND version = ? RETURNING 1`,
            ...values,
            version - 1,
          )
    if (!isStored) throw storeErrors.workChanged(classId)
    if (replaces !== undefined) {
      const source = [classId, replaces.student, item]
      const offset = yield* lastOrdinalOf(classId, student, item)
      yield* queryAll(
        `UPDATE submissions SET student = ?, ordinal = ordinal + ? WHERE ${OF_ITEM}`,
        student,
        offset,
        ...source,
      )
      if (
        !(yield* executeWrite(
          `DELETE FROM work WHERE ${OF_ITEM} AND version = ? RETURNING 1`,
          ...source,
          replaces.version,
        ))
      )
        throw storeErrors.workChanged(classId)
    }
    for (const earlier of archive) {
      const ordinal = (yield* lastOrdinalOf(classId, student, item)) + 1
      yield {
        text: 'INSERT INTO submissions (class_id, student, item, ordinal, bytes, head, content) VALUES (?, ?, ?, ?, ?, ?, ?)',
        runs: [[classId, student, item, ordinal, earlier.bytes, earlier.head, earlier.content]],
      }
    }
    if (quota !== undefined) {
      const ofStudent = ['class_id = ? AND student = ?', classId, student] as const
      if (version === 1 && (yield* countItems(...ofStudent)) > quota.itemsMax) throw storeErrors.tooManyItems()
      const [size] = yield* measureStudents(...ofStudent)
      if ((size?.bytes ?? 0) > quota.bytesMax) throw storeErrors.quotaExceeded()
    }
    yield* queryAll('UPDATE classes SET used_at_ms = ? WHERE class_id = ?', usedAtMs, classId)
  },
  listHistory: (classId, student, item) =>
    queryAll(`SELECT ordinal, head FROM submissions WHERE ${OF_ITEM} ORDER BY ordinal`, classId, student, item),
  readHistory: (classId, student, item, ordinal) =>
    queryOne<HistoryRow>(
      `SELECT bytes, head, content FROM submissions WHERE ${OF_ITEM} AND ordinal = ?`,
      classId,
      student,
      item,
      ordinal,
    ),
  readWork: (classId, student, item) =>
    queryOne<WorkRow>(
      `SELECT ${HEAD_COLUMNS}, draft, content FROM work WHERE class_id = ? AND student = ? AND item = ?`,
      classId,
      student,
      item,
    ),
  listWork: (classId, student, isSubmittedOnly = false) =>
    queryAll<WorkHead>(
      `SELECT ${HEAD_COLUMNS} FROM work WHERE class_id = ? AND handed_in >= ?${student === null ? '' : ' AND student = ?'}
      ORDER BY student, item`,
      classId,
      Number(isSubmittedOnly),
      ...(student === null ? [] : [student]),
    ),
  *measureWork(classId) {
    const classBytes = yield* readClassBytes(classId)
    const sizes = yield* measureStudents('class_id = ?', classId)
    const studentBytes = new Map(sizes.map(({ student, bytes, rows }) => [student, bytes + rows * ROW_BYTES]))
    return { classBytes, studentBytes }
  },
  countHandedIn: (classId, item) =>
    item === undefined
      ? countItems('class_id = ? AND handed_in > 0', classId)
      : countItems('class_id = ? AND item = ? AND handed_in > 0', classId, item),
  *trimWork(classId, ownerEpoch, retainedIds) {
    yield* requireOwner(classId, ownerEpoch)
    return yield* deleteSomeStudentsWork(classId, retainedIds)
  },
}
