import type { FaultPlan } from '#shared/chaos/plan.ts'
import { startBriefing, setFaultPlan, closeClass, configureRound, startRound } from '#shared/classroom/class-phases.ts'
import { allowSharedLaptops, setStandInDelay, renameStudent } from '#shared/classroom/students.ts'
import type { CommandOrigin, RoundRecord } from '#shared/classroom/class-record.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import type { Rejection } from '#shared/wire/refused.ts'
import { logger } from '../../infra/journal.ts'
import { newSecret } from '../../infra/secrets.ts'
import { createRecordings } from '../../round/recordings.ts'
import type { OwnedClass } from '../../round/recordings.ts'
import type { Round } from '../../round/round.ts'
import type { DiskQuota } from '../resources/disk-quota.ts'
import type { Residency } from '../resources/residency.ts'
import { change, changeUnseen } from './apply-change.ts'
import type { Questions } from '../questions.ts'
import type { Scores } from '../scores.ts'
import type { Survey } from '../survey.ts'
import { unfitPlan } from './plan-commands.ts'
import { letBot, message, move, remove } from './roster.ts'
import type { Listed } from './roster.ts'
import { inRound } from './round-commands.ts'
import { inSession } from './session-commands.ts'

/** The parts of a class that instructor commands use. */
export interface Commandable extends Listed, OwnedClass {
  readonly questions: Questions
  readonly survey: Survey
  readonly scores: Scores
  readonly quota: DiskQuota
  readonly residency: Residency
  /** Returns a seed for a new round. */
  newSeed(): Seed
  /** Creates a new round, paused. */
  begin(playing: RoundRecord): Round
  /** Disconnects all pages because the class is closed. */
  sendHome(): void
}

/** Runs an instructor command. Resolves to null once its effect is persisted, or to the reason for refusal. */
export async function runCommand(
  context: Commandable,
  by: CommandOrigin,
  command: InstructorCommand,
): Promise<string | Rejection | null> {
  switch (command.kind) {
    case 'set-up': {
      const { kind: _kind, ...wanted } = command
      return change(context, by, record => configureRound(record, wanted))
    }
    case 'brief': {
      const hadQuestion = context.record.question !== undefined
      const refusal = await change(context, by, record =>
        startBriefing(
          record,
          record.students.map(({ id }) => id).filter(id => context.here.has(id)),
        ),
      )
      // Starting a briefing dismisses the previous phase's question.
      if (hadQuestion && refusal === null) context.questions.sendToAll()
      return refusal
    }
    case 'plan':
      return plan(context, by, command.plan)
    case 'start':
      return start(context, by, command.chaos)
    case 'move':
      return move(context, by, command.student, command)
    case 'bot':
      return letBot(context, by, command.student, command.on)
    case 'message':
      return message(context, command.student, command.text)
    case 'ask':
      return context.questions.ask(by, command)
    case 'close-question':
      return context.questions.close(by, command.disclosure)
    case 'vote-again':
      // During a round, the answers of the first vote are available only while the round is in memory.
      return (context.record.phase === 'round' ? context.residency.refusal : null) ?? context.questions.voteAgain(by)
    case 'mark-answer':
      return context.questions.mark(by, command.right)
    case 'dismiss':
      return context.questions.dismiss(by)
    case 'survey':
      return context.survey.setOpen(by, command.time, command.open)
    case 'scores':
      return context.scores.setLive(by, command.live)
    case 'stand-in':
      return change(context, by, record => setStandInDelay(record, command.afterS))
    case 'shared-laptops':
      return change(context, by, record => allowSharedLaptops(record, command.allowed))
    case 'rename':
      return change(context, by, record => renameStudent(record, command.student, command.name))
    case 'remove':
      return remove(context, by, command.student, command.alike)
    case 'show':
    case 'blank':
    case 'session':
    case 'session-go':
    case 'session-shorten':
      return inSession(context, by, command)
    case 'close': {
      if (context.record.phase === 'round') return 'A round is being played. End it first.'
      const refusal = await change(context, by, closeClass)
      if (refusal !== null) return refusal
      await context.store.closeClass(context.id, context.ownerEpoch, Date.now())
      // Deferred, so that the acknowledgement is sent before the connection closes.
      setImmediate(() => context.sendHome())
      return null
    }
    default:
      if (context.residency.refusal === null) return inRound(context, by, command)
      return command.kind === 'end' ? context.residency.end() : context.residency.refusal
  }
}

/** Sets the fault plan for the next rounds. Only instructors are notified. */
async function plan(context: Commandable, by: CommandOrigin, chosen: FaultPlan | null): Promise<string | null> {
  const refusal = await changeUnseen(context, by, record => setFaultPlan(record, chosen))
  if (refusal === null) context.connections.sendToInstructors('plan', { plan: context.record.plan ?? null })
  return refusal
}

async function start(context: Commandable, by: CommandOrigin, chaos: boolean): Promise<string | Rejection | null> {
  if (context.quota.refusal !== null) return context.quota.refusal
  const unfit = chaos && context.record.phase === 'briefing' ? unfitPlan(context.record) : null
  if (unfit !== null) return unfit
  const sameSeed = context.newSeed()
  const hadQuestion = context.record.question !== undefined
  const refusal = await change(
    context,
    by,
    record =>
      startRound(
        record,
        record.clusters.map(() => ({
          recordingId: newSecret(),
          seed: record.setUp.sameLuck === true ? sameSeed : context.newSeed(),
        })),
        chaos,
        context.here,
      ),
    ({ playing }) => {
      // Runs synchronously with the record change. Otherwise a page that joins now would load the round from the store.
      context.residency.hold()
      return createRecordings(context, playing)
    },
  )
  if (hadQuestion && refusal === null) context.questions.sendToAll()
  const { playing } = context.record
  if (refusal !== null || playing === null || context.round?.number === playing.round) return refusal
  const round = context.begin(playing)
  await round.run(null)
  logger.info({ class: context.id, round: round.number }, 'A round begins.')
  context.changed()
  return null
}
