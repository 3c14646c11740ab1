import { seatOf } from '#shared/classroom/seats.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type { BrowserMessage } from '#shared/wire/parse.ts'
import type { Page } from '../round/page.ts'
import type { Who } from './attendance/admission.ts'
import type { CommandNumbers } from './commands/command-numbers.ts'
import type { IdleStudents } from './attendance/idle-students.ts'
import { runCommand } from './commands/run-command.ts'
import type { Commandable } from './commands/run-command.ts'
import { answer, authorOf, instructorAuthor } from './reply.ts'
import type { Rejection } from '#shared/wire/refused.ts'
import { placeBet } from './bets.ts'

interface Receiving extends Commandable {
  readonly commandNumbers: CommandNumbers
  readonly idle: IdleStudents
}

const UNCHECKED = 'a forbidden message was let through'

/** Handles a message from a page and replies to it. The caller must already have called `checkPermission`. */
export async function receive(session: Receiving, who: Who, page: Page, message: BrowserMessage): Promise<void> {
  switch (message.type) {
    case 'ping':
      page.send('pong', { n: message.body.n })
      return
    case 'resync':
      session.residency.want(who.role)
      if (who.role === 'host') session.round?.subscribeInstructor(page)
      else session.seats.show(who.id)
      return
    case 'act': {
      const { seq, action } = message.body
      assert(who.role === 'student', UNCHECKED)
      return answer(page, seq, () => act(session, who.id, seq, action))
    }
    case 'play': {
      const { seq } = message.body
      assert(who.role === 'student', UNCHECKED)
      session.idle.acted(who.id)
      session.seats.takeBack(who.id)
      return answer(page, seq, () => Promise.resolve(null))
    }
    case 'look': {
      const { cluster, seat } = message.body
      const snapshot = who.role === 'host' ? (session.round?.seatPages.lookAt(cluster, seat) ?? null) : null
      if (snapshot !== null) page.send('looked', { cluster, seat, snapshot })
      return
    }
    case 'alike':
      if (who.role === 'host') page.send('alike', session.newcomers.countAlike(message.body.student))
      return
    case 'answer': {
      const { seq, ...given } = message.body
      assert(who.role === 'student', UNCHECKED)
      return answer(page, seq, () => session.questions.answer(who.id, { author: authorOf(who.id), seq }, given))
    }
    case 'survey': {
      const { seq, time, choices } = message.body
      assert(who.role === 'student', UNCHECKED)
      return answer(page, seq, () => session.survey.answer(page, time, choices))
    }
    case 'bet': {
      const { seq, ...placed } = message.body
      assert(who.role === 'student', UNCHECKED)
      return answer(page, seq, () => placeBet(session, who.id, seq, placed))
    }
    case 'command': {
      const { seq, command } = message.body
      assert(who.role === 'host', UNCHECKED)
      if (who.rank === 'co' && command.kind === 'close')
        return page.send('nack', { seq, reason: 'Only the host can end the class.' })
      const commanded = { author: instructorAuthor(who.device), seq }
      return answer(page, seq, () =>
        session.commandNumbers.once(commanded, () => runCommand(session, commanded, command)),
      )
    }
  }
}

/** Submits a student's action. Resolves to null once it is persisted, or to the reason why it was not submitted. */
async function act(
  session: Receiving,
  id: string,
  seq: number,
  action: Extract<BrowserMessage, { type: 'act' }>['body']['action'],
): Promise<string | Rejection | null> {
  session.idle.acted(id)
  session.seats.takeBack(id)
  // There must be no `await` between this check and the append, or a duplicate of the action could miss the original.
  const author = authorOf(id)
  const before = session.log.sent(author, seq)
  if (before !== undefined) return before.then(() => null)
  if (session.residency.refusal !== null) return session.residency.refusal
  const at = seatOf(session.record, id)
  if (session.round === null || session.record.phase !== 'round' || at === null) return 'No round is being played.'
  if (!session.round.running) return 'The instructor has paused the round.'
  const refusal = await session.round.act(at.cluster, at.seat, action, { author, seq })
  if (refusal === null) session.newcomers.played(id)
  return refusal
}
