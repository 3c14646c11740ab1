import { sum, sumBy } from '../../../util/arithmetic.ts'
import { hasContent } from '../prose.ts'
import type { BudgetStep } from './schema.ts'

/** The objective is a p99: one request in this many may be late. */
export const LATE_ONE_IN = 100
/** Tolerance for sums of fractions such as 1/300, which are inexact in floating point. */
const EPSILON = 1e-12

export interface BudgetTotals {
  /** Null if any step has no limit. */
  limitMs: number | null
  /** An upper bound on the share of requests with a late call. Null if any step has no late rate. */
  lateShare: number | null
  /** Indices of the steps that are late most often. Empty if `lateShare` is null. */
  worst: number[]
}

/** Returns true unless the row is empty. */
export const isStepUsed = ({ name, limitMs, lateOneIn }: BudgetStep): boolean =>
  hasContent(name) || limitMs !== null || lateOneIn !== null

const lateShareOf = ({ lateOneIn, calls }: BudgetStep): number => (lateOneIn === null ? 0 : (calls ?? 1) / lateOneIn)

/**
 * Sums a budget. A request without late calls takes at most the sum of the limits. By the union bound (Boole's
 * inequality), the share with a late call is at most the sum of the shares, even if late calls are correlated.
 */
export function budgetTotalsOf(steps: readonly BudgetStep[]): BudgetTotals {
  const used = steps.filter(isStepUsed)
  const isMissing = (field: 'limitMs' | 'lateOneIn'): boolean =>
    used.length === 0 || used.some(step => step[field] === null)
  const limitMs = isMissing('limitMs') ? null : sumBy(used, step => step.limitMs ?? 0)
  if (isMissing('lateOneIn')) return { limitMs, lateShare: null, worst: [] }
  const shares = steps.map(lateShareOf)
  const max = Math.max(...shares)
  return {
    limitMs,
    lateShare: sum(shares),
    worst: shares.flatMap((share, index) => (max - share < EPSILON ? [index] : [])),
  }
}

/** Returns true if a share of late requests meets the objective. */
export const isRareEnough = (lateShare: number): boolean => lateShare <= 1 / LATE_ONE_IN + EPSILON

/** Converts a share to per mille, rounded up to a tenth so that a share above the objective never shows as 10. */
export const toPerMille = (share: number): number => Math.ceil((share - EPSILON) * 10_000) / 10

/**
 * If a budget is late too often, returns n such that it would fit with each call late once in n. Otherwise returns
 * null.
 */
export function requiredLateOneIn(steps: readonly BudgetStep[]): number | null {
  const { lateShare } = budgetTotalsOf(steps)
  if (lateShare === null || isRareEnough(lateShare)) return null
  return LATE_ONE_IN * sumBy(steps.filter(isStepUsed), ({ calls }) => calls ?? 1)
}
