import { storeErrors } from '../errors.ts'
import type { WorkHead, WorkRow, WorkSize, WorkStore } from '../work/types.ts'
import { requireOwner } from './fence.ts'
import { queryAll, executeWrite, queryOne } from './sql-program.ts'
import type { SqlCallsOf, SqlProgram } from './sql-program.ts'

const HEAD_COLUMNS = 'student, item, version, bytes, handed_in AS "handedIn", head'

/** Deletes the work of one student who is not in `retainedIds`. Returns false if there is no such student. */
export function* deleteOneStudentsWork(classId: string, retainedIds: readonly string[]): SqlProgram<boolean> {
  const writers = yield* queryAll<{ student: string }>('SELECT DISTINCT student FROM work WHERE class_id = ?', classId)
  const removed = writers.find(({ student }) => !retainedIds.includes(student))
  if (removed !== undefined)
    yield* queryAll('DELETE FROM work WHERE class_id = ? AND student = ?', classId, removed.student)
  return removed !== undefined
}

export const workCalls: SqlCallsOf<keyof WorkStore> = {
  *putWork(classId, ownerEpoch, { student, item, version, bytes, handedIn, head, draft, content }, usedAtMs) {
    const owner = yield* queryOne<{ epoch: number; closedAtMs: number | null }>(
      `SELECT owner_epoch AS epoch, closed_at_ms AS "closedAtMs" FROM classes
      WHERE class_id = ? AND binned_at_ms IS NULL AND body <> 'null'`,
      classId,
    )
    if (owner === null) throw storeErrors.unknownClass(classId)
    if (ownerEpoch === null ? owner.closedAtMs === null : ownerEpoch !== owner.epoch)
      throw storeErrors.staleOwner(classId, ownerEpoch ?? 0, owner.epoch)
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
    yield* queryAll('UPDATE classes SET used_at_ms = ? WHERE class_id = ?', usedAtMs, classId)
  },
  readWork: (classId, student, item) =>
    queryOne<WorkRow>(
      `SELECT ${HEAD_COLUMNS}, draft, content FROM work WHERE class_id = ? AND student = ? AND item = ?`,
      classId,
      student,
      item,
    ),
  listWork: (classId, student) =>
    student === null
      ? queryAll<WorkHead>(`SELECT ${HEAD_COLUMNS} FROM work WHERE class_id = ? ORDER BY student, item`, classId)
      : queryAll<WorkHead>(
          `SELECT ${HEAD_COLUMNS} FROM work WHERE class_id = ? AND student = ? ORDER BY item`,
          classId,
          student,
        ),
  *sizeOfWork(classId) {
    const size = yield* queryOne<WorkSize>(
      `SELECT CAST(COALESCE(sum(bytes), 0) AS BIGINT) AS bytes, count(NULLIF(handed_in, 0)) AS "handedIn"
      FROM work WHERE class_id = ?`,
      classId,
    )
    return size ?? { bytes: 0, handedIn: 0 }
  },
  *trimWork(classId, ownerEpoch, retainedIds) {
    yield* requireOwner(classId, ownerEpoch)
    return yield* deleteOneStudentsWork(classId, retainedIds)
  },
}
