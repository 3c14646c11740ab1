import type { InboxMessage } from '../../sim/model/types.ts'
import { isMessage } from '../usual/in-hand.ts'
import { endOf, fits, termAt } from './log.ts'
import { answerTo } from './state.ts'
import type { Append, AppendMessage, Ask, Self } from './types.ts'

/** Which letters lie before the student: rules, cards and drawing must speak of the same one. */

/** A page holds a card out for so long, in ms. */
const WAITS_MS = 20_000

const isSame = (one: Append, other: Append): boolean =>
  one.term === other.term && one.prev.index === other.prev.index && endOf(one) === endOf(other)

/** Whether the log has come to hold all that a letter says, by a later letter that the student has answered. */
export const isOvertaken = (self: Self, { n, body }: AppendMessage): boolean =>
  answerTo(self, body) === 'take' &&
  endOf(body) <= self.disk.log.length &&
  (body.commands.length === 0 ||
    self.inbox.some(one => one.n > n && one.handled && isMessage(one, 'append') && endOf(one.body) >= endOf(body)))

/** Whether a letter does not fit, and the node has said no to its leader since it last took entries. */
export const isRefusedAgain = (self: Self, { body }: AppendMessage): boolean =>
  self.memory.refused?.term === body.term && answerTo(self, body) === 'refuse'

/** Whether a letter that does not fit lay there when the node said no to another: that no speaks for both. */
export const isCovered = (self: Self, message: AppendMessage): boolean =>
  isRefusedAgain(self, message) && message.n <= (self.memory.refused?.letter ?? 0)

/** The leader's letter to decide on: the oldest that waits, since later ones build on it. Of copies the last counts. */
export function appendInHand(self: Self): AppendMessage | null {
  const messages = self.inbox.filter(one => isMessage(one, 'append'))
  const latestOf = (message: AppendMessage): AppendMessage =>
    messages.findLast(one => isSame(one.body, message.body)) ?? message
  for (const first of messages) {
    const message = latestOf(first)
    if (first.handled || message.handled || message.body.term < self.disk.term) continue
    if (self.clockMs - message.atMs < WAITS_MS && !isOvertaken(self, message) && !isCovered(self, message))
      return message
  }
  return null
}

/** Whether a letter that does not fit may yet: an earlier one that does still waits for the student. */
export const isEarly = (self: Self, { n }: AppendMessage): boolean =>
  self.inbox.some(
    one =>
      one.n < n &&
      !one.handled &&
      isMessage(one, 'append') &&
      self.clockMs - one.atMs < WAITS_MS &&
      one.body.term === self.disk.term &&
      fits(self.disk.log, one.body) &&
      termAt(self.disk.log, endOf(one.body)) !== one.body.of &&
      one.body.commands.length > 0,
  )

/** Requests for votes in the own term while nobody leads it, oldest first. */
export const asksOf = ({ inbox, disk, memory }: Self): InboxMessage<Ask>[] =>
  memory.leader === null
    ? inbox.filter(one => isMessage(one, 'ask-vote')).filter(({ body }) => body.term === disk.term)
    : []
