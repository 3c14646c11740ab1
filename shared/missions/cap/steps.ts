import type { ClockMs, InboxMessage, NodeEvent, NodeId } from '../../sim/model/types.ts'
import { lentBy, ownPart, partOf } from './account.ts'
import { heldCount } from './chat.ts'
import { markingGains } from './prices.ts'
import { inquiryOf, isSilent, timeOf, unanswered } from './state.ts'
import type { Action, Cap, Message, Request, Self } from './types.ts'

/** What a node that plays well does next for a customer, and what else it could do with a good conscience. */

export type Step = Exclude<Extract<Action, { request: number }>['kind'], 'show-all'>

/** With less time than this a loan would seldom come before the customer leaves, in ms. */
const LOAN_MS_MIN = 7_000
/** A node that waits for something stops so long before its customer leaves, in ms. */
const LAST_MS = 3_000

/** What the own part lacks to pay a customer; nothing or less where it is enough. */
export const lackOf = (self: Self, { operation }: Request): number =>
  operation.kind === 'withdraw' ? operation.amount - ownPart(self) : 0

/** The peers who may lend for a customer: they are heard, hold something and were not asked yet. The richest first. */
export function lendersFor(self: Self, request: Request): NodeId[] {
  const { lists } = self.disk
  const asked = inquiryOf(self, request)?.asked ?? []
  return self.peers
    .filter(peer => !isSilent(self, peer) && !asked.includes(peer) && partOf(lists, peer) > 0)
    .toSorted((a, b) => partOf(lists, b) - partOf(lists, a))
}

/**
 * What a node lends on a letter: what is asked and was not lent yet, as far as its part goes. It keeps what it can pay
 * to a customer of its own, or a loan would be lent on before it was paid out.
 */
export function loanOn(self: Self, { from, body }: InboxMessage<Message>): number {
  if (body.kind !== 'ask-loan') return 0
  const spare = self.requests.reduce(
    (left, { operation }) =>
      operation.kind === 'withdraw' && operation.amount <= left ? left - operation.amount : left,
    ownPart(self),
  )
  return Math.max(0, Math.min(spare, body.total - lentBy(self.disk.lists, self.id, from)))
}

/** The peer whose loan for a customer has not come yet, however long ago it was asked. */
export function lenderAwaited(self: Self, request: Request): NodeId | null {
  const inquiry = inquiryOf(self, request)
  const last = inquiry?.asked.at(-1)
  return last === undefined || inquiry?.answered.includes(last) === true ? null : last
}

/** Until when the node waits for its peers; null where it has asked nobody, or was answered. */
export function waitsUntilMs(self: Self, request: Request): ClockMs | null {
  const inquiry = inquiryOf(self, request)
  const lastMs = request.deadlineAtMs - LAST_MS
  if (inquiry === undefined) return null
  if (request.operation.kind === 'balance') return Math.min(lastMs, request.atMs + self.disk.policy.patienceMs)
  return lenderAwaited(self, request) === null ? null : Math.min(lastMs, inquiry.askedAtMs + timeOf(self, 'loanMs'))
}

const isWaiting = (self: Self, request: Request): boolean => self.clockMs < (waitsUntilMs(self, request) ?? -Infinity)

const canBorrow = (self: Self, request: Request): boolean =>
  request.deadlineAtMs - self.clockMs >= LOAN_MS_MIN &&
  lendersFor(self, request).reduce((sum, peer) => sum + partOf(self.disk.lists, peer), 0) >= lackOf(self, request)

function withdrawalStep(self: Self, request: Request): Step | null {
  const lack = lackOf(self, request)
  if (lack <= 0) return 'pay'
  if (isWaiting(self, request)) return null
  if (canBorrow(self, request)) return 'borrow'
  return lack <= self.disk.policy.credit ? 'pay' : 'refuse'
}

function balanceStep(self: Self, request: Request): Step | null {
  if (inquiryOf(self, request) === undefined) return 'ask-all'
  const missing = unanswered(self, request)
  if (missing.length === 0) return 'say-sure'
  if (isWaiting(self, request) && !missing.some(peer => isSilent(self, peer))) return null
  return markingGains(self.timings) >= 0 ? 'say-so-far' : 'refuse'
}

/** Null while it is best to wait. */
export function stepOf(self: Self, request: Request): Step | null {
  switch (request.operation.kind) {
    case 'withdraw':
      return withdrawalStep(self, request)
    case 'balance':
      return balanceStep(self, request)
    case 'read':
      return heldCount(self) > 0 ? 'hold-back' : 'show'
    case 'deposit':
    case 'post':
      return request.operation.kind
  }
}

/** The customers that an event may have made ready: the one who came, or else any. */
export const concernedBy = (self: Self, event: NodeEvent<Cap>): readonly Request[] =>
  event.on === 'request' ? self.requests.filter(({ n }) => n === event.request.n) : self.requests

/** Whether a node that plays well may let a customer wait now. A silent peer may be back in a moment. */
const mayWait = (self: Self, request: Request): boolean => {
  const step = stepOf(self, request)
  return step === null || (step !== 'pay' && step !== 'say-sure' && isWaiting(self, request))
}

function allowsFor(self: Self, request: Request, action: Action): boolean {
  const step = stepOf(self, request)
  switch (action.kind) {
    // A credit that the node has set is a gamble all the same.
    case 'pay':
      return lackOf(self, request) <= 0
    case 'borrow':
      return lackOf(self, request) > 0 && lendersFor(self, request).includes(action.from)
    case 'refuse':
      return step === 'refuse' || (step === 'say-so-far' && markingGains(self.timings) === 0)
    case 'show':
    case 'hold-back':
      return true
    case 'show-all':
      return step === 'show'
    default:
      return action.kind === step
  }
}

/** What a node that plays well could have done, with what it knew and at the prices of its round. */
export function allows(self: Self, event: NodeEvent<Cap>, action: Action | 'nothing'): boolean {
  if (action === 'nothing') {
    const isAsked = event.on === 'message' && ['ask-loan', 'ask-lists'].includes(event.message.body.kind)
    return !isAsked && concernedBy(self, event).every(request => mayWait(self, request))
  }
  if (action.kind === 'set-policy') return action.credit === 0
  if (!('request' in action)) return action.kind !== 'lend-and-keep'
  const request = self.requests.find(({ n }) => n === action.request)
  return request !== undefined && allowsFor(self, request, action)
}
