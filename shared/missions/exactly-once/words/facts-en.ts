import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { FactWords as Words } from '../../tell-facts.ts'
import type { Action, Message } from '../types.ts'

/** What happens in this mission, for who sees the whole cluster. */
export type FactWords = Words<Action, Message>

const does = {
  charge: 'charges, with the purchase as its key',
  again: 'charges again, with the same key',
  'new-key': 'charges with a new key',
  paid: 'says “paid”',
  unpaid: 'says “not charged”',
  take: 'takes a charge into its line',
  busy: 'turns a charge away',
  book: 'books the charge at its desk',
  repeat: 'takes the charge at its desk for a repetition, and moves no money',
}

export const english: FactWords = {
  decided: (node, action) =>
    action.kind === 'set-backoff'
      ? `${node} sets its first wait to ${formatSecondsWithUnit(action.firstWaitMs)}, and each next one to ${action.growth} times the last.`
      : action.kind === 'set-places'
        ? `${node} lets ${action.places} wait in its line from now on.`
        : `${node} ${does[action.kind]}.`,
  sent: (from, to, message) =>
    message.kind === 'charge'
      ? `${from} asks ${to} to book ${message.amount} under the key ${message.key}.`
      : message.kind === 'booked'
        ? `${from} tells ${to} that ${message.key} is booked.`
        : `${from} tells ${to} that it is too busy for ${message.key}.`,
  arrived: (at, from, message) =>
    message.kind === 'charge'
      ? `${at} gets a charge of ${message.amount} from ${from}, with the key ${message.key}.`
      : message.kind === 'booked'
        ? `${at} hears that ${from} has booked ${message.key}.`
        : `${at} hears that ${from} is too busy for ${message.key}.`,
  rang: (node, timer) =>
    timer === 'desk' ? `${node} has read the letter at its desk.` : `${node} has waited long enough for the bank.`,
}
