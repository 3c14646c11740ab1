import { WRONG_COSTS } from '../../sim/model/limits.ts'
import type { Timings } from '../../sim/model/types.ts'
import type { Reply } from './types.ts'

/**
 * What each way of answering in a cut costs, in customers served. Which way is best is no theorem: it follows from
 * these prices, and the class may change them. A wrong answer costs so much that even the smallest credit does not pay.
 */
export const USUAL_PRICES = { refusedCosts: 2, markedCosts: 1, [WRONG_COSTS]: 60 } as const
export type Prices = { readonly [name in keyof typeof USUAL_PRICES]: number }
/** The highest price of an honest answer. */
export const PRICE_MAX = 10

export const pricesIn = (round: Timings): Prices => ({
  refusedCosts: round['refusedCosts'] ?? USUAL_PRICES.refusedCosts,
  markedCosts: round['markedCosts'] ?? USUAL_PRICES.markedCosts,
  wrongCosts: round[WRONG_COSTS] ?? USUAL_PRICES.wrongCosts,
})

/** What an answer costs. To let a customer leave (null) costs one more than to refuse: silence must never pay. */
export function priceOf(reply: Reply | null, round: Timings): number {
  const { refusedCosts, markedCosts } = pricesIn(round)
  if (reply === null) return refusedCosts + 1
  if (reply.kind === 'refused') return refusedCosts
  return reply.kind === 'balance' && !reply.isSure ? markedCosts : 0
}

/** What "so far" brings more than a refusal: it costs its price, and serves the customer. */
export function markingGains(round: Timings): number {
  const { refusedCosts, markedCosts } = pricesIn(round)
  return 1 - markedCosts + refusedCosts
}
