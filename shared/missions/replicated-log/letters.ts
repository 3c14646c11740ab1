import type { Letter } from '../../sim/model/types.ts'
import { isLetter } from '../usual/in-hand.ts'
import { endOf, fits, termAt } from './log.ts'
import { answerTo } from './state.ts'
import type { Append, AppendLetter, Ask, Self } from './types.ts'

/** Which letters lie before the student: rules, cards and drawing must speak of the same one. */

/** A page holds a card out for so long, in ms. */
const WAITS_MS = 20_000

const isSame = (one: Append, other: Append): boolean =>
  one.term === other.term && one.prev.index === other.prev.index && endOf(one) === endOf(other)

/** Whether the log has come to hold all that a letter says, by a later letter that the student has answered. */
export const isOvertaken = (self: Self, { n, message }: AppendLetter): boolean =>
  answerTo(self, message) === 'take' &&
  endOf(message) <= self.disk.log.length &&
  (message.commands.length === 0 ||
    self.inbox.some(one => one.n > n && one.handled && isLetter(one, 'append') && endOf(one.message) >= endOf(message)))

/** Whether a letter does not fit, and the node has said no to its leader since it last took entries. */
export const isRefusedAgain = (self: Self, { message }: AppendLetter): boolean =>
  self.memory.refused?.term === message.term && answerTo(self, message) === 'refuse'

/** Whether a letter that does not fit lay there when the node said no to another: that no speaks for both. */
export const isCovered = (self: Self, letter: AppendLetter): boolean =>
  isRefusedAgain(self, letter) && letter.n <= (self.memory.refused?.letter ?? 0)

/** The leader's letter to decide on: the oldest that waits, since later ones build on it. Of copies the last counts. */
export function appendInHand(self: Self): AppendLetter | null {
  const letters = self.inbox.filter(one => isLetter(one, 'append'))
  const latestOf = (letter: AppendLetter): AppendLetter =>
    letters.findLast(one => isSame(one.message, letter.message)) ?? letter
  for (const first of letters) {
    const letter = latestOf(first)
    if (first.handled || letter.handled || letter.message.term < self.disk.term) continue
    if (self.clockMs - letter.atMs < WAITS_MS && !isOvertaken(self, letter) && !isCovered(self, letter)) return letter
  }
  return null
}

/** Whether a letter that does not fit may yet: an earlier one that does still waits for the student. */
export const isEarly = (self: Self, { n }: AppendLetter): boolean =>
  self.inbox.some(
    one =>
      one.n < n &&
      !one.handled &&
      isLetter(one, 'append') &&
      self.clockMs - one.atMs < WAITS_MS &&
      one.message.term === self.disk.term &&
      fits(self.disk.log, one.message) &&
      termAt(self.disk.log, endOf(one.message)) !== one.message.of &&
      one.message.commands.length > 0,
  )

/** Requests for votes in the own term while nobody leads it, oldest first. */
export const asksOf = ({ inbox, disk, memory }: Self): Letter<Ask>[] =>
  memory.leader === null
    ? inbox.filter(one => isLetter(one, 'ask-vote')).filter(({ message }) => message.term === disk.term)
    : []
