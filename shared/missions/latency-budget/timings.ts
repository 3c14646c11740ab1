// Below L3, queues are deliberately short and service is slow. With more spare capacity, sending every request to both
// replicas at once scored better than hedging, which is the opposite of the lesson. As a result, the p99 objective is
// reachable only at L3, where service is faster.

import { fail } from '../../sim/model/assert.ts'
import type { Level, Timings } from '../../sim/model/types.ts'

/** A customer leaves after so long. */
export const DEADLINE_MS = 60_000
/** The objective: four pages of five within so long, and at L3 99 of 100. */
export const BUDGET_MS = 30_000
/** Each desk is closed for so long in every period, as a machine is that collects its garbage or compacts its files. */
export const CLOSED_MS = 30_000
export const PERIOD_MS = 240_000

/** What a cluster can set. */
export type Policy = {
  /** A part that has not come after so long is asked of its other holder. */
  hedgeMs: number
  /** A customer who has waited so long gets the page without what is missing. */
  giveUpMs: number
  /** So many may be in the line of a desk, with the one who is being served. */
  places: number
}

/** How bots that play well have it: they hedge when a part is later than most, which depends on the desks. */
export const wellSet = (level: Level): Policy =>
  level === 'L3' ? { hedgeMs: 9_000, giveUpMs: 45_000, places: 5 } : { hedgeMs: 12_000, giveUpMs: 45_000, places: 3 }
/** How a cluster at L3 finds it: as somebody would set it who has only looked at the average. */
export const UNTUNED: Policy = { hedgeMs: 40_000, giveUpMs: 50_000, places: 12 }

/**
 * `workMs`: what a desk takes for one part. A p99 needs hundreds of answers, so at L3 many more customers come, to
 * quicker desks. At every level desks have work for about half of the time: twice the asks are too many.
 */
export const timings = (level: Level): Timings => ({
  ...(level === 'L3' ? { ...UNTUNED, workMs: 1_200 } : { ...wellSet(level), workMs: 4_000 }),
  budgetMs: BUDGET_MS,
  closedMs: CLOSED_MS,
})

/** Whether these are the numbers of a round at L3: no slider moves what a desk takes. */
export const hasSliders = (round: Timings): boolean => round['workMs'] === timings('L3')['workMs']

/** A number of the round, as it is set now. */
export const timingOf = (round: Timings, name: keyof Policy | 'workMs'): number =>
  round[name] ?? fail(`the round has no ${name}`)
