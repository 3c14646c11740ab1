import type { PlanError } from '#shared/chaos/plan-errors.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { encodePlan } from '#shared/chaos/plan.ts'
import { fragmentOf, textInFragment } from './packed-fragment.ts'

/** Encodes a fault plan in a URL: `/host#plan=...`. */

const START = '#plan='

export type FromLink = { ok: true; plan: FaultPlan } | { ok: false; error: PlanError | null }

/** Returns a plan's URL fragment, or null if it is too long for a link. */
export const planFragment = (plan: FaultPlan): Promise<string | null> => fragmentOf(START, encodePlan(plan))

/**
 * Decodes the plan in a URL fragment, or returns null if there is none. On failure, `error` is the validation error, or
 * null if the fragment cannot be decoded. Never rejects.
 */
export async function planInFragment(hash: string): Promise<FromLink | null> {
  if (!hash.startsWith(START)) return null
  const text = await textInFragment(START, hash)
  if (text === null) return { ok: false, error: null }
  // Load the validator lazily: it imports every mission, and few URLs need it.
  const checks = await import('#shared/chaos/validate-plan.ts').catch(() => null)
  return checks?.parsePlan(text) ?? { ok: false, error: null }
}
