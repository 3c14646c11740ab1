import { inputsCounter } from '#platform'
import { chooseTable, seatOf } from '#shared/classroom/seats.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type { BrowserMessage } from '#shared/wire/parse.ts'
import type { Connection } from '../round/connection.ts'
import type { Identity } from './attendance/admission.ts'
import type { CommandDeduplicator } from './commands/command-deduplicator.ts'
import type { IdleStudents } from './attendance/idle-students.ts'
import type { UserRateLimits } from './attendance/user-rate-limits.ts'
import { runCommand } from './commands/run-command.ts'
import type { CommandContext } from './commands/run-command.ts'
import type { FailureHandler } from './failures.ts'
import type { LessonTimeout } from './lesson-timeout.ts'
import { submitAttack } from './puzzles.ts'
import type { Rejection } from '#shared/wire/rejection.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import { isServerReason } from '#shared/wire/error-text.ts'
import { NotStoredError } from '../round/class-log.ts'
import { instructorAuthor, studentAuthor } from './commands/command-deduplicator.ts'

interface ReceiveContext extends CommandContext {
  readonly commandDeduplicator: CommandDeduplicator
  readonly failures: FailureHandler
  readonly idle: IdleStudents
  readonly rateLimits: UserRateLimits
  readonly lessonTimeout: LessonTimeout
}

const UNCHECKED = 'a forbidden message was let through'

/** Handles a message from a page and replies to it. The caller must already have called `checkPermission`. */
export async function handleMessage(
  session: ReceiveContext,
  who: Identity,
  connection: Connection,
  message: BrowserMessage,
): Promise<void> {
  switch (message.type) {
    case 'ping':
      connection.send('pong', { n: message.body.n })
      // A page that stays open overnight does not join again.
      void session.lessonTimeout.check()
      return
    case 'resync':
      session.roundLoader.request(who.role)
      if (who.role === 'instructor') session.round?.subscribeInstructor(connection)
      else session.seats.sendSnapshot(who.id)
      return
    case 'act':
      assert(who.role === 'student', UNCHECKED)
      return replyWith(connection, message.body.seq, () => submitAction(session, who.id, message.body))
    case 'play': {
      const { seq } = message.body
      assert(who.role === 'student', UNCHECKED)
      session.idle.recordAction(who.id)
      session.seats.returnToStudent(who.id)
      return replyWith(connection, seq, () => Promise.resolve(null))
    }
    case 'table': {
      const { seq, table } = message.body
      assert(who.role === 'student', UNCHECKED)
      return replyWith(connection, seq, () => changeTable(session, who.id, table))
    }
    case 'watch':
      return session.round?.instructorFeed.watch(connection, message.body.cluster)
    case 'look': {
      const { cluster, seat } = message.body
      const snapshot = who.role === 'instructor' ? (session.round?.seatViews.snapshotOf(cluster, seat) ?? null) : null
      if (snapshot !== null) connection.send('looked', { cluster, seat, snapshot })
      return
    }
    case 'answer': {
      const { seq, ...response } = message.body
      assert(who.role === 'student', UNCHECKED)
      return replyWith(connection, seq, async () =>
        session.record.phase !== 'round' || session.rateLimits.takeInput('answer', who.id, session.clock.now())
          ? session.questions.answer(who.id, { author: studentAuthor(who.id), seq }, response)
          : { code: 'too-many-messages' },
      )
    }
    case 'attack':
      assert(who.role === 'student', UNCHECKED)
      return replyWith(connection, message.body.seq, () => submitAttack(session, who.id, message.body))
    case 'propose':
      assert(who.role === 'student', UNCHECKED)
      return replyWith(connection, message.body.seq, () => session.challenges.propose(who.id, message.body))
    case 'command': {
      const { seq, command } = message.body
      assert(who.role === 'instructor', UNCHECKED)
      if (who.rank === 'co' && command.kind === 'close')
        return connection.send('nack', { seq, error: { code: 'only-owner-ends-class' } })
      const commandId = { author: instructorAuthor(who.device), seq }
      return replyWith(connection, seq, () =>
        session.commandDeduplicator.runOnce(commandId, () => runCommand(session, commandId, command)),
      )
    }
  }
}

/** Sets or clears a student's table number. Resolves to null once it is persisted, or to the reason for refusal. */
async function changeTable(session: ReceiveContext, id: string, number: number | null): Promise<ServerError | null> {
  if (!(await session.rateLimits.takeTableChange(id))) return { code: 'too-many-requests' }
  const table = number === null ? undefined : { number, enteredAtMs: session.recordStore.wallMs() }
  const result = await session.recordStore.changeInBatch('table', record => chooseTable(record, id, table))
  if (!result.ok) return result.reason
  session.changed('soon')
  return null
}

/** Submits a student's action. Resolves to null once it is persisted, or to the reason why it was not submitted. */
async function submitAction(
  session: ReceiveContext,
  id: string,
  { seq, round, action }: Extract<BrowserMessage, { type: 'act' }>['body'],
): Promise<ServerError | Rejection | null> {
  session.idle.recordAction(id)
  session.seats.returnToStudent(id)
  // There must be no `await` between this check and the append, or a duplicate of the action could miss the original.
  const author = studentAuthor(id)
  const original = session.log.priorAppend(author, seq)
  if (original !== undefined) return original.then(() => null)
  if (session.roundLoader.refusal !== null) return session.roundLoader.refusal
  const place = seatOf(session.record, id)
  if (session.round === null || session.record.phase !== 'round' || place === null) return { code: 'no-round' }
  if (round !== undefined && round !== session.round.number) return { code: 'round-over' }
  // A page that comes back after an interruption first sends the actions that its student made meanwhile.
  if (!session.round.running && !session.round.isWaitingForStudents) return { code: 'round-paused' }
  if (!session.rateLimits.takeInput('act', id, session.clock.now())) return { code: 'too-many-messages' }
  const refusal = await session.round.act(place.cluster, place.seat, action, { author, seq })
  // The reply does not wait for this. If it fails, the next action tries again.
  if (refusal === null)
    session.newcomers.establish(id).catch((error: unknown) => session.failures.reportBug('An action', error))
  return refusal
}

/**
 * Runs `work` and replies with `ack` if it resolves to null, or with `nack` if it resolves to a reason or throws.
 * Rethrows every error except `NotStoredError`.
 */
export async function replyWith(
  connection: Connection,
  seq: number,
  work: () => Promise<ServerError | Rejection | null>,
): Promise<void> {
  let reason: ServerError | Rejection | null
  try {
    reason = await work()
  } catch (error) {
    if (!(error instanceof NotStoredError)) {
      inputsCounter.inc({ outcome: 'failed' })
      connection.send('nack', {
        seq,
        error: { code: 'internal-error' },
      })
      throw error
    }
    reason = error.reason
  }
  inputsCounter.inc({ outcome: reason === null ? 'acknowledged' : 'refused' })
  if (reason === null) connection.send('ack', { seq })
  else connection.send('nack', isServerReason(reason) ? { seq, error: reason } : { seq, rejection: reason })
}
