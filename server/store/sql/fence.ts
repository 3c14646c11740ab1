import { storeErrors } from '../errors.ts'
import type { KeyGuard } from '../types.ts'
import { queryOne } from './sql-program.ts'
import type { SqlProgram } from './sql-program.ts'

/** Checks the caller's fencing epoch. Throws `unknown-class`, or `stale-owner` if the class has a different epoch. */
export function* requireOwner(classId: string, ownerEpoch: number): SqlProgram<{ readonly open: boolean }> {
  const row = yield* queryOne<{ epoch: number; closedAtMs: number | null }>(
    'SELECT owner_epoch AS epoch, closed_at_ms AS "closedAtMs" FROM classes WHERE class_id = ?',
    classId,
  )
  if (row === null) throw storeErrors.unknownClass(classId)
  if (row.epoch !== ownerEpoch) throw storeErrors.staleOwner(classId, ownerEpoch, row.epoch)
  return { open: row.closedAtMs === null }
}

/** Throws `stale-key` if the class exists and has another instructor key. */
export function* requireKey({ classId, instructorSecretHash }: KeyGuard): SqlProgram<void> {
  const replaced = yield* queryOne(
    'SELECT 1 FROM classes WHERE class_id = ? AND host_secret_hash <> ?',
    classId,
    instructorSecretHash,
  )
  if (replaced !== null) throw storeErrors.staleKey(classId)
}

/** Like `requireOwner`, but also throws if the class is closed. */
export function* requireOpenClass(classId: string, ownerEpoch: number): SqlProgram<void> {
  if (!(yield* requireOwner(classId, ownerEpoch)).open) throw storeErrors.classClosed(classId)
}
