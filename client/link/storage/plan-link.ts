import type { PlanError } from '#shared/chaos/plan-errors.ts'
import type { ChaosPlan } from '#shared/chaos/plan.ts'
import { encodePlan } from '#shared/chaos/plan.ts'
import { fragmentOf, textInFragment } from './packed-fragment.ts'

/** A chaos plan in an address: `/host#plan=...`. */

const START = '#plan='

export type FromLink = { ok: true; plan: ChaosPlan } | { ok: false; error: PlanError | null }

/** The fragment for a plan, packed; null for one that is too long for a link. */
export const planFragment = (plan: ChaosPlan): Promise<string | null> => fragmentOf(START, encodePlan(plan))

/**
 * The plan that an address carries; null for an address without one. `error`: what is wrong with it, in the words of
 * the reader of plans, or null where it cannot be unpacked at all. Never throws.
 */
export async function planInFragment(hash: string): Promise<FromLink | null> {
  if (!hash.startsWith(START)) return null
  const text = await textInFragment(START, hash)
  if (text === null) return { ok: false, error: null }
  // The reader of plans knows every mission, and few addresses need it.
  const checks = await import('#shared/chaos/validate-plan.ts').catch(() => null)
  return checks?.readPlan(text) ?? { ok: false, error: null }
}
