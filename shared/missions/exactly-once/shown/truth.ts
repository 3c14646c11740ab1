import { fail } from '../../../sim/model/assert.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { isBank, purchaseOf, unanswered } from '../state.ts'
import type { Payment } from '../state.ts'
import type { Charge, ExactlyOnce } from '../types.ts'

/** What is the case at the bank and at the tills, for bets and for hindsight. */

export type Cluster = GlobalState<ExactlyOnce>

const bankOf = ({ nodes }: Cluster) => nodes.find(({ self }) => isBank(self)) ?? fail('a cluster has a bank')

export const bookingsOf = (truth: Cluster, purchase: string): Charge[] =>
  bankOf(truth).self.disk.book.filter(one => one.purchase === purchase)

/** The letters at the desk and behind it. A crashed bank has none. */
export function lineOf(truth: Cluster): readonly Charge[] {
  const { self, state } = bankOf(truth)
  return state === 'crashed' ? [] : self.memory.line
}

/** Which story is the true one. `nowhere`: the charge is lost, turned away, or still on its way. */
export type Fate = 'booked' | 'inLine' | 'nowhere'
export const fateOf = (truth: Cluster, purchase: string): Fate =>
  bookingsOf(truth, purchase).length > 0
    ? 'booked'
    : lineOf(truth).some(one => one.purchase === purchase)
      ? 'inLine'
      : 'nowhere'

/** What running tills still wait for, though it is booked. */
export const unheard = (truth: Cluster): (Payment & { till: NodeId; waitedMs: number })[] =>
  truth.nodes.flatMap(({ self, state }) =>
    (state === 'crashed' ? [] : unanswered(self))
      .filter(({ request }) => fateOf(truth, purchaseOf(request.operation)) === 'booked')
      .map(one => ({ ...one, till: self.id, waitedMs: self.clockMs - one.tries.firstAtMs })),
  )

/** The bookings of each purchase that has more than one. */
export function doubles(truth: Cluster): Charge[][] {
  const byPurchase = new Map<string, Charge[]>()
  for (const one of bankOf(truth).self.disk.book)
    byPurchase.set(one.purchase, [...(byPurchase.get(one.purchase) ?? []), one])
  return [...byPurchase.values()].filter(bookings => bookings.length > 1)
}
