// Compares what a node knew with the global state, for the debrief and for bets.

import type { DebriefText } from '#text/missions/exactly-once'
import { fail } from '../../../sim/model/assert.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { settleYesNoBet } from '../../kit/play.ts'
import type { BetDefinitions } from '../../kit/play.ts'
import { isBank, purchaseId, unconfirmedPayments } from '../protocol.ts'
import type { Charge, ExactlyOnceTypes } from '../state.ts'

type Global = GlobalState<ExactlyOnceTypes>

// Queries on the global state

/** Returns the bank's true state. */
export const bankOf = ({ nodes }: Global) => nodes.find(({ self }) => isBank(self)) ?? fail('the cluster has no bank')

const isBooked = (global: Global, purchase: string): boolean =>
  bankOf(global).self.disk.ledger.some(entry => entry.purchase === purchase)

/** Returns the charges that the bank is queueing or processing. */
export function bankQueue(global: Global): readonly Charge[] {
  const { self, state } = bankOf(global)
  return state === 'crashed' ? [] : self.memory.queue
}

/**
 * The states of a charge at the bank, in the order of the bet's answers. An `absent` charge was lost or rejected, or is
 * still in flight.
 */
const STATUSES = ['absent', 'queued', 'booked'] as const

/** Returns how far the charges for a purchase have got at the bank. */
export function statusAtBank(global: Global, purchase: string): (typeof STATUSES)[number] {
  if (isBooked(global, purchase)) return 'booked'
  return bankQueue(global).some(charge => charge.purchase === purchase) ? 'queued' : 'absent'
}

/** Returns the booked purchases for which a till is still awaiting confirmation. */
const unconfirmedBookings = (global: Global): { purchase: string; till: NodeId; waitedMs: number }[] =>
  global.nodes.flatMap(({ self, state }) =>
    (state === 'crashed' ? [] : unconfirmedPayments(self))
      .map(({ request, attempts }) => ({
        purchase: purchaseId(request.operation),
        till: self.id,
        waitedMs: self.clockMs - attempts.firstSentAtMs,
      }))
      .filter(({ purchase }) => isBooked(global, purchase)),
  )

// Bets

const purchaseFromValues = ([client = 0, purchaseNumber = 0]: readonly number[]): string =>
  purchaseId({ client, purchaseNumber })

/** Returns the index of a count among the answers "None", "One or two" and "More". */
const answerForCount = (count: number): number => (count === 0 ? 0 : count <= 2 ? 1 : 2)

/** The first two bets are for a till, and the other two for the bank. */
export const createBets = ({ bets, actual }: DebriefText): BetDefinitions<ExactlyOnceTypes> => ({
  story: {
    values(self) {
      const operation = unconfirmedPayments(self)[0]?.request.operation
      return operation === undefined ? null : [operation.client, operation.purchaseNumber]
    },
    question: values => bets.status({ purchase: purchaseFromValues(values) }),
    answers: STATUSES.map(status => bets.statuses[status]),
    settle(global, _self, values) {
      const status = statusAtBank(global, purchaseFromValues(values))
      return { answerIndex: STATUSES.indexOf(status), actual: actual.status[status] }
    },
  },
  line: {
    values: self => (isBank(self) ? null : []),
    question: () => bets.queueLength,
    answers: bets.howMany,
    settle(global) {
      const { length } = bankQueue(global)
      return { answerIndex: answerForCount(length), actual: actual.queueLength({ count: length }) }
    },
  },
  unheard: {
    values: self => (isBank(self) && self.disk.ledger.length > 0 ? [] : null),
    question: () => bets.tillWaiting,
    settle(global) {
      const [first] = unconfirmedBookings(global)
      return settleYesNoBet(first !== undefined, first === undefined ? actual.noTillWaiting : actual.tillWaiting(first))
    },
  },
  clients: {
    values: self => (isBank(self) ? [] : null),
    question: () => bets.clients,
    answers: bets.howMany,
    settle({ nodes }) {
      const count = nodes.flatMap(({ self, state }) => (state === 'crashed' ? [] : self.requests)).length
      return { answerIndex: answerForCount(count), actual: actual.clients({ count }) }
    },
  },
})
