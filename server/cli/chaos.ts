import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { formatPlanError } from '#shared/describe/plan-errors.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { PlanTarget } from '#shared/chaos/validate-plan.ts'
import { missions } from '#shared/missions/index.ts'
import { readText } from './files.ts'
import { UsageError } from './usage.ts'

/** The names of the built-in fault plans. */
export const BUILT_IN_PLANS = ['default', 'none', 'random'] as const

/**
 * Reads a fault plan from a file. Throws `UsageError`, with the path of the offending field, if the plan is invalid or
 * does not fit `target` (the mission, cluster size and start position it is meant for).
 */
export function readPlanFile(file: string, target: PlanTarget = {}): FaultPlan {
  const result = parsePlan(missions, readText(file), target)
  if (!result.ok) throw new UsageError(`${file}: ${formatPlanError(result.error)}`)
  return result.plan
}

/**
 * Parses `--chaos`: the name of a built-in fault plan, or a file that ends in `.json`. Throws `UsageError` for anything
 * else.
 */
export function parseChaosOption(text: string, target: PlanTarget): HeadlessOptions['chaos'] {
  if (/\.json$/i.test(text)) return readPlanFile(text, target)
  const named = BUILT_IN_PLANS.find(name => name === text)
  if (named === undefined)
    throw new UsageError(
      `--chaos must be one of ${BUILT_IN_PLANS.join(', ')}, or a file that ends in .json; not ${JSON.stringify(text)}.`,
    )
  return named
}
