// Reads the links to fault plans that version 1.1 made: `/instructor#plan=...`.

import type { PlanError } from '#shared/chaos/plan-errors.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { decodeFragment } from '../../link/storage/packed-fragment.ts'
import { readPlan } from './read-plan.ts'

const PREFIX = '#plan='

export type PlanLinkResult = { ok: true; plan: FaultPlan } | { ok: false; error: PlanError | null }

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
