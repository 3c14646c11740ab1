// Encodes a fault plan in a URL: `/instructor#plan=...`.

import type { PlanError } from '#shared/chaos/plan-errors.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { encodePlan } from '#shared/chaos/plan.ts'
import { encodeFragment, decodeFragment } from '../../link/storage/packed-fragment.ts'
import { readPlan } from './read-plan.ts'

const PREFIX = '#plan='

export type PlanLinkResult = { ok: true; plan: FaultPlan } | { ok: false; error: PlanError | null }

/** Returns a plan's URL fragment, or null if it is too long for a link. */
export const encodePlanFragment = (plan: FaultPlan): Promise<string | null> => encodeFragment(PREFIX, encodePlan(plan))

/**
 * Decodes the plan in a URL fragment, or returns null if there is none. On failure, `error` is the validation error, or
 * null if the fragment cannot be decoded. Never rejects.
 */
export async function decodePlanFragment(hash: string): Promise<PlanLinkResult | null> {
  if (!hash.startsWith(PREFIX)) return null
  const text = await decodeFragment(PREFIX, hash)
  if (text === null) return { ok: false, error: null }
  return readPlan(text).catch(() => ({ ok: false, error: null }))
}
