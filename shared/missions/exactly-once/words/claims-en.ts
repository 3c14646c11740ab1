import { formatSeconds } from '../../../invariants/common/format.ts'
import type { InvariantText } from '../../../sim/model/invariant.ts'

export type InvariantsWords = {
  readonly [C in 'no-double-charge' | 'no-lost-payment' | 'no-hidden-charge' | 'short-line']: InvariantText
}

export const english: InvariantsWords = {
  'no-double-charge': {
    statement: 'No purchase is booked twice.',
    prevention: 'Use the purchase as the key at every try, and book only a key that is not in the book on disk.',
    sentence: v =>
      `${v['bank']} booked ${v['purchase']} at ${formatSeconds(v['firstMs'])} and again at ${formatSeconds(v['atMs'])}. ${
        v['newKey'] === null ? 'The key was the same.' : `${v['payer']} had sent it with a new key, ${v['newKey']}.`
      }`,
  },
  'no-lost-payment': {
    statement: 'If a client is told "paid", the payment is on the disk of the bank.',
    prevention: 'A till says "paid" only after "booked". The bank says "booked" only of a key in its book.',
    sentence: v =>
      `${v['till']} said "paid" at ${formatSeconds(v['atMs'])}, but ${v['purchase']} was not booked.${
        v['payer'] === v['till'] ? '' : ` ${v['payer']} had said that it was.`
      }`,
  },
  'no-hidden-charge': {
    statement: 'If a client is told "not charged", no money moves for that purchase.',
    prevention: 'Silence does not mean no. Try again with the same key until the bank answers.',
    sentence: v =>
      `${v['payer']} said "not charged" at ${formatSeconds(v['deniedMs'])}. ${v['bank']} booked ${v['purchase']} at ${formatSeconds(v['bookedMs'])}.`,
  },
  'short-line': {
    statement: 'At most six letters wait behind the desk of the bank.',
    prevention: 'When every place is taken, say "busy".',
    sentence: v =>
      `${v['payer']} took one more letter at ${formatSeconds(v['atMs'])}, so ${v['waiting']} waited behind its desk.`,
  },
}
