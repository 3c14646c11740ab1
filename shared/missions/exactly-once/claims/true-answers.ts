import type { Table } from '../../../invariants/common/table.ts'
import { exercisedByEach } from '../../../invariants/common/coverage.ts'
import { sortWitness } from '../../../invariants/common/witness.ts'
import type { Invariant, Checker } from '../../../sim/model/invariant.ts'
import { purchaseOf } from '../state.ts'
import type { Message, Reply } from '../types.ts'
import { english } from '../words/claims-en.ts'
import { deedOf, newBooked, readBook } from './booked.ts'
import type { Booked, Deed } from './booked.ts'

/** What a till tells its customer is true of the bank's book: “paid” now, and “not charged” for ever. */

/** `said`: the bank's first “booked” of each key. */
type Paid = { booked: Booked; said: Table<Deed> }

/** The effect happens at least once. Where the till only passed on the bank's word, the bank is at fault. */
export const noLostPayment: Invariant<Paid> = {
  ...english['no-lost-payment'],
  severity: 'severe',
  concept: 'at least once',
  init: () => ({ booked: newBooked(), said: {} }),
  folds: {
    stored: ({ booked }, fact) => void readBook(booked, fact),
    sent({ said }, fact) {
      const { kind, key } = fact.body as Message
      if (kind === 'booked') said[key] ??= deedOf(fact)
    },
    replied({ booked, said }, fact, judge) {
      const reply = fact.reply as Reply
      const purchase = purchaseOf(reply)
      if (reply.kind !== 'paid' || booked.first[purchase] !== undefined) return
      const word = reply.booked === null ? undefined : said[reply.booked]
      judge.reportViolation(purchase, sortWitness(word?.fact ?? fact.n, fact.n), {
        purchase,
        till: fact.node,
        atMs: fact.atMs,
        payer: word?.node ?? fact.node,
      })
    },
  },
  coverage: exercisedByEach({ replied: ({ reply }) => (reply.kind === 'paid' ? reply : null) }),
}

/** `denied`: by purchase. */
type Unpaid = { booked: Booked; denied: Table<Deed> }

function compare({ booked, denied }: Unpaid, purchase: string, judge: Checker): void {
  const booking = booked.first[purchase]
  const denial = denied[purchase]
  if (booking === undefined || denial === undefined) return
  judge.reportViolation(purchase, sortWitness(booking.fact, denial.fact), {
    purchase,
    bank: booking.node,
    bookedMs: booking.atMs,
    deniedMs: denial.atMs,
    payer: denial.node,
  })
}

/** Silence is not failure: a charge that has left may have been booked, or may be yet. */
export const noHiddenCharge: Invariant<Unpaid> = {
  ...english['no-hidden-charge'],
  severity: 'severe',
  concept: 'at most once',
  init: () => ({ booked: newBooked(), denied: {} }),
  folds: {
    stored(state, fact, judge) {
      for (const { purchase } of readBook(state.booked, fact)) compare(state, purchase, judge)
    },
    replied(state, fact, judge) {
      const reply = fact.reply as Reply
      if (reply.kind !== 'unpaid') return
      state.denied[purchaseOf(reply)] = deedOf(fact)
      compare(state, purchaseOf(reply), judge)
    },
  },
  // A till makes something of a silence.
  coverage: exercisedByEach({
    acted: ({ action }) => (action.kind === 'again' || action.kind === 'unpaid' ? action : null),
  }),
}
