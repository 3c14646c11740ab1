// Choose up to which price an isolated node gives buyers its stale balance. A limit of 0 is always consistent, and one
// of the whole balance always available. Between them, the node weighs each request by what a wrong answer would cost
// (Brewer, "CAP twelve years later", 2012, on cash machines).

import { texts } from '#text/challenges/cap'
import { PRICE_LIMIT_MAX } from '../missions/cap/protocol.ts'
import { balanceOf, COIN_VALUE, ledgerOf } from '../missions/cap/state.ts'
import type { CapTypes, Ledgers } from '../missions/cap/state.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { RequestId } from '../sim/model/types.ts'
import type { ChallengeDefinition } from './challenge.ts'
import { percentOf } from './statistics.ts'

/** A client who asked for the balance before a purchase. */
interface Buyer {
  price: number
  /** What the account held when the buyer asked. */
  trueBalance: number
  /** The balance that the buyer was given, or null if it got none. */
  answer: number | null
}

function listBuyers(facts: readonly Fact<CapTypes>[]): Buyer[] {
  const buyers = new Map<RequestId, Buyer>()
  const trueLedgers: Ledgers = {}
  for (const fact of facts) {
    if (fact.kind === 'stored') trueLedgers[fact.node] = ledgerOf(fact.disk.ledgers, fact.node)
    if (fact.kind === 'requested' && fact.operation.kind === 'balance')
      buyers.set(fact.request, { price: fact.operation.price ?? 0, trueBalance: balanceOf(trueLedgers), answer: null })
    if (fact.kind !== 'replied' || fact.reply.kind !== 'balance') continue
    const buyer = buyers.get(fact.request)
    if (buyer) buyer.answer = fact.reply.amount
  }
  return [...buyers.values()]
}

const isRefused = ({ answer }: Buyer): boolean => answer === null

const isMisled = ({ price, trueBalance, answer }: Buyer): boolean =>
  answer !== null && trueBalance < price && price <= answer

export const challenge: ChallengeDefinition<CapTypes, 'priceLimit'> = {
  version: 1,
  text: texts,
  seed: 7_401,
  durationMs: 300_000,
  sliders: {
    priceLimit: {
      label: texts.priceLimit,
      unit: 'count',
      min: 0,
      max: PRICE_LIMIT_MAX,
      step: COIN_VALUE,
      ticks: [0, 20, 40, 60, 80, 100],
    },
  },
  start: { priceLimit: PRICE_LIMIT_MAX },
  solution: { priceLimit: 65 },
  goal: [
    {
      title: texts.refusedShare,
      unit: 'percent',
      objective: { atMost: 40 },
      harder: { atMost: 30 },
      ticks: [0, 20, 40, 60, 80],
    },
    { title: texts.misledShare, unit: 'percent', objective: { atMost: 10 }, ticks: [0, 10, 20, 30, 40] },
  ],
  describeSetting: texts.setting,
  actions: setting => [{ kind: 'set-price-limit', ...setting }],
  measure(facts) {
    const buyers = listBuyers(facts)
    const total = buyers.length
    const refused = { count: buyers.filter(isRefused).length, total }
    const misled = { count: buyers.filter(isMisled).length, total }
    return {
      metrics: [
        { value: percentOf(refused.count, total), sentence: texts.refused(refused) },
        { value: percentOf(misled.count, total), sentence: texts.misled(misled) },
      ],
      evidence: [
        {
          slider: 'priceLimit',
          caption: texts.prices,
          describeMarked: texts.misledBuyers,
          metric: 1,
          riskySide: 'above',
          isShadeInCaption: true,
          samples: buyers.map(buyer => ({ value: buyer.price, isMarked: isMisled(buyer) })),
        },
        {
          slider: 'priceLimit',
          caption: texts.trueBalances,
          samples: buyers.map(buyer => ({ value: buyer.trueBalance, isMarked: false })),
        },
      ],
    }
  },
}
