import { withLatest } from '../usual/latest.ts'
import { nonBreaking } from '../../i18n/format.ts'
import { fail } from '../../sim/model/assert.ts'
import { integerField, requestField } from '../../sim/model/fields.ts'
import type { Effects, Mission } from '../../sim/model/mission.ts'
import { GROWTH, isBank, payments, purchaseOf } from './state.ts'
import { PRICES } from './types.ts'
import type { ExactlyOnce, Reply, Self, TillAction, Tries } from './types.ts'
import type { OnceWords } from './words/en.ts'
import { isRequest, requestOf } from '../usual/in-hand.ts'
import type { On } from '../usual/in-hand.ts'

const triesOn = (self: Self, on: On<ExactlyOnce>): Tries | undefined =>
  isRequest(on) ? self.memory.tries[on.n] : undefined
const isUnanswered = (self: Self, on: On<ExactlyOnce>): boolean => triesOn(self, on)?.booked === null

/** A key that nobody has used: of the request, the till and the try, such as `k4C2`. */
const freshKey = (self: Self, n: number): string => `k${n}${self.id}${(self.memory.tries[n]?.keys.length ?? 0) + 1}`

function sendCharge(self: Self, n: number, key: string, out: Effects<ExactlyOnce>): void {
  const { operation } = requestOf(self, n)
  const { keys = [], firstAtMs = self.clockMs, booked = null } = self.memory.tries[n] ?? {}
  // What was tried for customers who have left is forgotten.
  self.memory.tries = Object.fromEntries(payments(self).map(one => [one.request.n, one.tries]))
  self.memory.tries[n] = { keys: [...keys, key], firstAtMs, sinceMs: self.clockMs, isBusy: false, booked }
  out.send(operation.bank, {
    kind: 'charge',
    key,
    till: self.id,
    customer: operation.customer,
    amount: PRICES[operation.item],
    purchase: purchaseOf(operation),
  })
}

function answer(self: Self, n: number, kind: Reply['kind'], out: Effects<ExactlyOnce>): void {
  const waits = requestOf(self, n)
  const { customer: client, number } = waits.operation
  const { keys = [], booked = null } = self.memory.tries[n] ?? {}
  const reply = { kind, customer: client, number, booked }
  delete self.memory.tries[n]
  self.memory.told = withLatest(self.memory.told, { ...reply, keys })
  out.reply(waits, reply)
}

/** The verbs of a till. */
export function tillActionsIn(say: OnceWords['keys']): Pick<Mission<ExactlyOnce>['actions'], TillAction['kind']> {
  const onTicket = { role: 'till', fields: { request: requestField() } }
  return {
    charge: {
      ...onTicket,
      shortcut: 2,
      label: () => say.charge,
      consequence: (_self, on) => (isRequest(on) ? say.withKey(nonBreaking(purchaseOf(on.operation))) : ''),
      isOffered: (self, on) => isRequest(on) && triesOn(self, on) === undefined,
      refusal: (self, action) => (self.memory.tries[action.request] === undefined ? null : { code: 'charged-already' }),
      perform: (self, { request: n }, out) => sendCharge(self, n, purchaseOf(requestOf(self, n).operation), out),
    },
    paid: {
      ...onTicket,
      shortcut: 1,
      label: () => say.paid,
      consequence: (self, on) => (isUnanswered(self, on) ? say.nobodyTold : say.bankTold),
      isOffered: (self, on) => triesOn(self, on) !== undefined,
      warning: (self, action) => ((self.memory.tries[action.request]?.booked ?? null) === null ? say.notBooked : null),
      perform: (self, action, out) => answer(self, action.request, 'paid', out),
    },
    again: {
      ...onTicket,
      shortcut: 2,
      label: () => say.again,
      consequence: (self, on) => say.sameKey(nonBreaking(triesOn(self, on)?.keys.at(-1) ?? '')),
      isOffered: isUnanswered,
      refusal: (self, action) => (self.memory.tries[action.request] === undefined ? { code: 'charge-first' } : null),
      perform: (self, { request: n }, out) =>
        sendCharge(self, n, self.memory.tries[n]?.keys.at(-1) ?? fail('refused before'), out),
    },
    'new-key': {
      ...onTicket,
      shortcut: 3,
      label: () => say.anew,
      consequence: (self, on) => (isRequest(on) ? say.newKey(freshKey(self, on.n)) : ''),
      isOffered: isUnanswered,
      perform: (self, { request: n }, out) => sendCharge(self, n, freshKey(self, n), out),
    },
    unpaid: {
      ...onTicket,
      shortcut: 4,
      label: () => say.unpaid,
      consequence: () => say.nobodyTold,
      isOffered: isUnanswered,
      perform: (self, action, out) => answer(self, action.request, 'unpaid', out),
    },
    'set-backoff': {
      role: 'till',
      fields: {
        firstWaitMs: integerField(say.firstWait, 'ms', 2_000, 40_000, 12_000, 1_000),
        growth: integerField(say.growth, '×', 1, 3, GROWTH),
      },
      label: () => say.setBackoff,
      currentValues: ({ disk: { firstWaitMs, growth } }) => ({ firstWaitMs, growth }),
      // A slider at L3. Below it each wait is the student's own decision.
      isOffered: () => false,
      refusal: self => (isBank(self) ? { code: 'other-role' } : null),
      perform(self, { firstWaitMs, growth }, out) {
        Object.assign(self.disk, { firstWaitMs, growth })
        out.sync()
      },
    },
  }
}
