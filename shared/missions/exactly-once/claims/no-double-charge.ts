import type { Table } from '../../../invariants/common/table.ts'
import { defineCoverage } from '../../../invariants/common/coverage.ts'
import { sortWitness } from '../../../invariants/common/witness.ts'
import type { Invariant } from '../../../sim/model/invariant.ts'
import type { Message } from '../types.ts'
import { english } from '../words/claims-en.ts'
import { deedOf, newBooked, readBook } from './booked.ts'
import type { Booked, Deed } from './booked.ts'

interface State {
  booked: Booked
  /** Keys that are not the name of their purchase: who sent each first. */
  madeUp: Table<Deed>
}

/** The desk finishes with a purchase for the second time, one way or the other. */
const repetitionsTry = defineCoverage<{ booked: Booked; answered: Table<true> }>({
  init: () => ({ booked: newBooked(), answered: {} }),
  folds: {
    stored(state, fact) {
      state.exercisedCount += readBook(state.booked, fact).filter(({ isFirst }) => !isFirst).length
    },
    sent(state, fact) {
      const { kind, key } = fact.body as Message
      if (kind !== 'booked') return
      if (state.answered[key] === true) state.exercisedCount++
      state.answered[key] = true
    },
  },
})

/**
 * The effect happens at most once, however often its message comes (Birrell and Nelson, “Implementing remote procedure
 * calls”, 1984). With one key twice the bank is at fault; with two keys the till that made one up.
 */
export const noDoubleCharge: Invariant<State> = {
  ...english['no-double-charge'],
  severity: 'severe',
  concept: 'idempotency',
  init: () => ({ booked: newBooked(), madeUp: {} }),
  folds: {
    sent({ madeUp }, fact) {
      const message = fact.body as Message
      if (message.kind === 'charge' && message.key !== message.purchase) madeUp[message.key] ??= deedOf(fact)
    },
    stored({ booked, madeUp }, fact, judge) {
      for (const { purchase, key, place, isFirst } of readBook(booked, fact)) {
        const first = booked.first[purchase]
        if (isFirst || first === undefined) continue
        const odd = key === purchase ? first.key : key
        const made = key === first.key ? undefined : madeUp[odd]
        judge.reportViolation(`${purchase} ${place}`, sortWitness(first.fact, fact.n, made?.fact ?? fact.n), {
          purchase,
          bank: fact.node,
          firstMs: first.atMs,
          atMs: fact.atMs,
          newKey: made === undefined ? null : odd,
          payer: made?.node ?? fact.node,
        })
      }
    },
  },
  coverage: repetitionsTry,
}
