// The commands that set up the next round and choose its faults.

import { missions } from '#platform'
import { chooseFaults } from '#shared/classroom/class-faults.ts'
import type { ClassChange, ClassRecord, CommandOrigin } from '#shared/classroom/class-record.ts'
import { studentsToSeat } from '#shared/classroom/seats.ts'
import { changeSetup, chooseOutage, resumeBriefing } from '#shared/classroom/single-round.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { InstructorCommand, MessagesToClient } from '#shared/wire/messages.ts'
import { applyChangeSilently } from './apply-change.ts'
import type { ClassContext } from '../context.ts'
import type { Questions } from '../questions.ts'

type SetupCommand = Extract<InstructorCommand, { kind: 'set-up' | 'plan' | 'outage' }>

export const planMessageOf = ({ plan, outage }: ClassRecord): MessagesToClient['plan'] => ({
  plan: plan ?? null,
  ...(outage !== undefined && { outage }),
})

function applySetupCommand(record: ClassRecord, command: SetupCommand, connected: readonly string[]): ClassChange {
  switch (command.kind) {
    case 'plan':
      return chooseFaults(record, command.plan === null ? 'mission' : { plan: command.plan })
    case 'outage':
      return resumeBriefing(missions, record, chooseOutage(missions, record, command.id), connected)
    case 'set-up': {
      const { kind: _kind, keepsBriefing, ...setup } = command
      const change = changeSetup(missions, record, setup)
      return keepsBriefing === true ? resumeBriefing(missions, record, change, connected) : change
    }
  }
}

/** Resolves to null once persisted, or to the reason for refusal. Only instructors learn which faults were chosen. */
export async function runSetupCommand(
  context: ClassContext & { readonly questions: Questions },
  commandId: CommandOrigin,
  command: SetupCommand,
): Promise<ServerError | null> {
  const before = context.record
  const refusal = await applyChangeSilently(context, commandId, record =>
    applySetupCommand(record, command, studentsToSeat(record, context.connectedIds)),
  )
  if (refusal !== null) return refusal
  const { record, connections } = context
  if (command.kind !== 'set-up' || before.plan !== undefined)
    connections.sendToInstructors('plan', planMessageOf(record))
  if (command.kind === 'set-up' && before.plan !== undefined && record.plan === undefined)
    connections.sendToInstructors('notice', { reason: { code: 'faults-reset' }, kind: 'warning' })
  if (record.question !== before.question) context.questions.sendToAll()
  // A briefing announces what the mission's plan does, so the lobby must say whether that plan runs.
  const changesBriefing = record.phase === 'briefing' && (before.plan === undefined) !== (record.plan === undefined)
  if (command.kind !== 'plan' || changesBriefing) context.changed()
  return null
}
