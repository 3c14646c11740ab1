import { recordAppliedCommand, commandId } from '#shared/classroom/class-record.ts'
import type { CommandOrigin, RecordUpdate } from '#shared/classroom/class-record.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { ClassContext } from '../context.ts'
import type { AfterPersist } from '../record-store.ts'

/**
 * Applies an instructor's command to the class record, at most once, and updates the lobby. Resolves to null once
 * persisted, or to the reason for refusal.
 */
export async function applyChange(
  context: Pick<ClassContext, 'recordStore' | 'changed'>,
  commandId: CommandOrigin,
  update: RecordUpdate,
  afterPersist?: AfterPersist,
): Promise<ServerError | null> {
  const refusal = await applyChangeSilently(context, commandId, update, afterPersist)
  context.changed()
  return refusal
}

/** Like `applyChange`, but does not update the lobby. */
export async function applyChangeSilently(
  context: Pick<ClassContext, 'recordStore'>,
  origin: CommandOrigin,
  update: RecordUpdate,
  afterPersist?: AfterPersist,
): Promise<ServerError | null> {
  const result = await context.recordStore.change(record => {
    // A duplicate of the command may have been queued before the original completed.
    if (record.applied.includes(commandId(origin))) return { ok: true, record }
    const changed = update(record)
    if (!changed.ok) return changed
    const commandedAtMs = context.recordStore.wallMs()
    return { ok: true, record: { ...recordAppliedCommand(changed.record, origin), commandedAtMs } }
  }, afterPersist)
  return result.ok ? null : result.reason
}
