import type { ClassChange, ClassRecord, CommandOrigin } from '#shared/classroom/class-record.ts'
import { beginSession, blankProjector, goToCue, shortenStep, showSlide } from '#shared/lesson/sessions/moves.ts'
import type { SessionContext } from '#shared/lesson/sessions/moves.ts'
import type { SessionCommand } from '#shared/wire/session/messages.ts'
import type { ClassContext } from '../context.ts'
import type { Questions } from '../questions.ts'
import { applyChange } from './apply-change.ts'

type SessionCommandContext = Pick<
  ClassContext,
  'record' | 'recordStore' | 'connectedIds' | 'changed' | 'connections'
> & {
  readonly questions: Questions
}

/**
 * Runs a command that changes the session plan's position or contents, or the slide shown. Resolves to null once
 * persisted, or to the reason for refusal.
 */
export async function runSessionCommand(
  context: SessionCommandContext,
  commandId: CommandOrigin,
  command: SessionCommand,
): Promise<string | null> {
  const { question: previousQuestion, plan } = context.record
  const refusal = await applyChange(context, commandId, record => {
    const connected = record.students.map(({ id }) => id).filter(id => context.connectedIds.has(id))
    return applySessionCommand(record, command, { connected, nowMs: context.recordStore.wallMs() })
  })
  // A step that starts a briefing dismisses the question.
  if (context.record.question !== previousQuestion) context.questions.sendToAll()
  if (context.record.plan !== plan) context.connections.sendToInstructors('plan', { plan: context.record.plan ?? null })
  return refusal
}

function applySessionCommand(record: ClassRecord, command: SessionCommand, moment: SessionContext): ClassChange {
  switch (command.kind) {
    case 'show':
      return showSlide(record, command.slide, moment.nowMs)
    case 'blank':
      return blankProjector(record, command.on, moment.nowMs)
    case 'session':
      return beginSession(record, command.plan, moment)
    case 'session-go':
      return goToCue(record, { step: command.step, cue: command.cue }, moment)
    case 'session-shorten':
      return shortenStep(record, command.step, command.on, moment)
  }
}
