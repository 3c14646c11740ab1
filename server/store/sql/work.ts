import { refusals } from '../refusals.ts'
import type { WorkHead, WorkRow, WorkSize, WorkStore } from '../work/types.ts'
import { ownedClass } from './fence.ts'
import { all, changes, one } from './steps.ts'
import type { SqlCallsOf, Steps } from './steps.ts'

const HEAD = 'student, item, version, bytes, handed_in AS "handedIn", head'

/** Deletes the work of one student who is not in `retainedIds`. Returns false if there is no such student. */
export function* dropOneStudent(classId: string, retainedIds: readonly string[]): Steps<boolean> {
  const writers = yield* all<{ student: string }>('SELECT DISTINCT student FROM work WHERE class_id = ?', classId)
  const gone = writers.find(({ student }) => !retainedIds.includes(student))
  if (gone !== undefined) yield* all('DELETE FROM work WHERE class_id = ? AND student = ?', classId, gone.student)
  return gone !== undefined
}

export const workCalls: SqlCallsOf<keyof WorkStore> = {
  *putWork(classId, ownerEpoch, { student, item, version, bytes, handedIn, head, draft, content }, usedAtMs) {
    const owner = yield* one<{ epoch: number; closedAtMs: number | null }>(
      `SELECT owner_epoch AS epoch, closed_at_ms AS "closedAtMs" FROM classes
      WHERE class_id = ? AND binned_at_ms IS NULL AND body <> 'null'`,
      classId,
    )
    if (owner === null) throw refusals.unknownClass(classId)
    if (ownerEpoch === null ? owner.closedAtMs === null : ownerEpoch !== owner.epoch)
      throw refusals.staleOwner(classId, ownerEpoch ?? 0, owner.epoch)
    const values = [version, bytes, handedIn, head, draft, content, classId, student, item]
    const isStored =
      version === 1
        ? yield* changes(
            `INSERT INTO work (version, bytes, handed_in, head, draft, content, class_id, student, item)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING RETURNING 1`,
            ...values,
          )
        : yield* changes(
            `UPDATE work SET version = ?, bytes = ?, handed_in = ?, head = ?, draft = ?, content = ?
            WHERE class_id = ? AND student = ? AND item = ? AND version = ? RETURNING 1`,
            ...values,
            version - 1,
          )
    if (!isStored) throw refusals.workChanged(classId)
    yield* all('UPDATE classes SET used_at_ms = ? WHERE class_id = ?', usedAtMs, classId)
  },
  readWork: (classId, student, item) =>
    one<WorkRow>(
      `SELECT ${HEAD}, draft, content FROM work WHERE class_id = ? AND student = ? AND item = ?`,
      classId,
      student,
      item,
    ),
  listWork: (classId, student) =>
    student === null
      ? all<WorkHead>(`SELECT ${HEAD} FROM work WHERE class_id = ? ORDER BY student, item`, classId)
      : all<WorkHead>(`SELECT ${HEAD} FROM work WHERE class_id = ? AND student = ? ORDER BY item`, classId, student),
  *sizeOfWork(classId) {
    const size = yield* one<WorkSize>(
      `SELECT CAST(COALESCE(sum(bytes), 0) AS BIGINT) AS bytes, count(NULLIF(handed_in, 0)) AS "handedIn"
      FROM work WHERE class_id = ?`,
      classId,
    )
    return size ?? { bytes: 0, handedIn: 0 }
  },
  *trimWork(classId, ownerEpoch, retainedIds) {
    yield* ownedClass(classId, ownerEpoch)
    return yield* dropOneStudent(classId, retainedIds)
  },
}
