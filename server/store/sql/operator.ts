import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { renewAllLinks } from '#shared/classroom/tokens.ts'
import { storeErrors } from '../errors.ts'
import type { ClassListing, OperatorStore } from '../types.ts'
import { queryAll, queryOne } from './sql-program.ts'
import type { SqlCallsOf, SqlProgram } from './sql-program.ts'

/** SQL condition: the permanent deletion of the class has not begun. */
const NOT_DELETED = 'COALESCE(used_at_ms, 1) > 0'

/** Increments the epoch of a class, which fences its owner, and changes its body unless that has been erased. */
function* takeAndUpdateBody(classId: string, update: (record: ClassRecord) => object): SqlProgram<void> {
  // The update locks the row, so the body that it returns is the owner's last write.
  const row = yield* queryOne<{ body: string }>(
    `UPDATE classes SET owner_epoch = owner_epoch + 1 WHERE class_id = ? AND ${NOT_DELETED} RETURNING body`,
    classId,
  )
  if (row === null) throw storeErrors.unknownClass(classId)
  // The cast is safe because only this program writes the store.
  const record = JSON.parse(row.body) as ClassRecord | null
  if (record !== null)
    yield* queryAll('UPDATE classes SET body = ? WHERE class_id = ?', JSON.stringify(update(record)), classId)
}

/** The store calls behind `netsplit classes` and the startup message. */
export const operatorCalls: SqlCallsOf<keyof OperatorStore> = {
  *countClasses() {
    return (yield* queryOne<{ n: number }>(`SELECT count(*) AS n FROM classes WHERE ${NOT_DELETED}`))?.n ?? 0
  },
  listClasses: () =>
    queryAll<ClassListing>(
      `SELECT class_id AS "classId", created_at_ms AS "createdAtMs", used_at_ms AS "usedAtMs",
        closed_at_ms AS "closedAtMs", binned_at_ms AS "binnedAtMs", body AS "bodyJson",
        (SELECT count(*) FROM work WHERE work.class_id = classes.class_id AND handed_in > 0) AS submissions,
        COALESCE((SELECT bytes FROM storage_usage WHERE storage_usage.class_id = classes.class_id), 0) AS bytes
      FROM classes WHERE ${NOT_DELETED} ORDER BY created_at_ms, class_id`,
    ),
  *replaceKeys(classId, instructorSecretHash, keys) {
    yield* takeAndUpdateBody(classId, record => ({ ...record, keys }))
    yield* queryAll('UPDATE classes SET host_secret_hash = ? WHERE class_id = ?', instructorSecretHash, classId)
  },
  revokePersonalLinks: (classId, unusedHash) =>
    takeAndUpdateBody(classId, record => renewAllLinks(record, () => unusedHash)),
  *removeSharesOfClass(classId) {
    yield* queryAll(
      'DELETE FROM shares WHERE recording_id IN (SELECT recording_id FROM recordings WHERE class_id = ?)',
      classId,
    )
  },
  takeForDeletion: (classId, nowMs) =>
    queryOne<{ ownerEpoch: number }>(
      `UPDATE classes SET body = 'null', host_secret_hash = '', owner_epoch = owner_epoch + 1,
        closed_at_ms = COALESCE(closed_at_ms, ?), used_at_ms = 0
      WHERE class_id = ? RETURNING owner_epoch AS "ownerEpoch"`,
      nowMs,
      classId,
    ),
}
