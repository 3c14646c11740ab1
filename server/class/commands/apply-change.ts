import { applied, appliedMark } from '#shared/classroom/class-record.ts'
import type { Change, ClassRecord, Commanded } from '#shared/classroom/class-record.ts'
import type { ClassContext } from '../context.ts'

type Reckon = (record: ClassRecord) => Change
type Also = (record: ClassRecord) => Promise<void> | void

/**
 * Changes a class's record as an instructor asked; null when it is on disk, else a sentence that says why nothing was
 * changed.
 */
export async function change(
  context: Pick<ClassContext, 'recordStore' | 'changed'>,
  by: Commanded,
  reckon: Reckon,
  also?: Also,
): Promise<string | null> {
  const refusal = await changeUnseen(context, by, reckon, also)
  context.changed()
  return refusal
}

/** A change that the lobby does not show. */
export async function changeUnseen(
  context: Pick<ClassContext, 'recordStore'>,
  by: Commanded,
  reckon: Reckon,
  also?: Also,
): Promise<string | null> {
  const kept = await context.recordStore.change(record => {
    // The same command may have come twice before the first one was through.
    if (record.applied.includes(appliedMark(by))) return { ok: true, record }
    const changed = reckon(record)
    return changed.ok ? { ok: true, record: applied(changed.record, by) } : changed
  }, also)
  return kept.ok ? null : kept.reason
}
