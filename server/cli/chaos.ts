import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { formatPlanError } from '#shared/describe/plan-errors.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { PlanTarget } from '#shared/chaos/validate-plan.ts'
import { readText } from './files.ts'
import { UsageError } from './usage.ts'

/** The names of the built-in fault plans. */
const CHAOS = ['default', 'none', 'monkey'] as const

/**
 * Reads a fault plan from a file. Throws `UsageError`, with the path of the offending field, if the plan is invalid or
 * does not fit `use`.
 */
export function planOf(file: string, use: PlanTarget = {}): FaultPlan {
  const read = parsePlan(readText(file), use)
  if (!read.ok) throw new UsageError(`${file}: ${formatPlanError(read.error)}`)
  return read.plan
}

/**
 * Parses `--chaos`: the name of a built-in fault plan, or a file that ends in `.json`. Throws `UsageError` for anything
 * else.
 */
export function chaosOf(text: string, use: PlanTarget): HeadlessOptions['chaos'] {
  if (/\.json$/i.test(text)) return planOf(text, use)
  const named = CHAOS.find(name => name === text)
  if (named === undefined)
    throw new UsageError(
      `--chaos must be one of ${CHAOS.join(', ')}, or a file that ends in .json; not ${JSON.stringify(text)}.`,
    )
  return named
}
