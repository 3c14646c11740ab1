import { surprising } from '../../from-above.ts'
import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { DebriefSpec, DecisionReview, Surprise } from '../../../sim/model/view/screen.ts'
import { isSound } from '../allows.ts'
import { PLACES, hasKey, isBank, purchaseOf, twinOf, unanswered, waiting } from '../state.ts'
import type { Action, BankAction, ExactlyOnce, Self, TillAction } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { bookingsOf, doubles, fateOf, lineOf, unheard } from './truth.ts'
import type { Cluster } from './truth.ts'

/** A silence that lasts so long is no usual way there and back, in ms. */
const SILENCE_MS = 14_000
/** So many letters of one purchase in the line are impatience. */
const CROWD = 3

function reviewTill(
  self: Self,
  action: Extract<TillAction, { request: number }>,
  truth: Cluster,
  { did, was }: DebriefWords,
): DecisionReview | null {
  const request = self.requests.find(({ n }) => n === action.request)
  const tries = self.memory.tries[action.request]
  if (request === undefined || action.kind === 'charge') return null
  const purchase = purchaseOf(request.operation)
  const fate = fateOf(truth, purchase)
  const waited = formatSecondsWithUnit(self.clockMs - (tries?.sinceMs ?? request.atMs), 'whole')
  const review = { knowledge: did[action.kind](purchase, waited), actual: was.fate[fate] }
  switch (action.kind) {
    // After a lost answer the same key is what saves the customer's money.
    case 'again':
      return { ...review, suitedActual: fate !== 'inLine', weight: fate === 'booked' ? 9 : 6 }
    case 'paid':
      return { ...review, suitedActual: fate === 'booked', weight: 1 }
    default:
      return { ...review, suitedActual: fate === 'nowhere', weight: 7 }
  }
}

function reviewBank(
  self: Self,
  action: Extract<BankAction, { kind: 'book' | 'repeat' }>,
  truth: Cluster,
  { did, was }: DebriefWords,
): DecisionReview | null {
  const [charge] = self.memory.line
  if (charge === undefined) return null
  const isNew = bookingsOf(truth, charge.purchase).length === 0
  return {
    knowledge: did[action.kind](charge.key),
    actual: isNew ? was.newPurchase : hasKey(self.disk.book, charge.key) ? was.inBook : was.otherKey,
    suitedActual: isNew === (action.kind === 'book'),
    weight: twinOf(self, charge) === undefined ? 1 : isNew ? 6 : 8,
  }
}

function review(self: Self, action: Action, truth: Cluster, words: DebriefWords): DecisionReview | null {
  const { did, was } = words
  const messages = was.messages(lineOf(truth).length)
  switch (action.kind) {
    case 'book':
    case 'repeat':
      return reviewBank(self, action, truth, words)
    case 'take':
    case 'busy':
      return {
        knowledge: did[action.kind],
        actual: messages,
        suitedActual: isSound(self, action),
        weight: action.kind === 'busy' ? 7 : 2,
      }
    case 'set-backoff':
      return {
        knowledge: did.backoff(formatSecondsWithUnit(action.firstWaitMs), action.growth),
        actual: messages,
        suitedActual: isSound(self, action),
        weight: 9,
      }
    case 'set-places':
      return { knowledge: did.places(action.places), actual: messages, suitedActual: isSound(self, action), weight: 9 }
    default:
      return reviewTill(self, action, truth, words)
  }
}

/** The gravest first. */
function tillSurprise(self: Self, truth: Cluster, say: DebriefWords['headlines']): Surprise | null {
  const twice = doubles(truth)
    .flat()
    .findLast(({ till, key, purchase }) => till === self.id && key !== purchase)
  if (twice !== undefined) return surprising(100, say.newKey(twice.purchase))
  const untrue = self.memory.told.findLast(
    told => (told.kind === 'paid') !== (fateOf(truth, purchaseOf(told)) === 'booked'),
  )
  if (untrue !== undefined)
    return surprising(
      98,
      say[untrue.kind === 'paid' && untrue.booked !== null ? 'misled' : untrue.kind](purchaseOf(untrue)),
    )
  for (const { request, tries } of unanswered(self)) {
    const purchase = purchaseOf(request.operation)
    const copies = lineOf(truth).filter(one => one.purchase === purchase).length
    if (copies >= CROWD) return surprising(80, say.impatient(copies))
    if (self.clockMs - tries.firstAtMs >= SILENCE_MS && fateOf(truth, purchase) === 'booked')
      return surprising(65, say.moved(purchase))
  }
  return null
}

/** The gravest first. */
function bankSurprise(self: Self, truth: Cluster, say: DebriefWords['headlines']): Surprise | null {
  const twice = doubles(truth)
  const sameKey = twice.flatMap(all => all.filter((one, at) => hasKey(all.slice(0, at), one.key))).at(-1)
  if (sameKey !== undefined) return surprising(100, say.bookedTwice(sameKey.key))
  const empty = self.memory.handled.findLast(({ how, key }) => how === 'repeat' && !hasKey(self.disk.book, key))
  if (empty !== undefined) return surprising(98, say.lookedAlike(empty.key))
  if (twice.length > 0) return surprising(85, say.twoKeys)
  if (waiting(self) > PLACES) return surprising(80, say.longLine(waiting(self)))
  const deaf = unheard(truth).find(({ waitedMs }) => waitedMs >= 2 * SILENCE_MS)
  return deaf === undefined ? null : surprising(65, say.unheard(purchaseOf(deaf.request.operation), deaf.till))
}

/** What a node believed and did, beside what was the case. */
export const debriefIn = (words: DebriefWords): DebriefSpec<ExactlyOnce> => ({
  review: (self, action, truth) => review(self, action, truth, words),
  surprise: (self, truth) => (isBank(self) ? bankSurprise : tillSurprise)(self, truth, words.headlines),
  peer(self, peer) {
    const [till, bank] = isBank(self) ? [peer, self] : [self, peer]
    const key = unanswered(till)
      .flatMap(({ tries }) => tries.keys)
      .find(one => hasKey(bank.disk.book, one))
    if (key !== undefined)
      return { actual: (isBank(peer) ? words.was.hadBooked : words.was.waitedFor)(key), differs: true }
    return {
      actual: isBank(peer) ? words.was.messages(peer.memory.line.length) : words.was.clients(peer.requests.length),
      differs: false,
    }
  },
})
