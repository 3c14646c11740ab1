import { logger, newSecret, missions } from '#platform'
import { studentsToSeat } from '#shared/classroom/seats.ts'
import { closeClass, sharesSeed, startBriefing, startRound, setOptions } from '#shared/classroom/class-phases.ts'
import { renameStudent } from '#shared/classroom/students.ts'
import { rejectChange } from '#shared/classroom/class-record.ts'
import type { ClassChange, ClassRecord, CommandOrigin, RoundRecord } from '#shared/classroom/class-record.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import type { InstructorCommand, LessonCommand } from '#shared/wire/messages.ts'
import type { Rejection } from '#shared/wire/rejection.ts'
import type { OwnedClass } from '../../round/recordings.ts'
import type { DiskQuota } from '../resources/disk-quota.ts'
import type { RoundLoader } from '../resources/round-loader.ts'
import { applyChange, applyChangeSilently } from './apply-change.ts'
import type { Challenges } from '../challenges.ts'
import { askForPrediction, hasAllPuzzles, projectAttack } from '../puzzles.ts'
import type { Questions } from '../questions.ts'
import type { Scores } from '../scores.ts'
import { validateCustomPlan } from './plan-commands.ts'
import { moveToSeat, sendInstructorMessage, setStandIn } from './roster.ts'
import type { RosterContext } from './roster.ts'
import { runRoundCommand } from './round-commands.ts'
import { runSetupCommand } from './setup-commands.ts'
import {
  beginLesson,
  blankProjector,
  editLesson,
  goToCue,
  presentSlide,
  repeatRound,
  shortenStep,
} from '#shared/lesson/plans/transitions.ts'
import type { LessonContext } from '#shared/lesson/plans/transitions.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { RoundLifecycle } from '../round-lifecycle.ts'

/**
 * Runs a command that starts, edits or moves through the lesson plan (the agenda of a lesson), or changes the slide
 * shown. Resolves to null once persisted, or to the reason for refusal.
 */
async function runLessonCommand(
  context: CommandContext,
  commandId: CommandOrigin,
  command: LessonCommand,
): Promise<ServerError | null> {
  if ('plan' in command && command.plan !== null && !(await hasAllPuzzles(command.plan)))
    return { code: 'content-not-found' }
  const previousQuestion = context.record.question
  const refusal = await applyChange(context, commandId, record => {
    const connected = studentsToSeat(record, context.connectedIds)
    return applyLessonCommand(record, command, { missions, connected, nowMs: context.recordStore.wallMs() })
  })
  // A cue can ask a question, or dismiss one.
  if (context.record.question !== previousQuestion) context.questions.sendToAll()
  return refusal
}

function applyLessonCommand(record: ClassRecord, command: LessonCommand, moment: LessonContext): ClassChange {
  switch (command.kind) {
    case 'show':
      return presentSlide(record, command.slide, moment)
    case 'blank':
      return blankProjector(record, command.on)
    case 'session': {
      if (record.session && command.replaces !== undefined && command.replaces !== record.session.beganMs)
        return rejectChange({ code: 'other-lesson-running' })
      const { publicLink: _closed, ...withoutLink } = record
      const closesLink = command.plan === null && command.isChange !== true && record.phase !== 'round'
      return beginLesson(closesLink ? withoutLink : record, command.plan, moment)
    }
    case 'session-edit':
      return editLesson(record, command, moment)
    case 'session-go':
      return goToCue(record, { step: command.step, cue: command.cue }, moment)
    case 'session-repeat':
      return repeatRound(record, moment)
    case 'session-shorten':
      return shortenStep(record, command.step, command.on, moment)
  }
}

/** The parts of a class that instructor commands use. */
export interface CommandContext extends RosterContext, OwnedClass {
  readonly questions: Questions
  readonly challenges: Challenges
  readonly scores: Scores
  readonly quota: DiskQuota
  readonly rounds: RoundLifecycle
  readonly roundLoader: RoundLoader
  /** Returns a seed for a new round. */
  newSeed(): Seed
  /** Creates a new round, paused, and makes it the current one. */
  createRound(playing: RoundRecord): Promise<void>
  /** Disconnects all pages because the class is closed. */
  disconnectAll(): void
}

/** Runs an instructor command. Resolves to null once its effect is persisted, or to the reason for refusal. */
export async function runCommand(
  context: CommandContext,
  commandId: CommandOrigin,
  command: InstructorCommand,
): Promise<ServerError | Rejection | null> {
  switch (command.kind) {
    case 'set-up':
    case 'plan':
    case 'outage':
      return runSetupCommand(context, commandId, command)
    case 'brief': {
      const hadQuestion = context.record.question !== undefined
      const refusal = await applyChange(context, commandId, record =>
        startBriefing(missions, record, studentsToSeat(record, context.connectedIds)),
      )
      // Starting a briefing dismisses the previous phase's question.
      if (hadQuestion && refusal === null) context.questions.sendToAll()
      return refusal
    }
    case 'start':
      return runStartCommand(context, commandId, command.chaos)
    case 'move':
      return moveToSeat(context, commandId, command.student, command)
    case 'bot':
      return setStandIn(context, commandId, command.student, command.on)
    case 'message':
      return sendInstructorMessage(context, command.student, command.text)
    case 'ask':
      return context.questions.ask(commandId, command)
    case 'show-attack':
      return projectAttack(context, commandId)
    case 'predict-attack':
      return askForPrediction(context, commandId)
    case 'close-challenge':
      return context.challenges.setClosed(commandId, command.on)
    case 'close-question':
      return context.questions.close(commandId, command.disclosure)
    case 'vote-again':
      // During a round, the answers of the first vote are available only while the round is in memory.
      return (
        (context.record.phase === 'round' ? context.roundLoader.refusal : null) ??
        context.questions.voteAgain(commandId)
      )
    case 'mark-answer':
      return context.questions.setRightAnswer(commandId, command.right)
    case 'dismiss':
      return context.questions.dismiss(commandId)
    case 'scores':
      return context.scores.setLive(commandId, command.live)
    case 'projector-faults':
      return applyChange(context, commandId, record => setOptions(record, { projectorHidesFaults: command.hidden }))
    case 'stand-in':
      return applyChange(context, commandId, record => setOptions(record, { standInAfterS: command.afterS }))
    case 'shared-laptops':
      return applyChange(context, commandId, record => setOptions(record, { sharedLaptops: command.allowed }))
    case 'real-names':
      return applyChange(context, commandId, record => setOptions(record, { realNames: command.on }))
    case 'rename':
      return applyChange(context, commandId, record => renameStudent(record, command.student, command.name))
    case 'show':
    case 'blank':
    case 'session':
    case 'session-edit':
    case 'session-go':
    case 'session-repeat':
    case 'session-shorten':
      return runLessonCommand(context, commandId, command)
    case 'close': {
      if (context.record.phase === 'round') return { code: 'round-in-progress' }
      const refusal = await applyChange(context, commandId, closeClass)
      if (refusal !== null) return refusal
      await context.store.closeClass(context.id, context.ownerEpoch, context.recordStore.wallMs())
      // Deferred, so that the acknowledgement is sent before the connection closes.
      setImmediate(() => context.disconnectAll())
      return null
    }
    default:
      if (command.kind === 'end' && hasMissedDebrief(context)) {
        context.round?.closeEnded()
        return null
      }
      if (context.roundLoader.refusal === null) return runRoundCommand(context, commandId, command)
      return command.kind === 'end' ? context.roundLoader.end() : context.roundLoader.refusal
  }
}

/** Returns whether the round has ended, but the write that starts its debrief has failed. */
const hasMissedDebrief = ({ record, round, rounds }: CommandContext): boolean =>
  record.phase === 'round' && round?.number === record.round && round.over && !rounds.isClosing

async function runStartCommand(
  context: CommandContext,
  commandId: CommandOrigin,
  chaos: boolean,
): Promise<ServerError | Rejection | null> {
  if (context.quota.refusal !== null) return context.quota.refusal
  const planError = chaos && context.record.phase === 'briefing' ? validateCustomPlan(context.record) : null
  if (planError !== null) return planError
  const sameSeed = context.newSeed()
  const hadQuestion = context.record.question !== undefined
  return applyChangeSilently(
    context,
    commandId,
    record =>
      startRound(
        missions,
        record,
        record.clusters.map(() => ({
          recordingId: newSecret(),
          seed: sharesSeed(missions, record.setup) ? sameSeed : context.newSeed(),
        })),
        chaos,
        context.connectedIds,
      ),
    // Later changes of the record wait for this, so none of them meets a round that has only half started.
    async ({ playing }) => {
      if (hadQuestion) context.questions.sendToAll()
      if (playing === null) return
      await context.createRound(playing)
      const { round } = context
      if (round === null) return
      await round.run(null)
      logger.info({ class: context.id, round: round.number }, 'Round started.')
    },
  ).finally(() => context.changed())
}
