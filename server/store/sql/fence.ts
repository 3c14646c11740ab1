import { refusals } from '../refusals.ts'
import { one } from './steps.ts'
import type { Steps } from './steps.ts'

/** Checks the caller's fencing epoch. Throws `unknown-class`, or `stale-owner` if the class has a different epoch. */
export function* ownedClass(classId: string, ownerEpoch: number): Steps<{ readonly open: boolean }> {
  const row = yield* one<{ epoch: number; closedAtMs: number | null }>(
    'SELECT owner_epoch AS epoch, closed_at_ms AS "closedAtMs" FROM classes WHERE class_id = ?',
    classId,
  )
  if (row === null) throw refusals.unknownClass(classId)
  if (row.epoch !== ownerEpoch) throw refusals.staleOwner(classId, ownerEpoch, row.epoch)
  return { open: row.closedAtMs === null }
}

/** Like `requireOwner`, but also throws if the class is closed. */
export function* openClass(classId: string, ownerEpoch: number): Steps<void> {
  if (!(yield* ownedClass(classId, ownerEpoch)).open) throw refusals.classClosed(classId)
}
