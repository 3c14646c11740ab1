import { isWritten } from '../prose.ts'
import type { BudgetStep } from './shape.ts'

/** The objective is about 99 of 100 requests: one in so many may be late. */
export const LATE_ONE_IN = 100
/** Shares are sums of fractions such as 1/300, which floating point cannot hold. */
const ROUNDING = 1e-12

/** What a budget adds up to. */
export interface Sums {
  /** Null while a step has no limit. */
  limitMs: number | null
  /** At most this share of requests has a late call. Null while a step does not say how often it is late. */
  lateShare: number | null
  /** Places of the steps that are late most often; none while `lateShare` is null. */
  worst: number[]
}

/** Whether a row counts as a step: empty ones do not. */
export const isBegun = ({ name, limitMs, lateOneIn }: BudgetStep): boolean =>
  isWritten(name) || limitMs !== null || lateOneIn !== null

const lateShareOf = ({ lateOneIn, calls }: BudgetStep): number => (lateOneIn === null ? 0 : (calls ?? 1) / lateOneIn)

/**
 * Both sums of a budget. A request in which no call is late takes at most the sum of the limits, and by the union bound
 * (Boole's inequality) at most the sum of the shares has a late call, whether late calls come together or not.
 */
export function sumsOf(steps: readonly BudgetStep[]): Sums {
  const begun = steps.filter(isBegun)
  const isLacking = (field: 'limitMs' | 'lateOneIn'): boolean =>
    begun.length === 0 || begun.some(step => step[field] === null)
  const limitMs = isLacking('limitMs') ? null : begun.reduce((sum, step) => sum + (step.limitMs ?? 0), 0)
  if (isLacking('lateOneIn')) return { limitMs, lateShare: null, worst: [] }
  const shares = steps.map(lateShareOf)
  const most = Math.max(...shares)
  return {
    limitMs,
    lateShare: shares.reduce((sum, share) => sum + share, 0),
    worst: shares.flatMap((share, place) => (most - share < ROUNDING ? [place] : [])),
  }
}

/** Whether a share of late requests keeps the objective. */
export const isRareEnough = (lateShare: number): boolean => lateShare <= 1 / LATE_ONE_IN + ROUNDING

/** A share as "so many in 1,000", to a tenth and rounded up: what does not fit is never told as 10. */
export const inThousand = (share: number): number => Math.ceil((share - ROUNDING) * 10_000) / 10

/** For a budget that is late too often: it would fit if each of its calls were late once in so many. Else null. */
export function oneInThatFits(steps: readonly BudgetStep[]): number | null {
  const { lateShare } = sumsOf(steps)
  if (lateShare === null || isRareEnough(lateShare)) return null
  return LATE_ONE_IN * steps.filter(isBegun).reduce((sum, { calls }) => sum + (calls ?? 1), 0)
}
