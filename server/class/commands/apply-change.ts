import { recordAppliedCommand, commandId } from '#shared/classroom/class-record.ts'
import type { ClassChange, ClassRecord, CommandOrigin } from '#shared/classroom/class-record.ts'
import type { ClassContext } from '../context.ts'

type Reckon = (record: ClassRecord) => ClassChange
type Also = (record: ClassRecord) => Promise<void> | void

/**
 * Applies an instructor's command to the class record, at most once, and updates the lobby. Resolves to null once
 * persisted, or to the reason for refusal.
 */
export async function change(
  context: Pick<ClassContext, 'recordStore' | 'changed'>,
  by: CommandOrigin,
  reckon: Reckon,
  also?: Also,
): Promise<string | null> {
  const refusal = await changeUnseen(context, by, reckon, also)
  context.changed()
  return refusal
}

/** Like `applyChange`, but does not update the lobby. */
export async function changeUnseen(
  context: Pick<ClassContext, 'recordStore'>,
  by: CommandOrigin,
  reckon: Reckon,
  also?: Also,
): Promise<string | null> {
  const result = await context.recordStore.change(record => {
    // A duplicate of the command may have been queued before the original completed.
    if (record.applied.includes(commandId(by))) return { ok: true, record }
    const changed = reckon(record)
    return changed.ok ? { ok: true, record: recordAppliedCommand(changed.record, by) } : changed
  }, also)
  return result.ok ? null : result.reason
}
