import type { DebriefSpec, DecisionReview, Surprise, GlobalState } from '../../../sim/model/view/screen.ts'
import { inReach } from '../../from-above.ts'
import { balanceOf, ownPart, partOf } from '../account.ts'
import { heldCount } from '../chat.ts'
import { unanswered } from '../state.ts'
import { lackOf, stepOf } from '../steps.ts'
import type { Action, Cap, Request, Self } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { postsLacked, trueBalance, trueLists } from './truth.ts'

function reviewFor(
  self: Self,
  request: Request,
  action: Action,
  truth: GlobalState<Cap>,
  { did, was }: DebriefWords,
): DecisionReview | null {
  const { operation } = request
  const real = trueBalance(truth)
  const known = balanceOf(self.disk.lists)
  const reached = inReach(truth, self.id)
  const isCut = reached.length < truth.nodes.length
  const reach = was.reach(reached.length, truth.nodes.length)
  const amount = operation.kind === 'withdraw' ? operation.amount : 0
  const missing = unanswered(self, request).length
  const step = stepOf(self, request)
  /** Why a balance needed neither a mark nor a refusal. */
  const needless = step === 'say-sure' ? was.allAnswered : step === null && !isCut ? was.couldWait : null
  switch (action.kind) {
    case 'pay':
      return {
        knowledge: did.pay(amount, ownPart(self)),
        actual: was.balance(real),
        suitedActual: real >= amount,
        weight: isCut ? 5 : 1,
      }
    case 'borrow': {
      const part = partOf(trueLists(truth), action.from)
      const isHeard = reached.includes(action.from)
      return {
        knowledge: did.borrow(lackOf(self, request), action.from),
        actual: isHeard ? was.part(action.from, part) : was.outOfReach(action.from),
        suitedActual: isHeard && part > 0,
        weight: isCut ? 6 : 3,
      }
    }
    case 'say-sure':
      // What was done while all were asked may be missed: it was not finished before the question.
      return missing === 0
        ? { knowledge: did.sure(known, 0), actual: was.allCounted, suitedActual: true, weight: 2 }
        : { knowledge: did.sure(known, missing), actual: was.balance(real), suitedActual: real === known, weight: 1 }
    case 'say-so-far':
      if (needless !== null) return { knowledge: did.soFar(known), actual: needless, suitedActual: false, weight: 4 }
      return {
        knowledge: did.soFar(known),
        actual: real === known ? reach : was.balance(real),
        suitedActual: isCut || real !== known,
        weight: real === known ? 4 : 8,
      }
    case 'hold-back':
    case 'show-all':
      if (heldCount(self) === 0) return null
      return {
        knowledge: did[action.kind],
        actual: was.parentElsewhere,
        suitedActual: action.kind === 'hold-back',
        weight: 7,
      }
    case 'refuse':
      if (operation.kind === 'balance')
        return {
          knowledge: did.noBalance,
          actual: needless ?? reach,
          suitedActual: isCut && needless === null,
          weight: 4,
        }
      if (operation.kind !== 'withdraw')
        return { knowledge: did.turnAway, actual: was.neededNobody, suitedActual: false, weight: 1 }
      return {
        knowledge: did.noMoney(amount, ownPart(self)),
        actual: real >= amount && (step === null || step === 'borrow') ? was.timeForLoan : was.balance(real),
        suitedActual: real < amount,
        weight: 7,
      }
    default:
      return null
  }
}

/** The ways in which a node's picture goes wrong here, the worst first. */
function surpriseOf(self: Self, truth: GlobalState<Cap>, { believed, was }: DebriefWords): Surprise | null {
  const real = trueBalance(truth)
  const known = balanceOf(self.disk.lists)
  const lacked = postsLacked(truth, self)
  const isCut = inReach(truth, self.id).length < truth.nodes.length
  if (real < 0 && known >= 0) return { headline: [believed.balance(known), was.overdrawn(-real)], weight: 98 }
  if (self.disk.kept > 0) return { headline: [believed.part(ownPart(self)), was.lentAway(self.disk.kept)], weight: 85 }
  if (real !== known && isCut)
    return {
      headline: [believed.balance(known), was.balance(real)],
      weight: 55 + Math.min(25, Math.floor(Math.abs(real - known) / 2)),
    }
  if (heldCount(self) > 0) return { headline: [believed.reply, was.parentElsewhere], weight: isCut ? 60 : 15 }
  if (lacked > 0) return { headline: [believed.chat, was.posts(lacked)], weight: Math.min(70, 6 * lacked) }
  return real === known ? null : { headline: [believed.balance(known), was.balance(real)], weight: 10 }
}

/** What a node believed and did, beside what was the case. */
export const debriefIn = (words: DebriefWords): DebriefSpec<Cap> => ({
  review(self, action, truth) {
    const { did, was } = words
    if (action.kind === 'lend-and-keep')
      return { knowledge: did.lendAndKeep, actual: was.countedTwice, suitedActual: false, weight: 1 }
    if (action.kind === 'set-policy')
      return {
        knowledge: did.credit(action.credit),
        actual: action.credit === 0 ? was.neverOverdrawn : was.mayOverdraw(action.credit),
        suitedActual: action.credit === 0,
        weight: 9,
      }
    const request = 'request' in action ? self.requests.find(({ n }) => n === action.request) : undefined
    return request === undefined ? null : reviewFor(self, request, action, truth, words)
  },
  surprise: (self, truth) => surpriseOf(self, truth, words),
  peer(self, peer) {
    const part = partOf(peer.disk.lists, peer.id)
    return { actual: words.was.holds(part), differs: part !== partOf(self.disk.lists, peer.id) }
  },
})
