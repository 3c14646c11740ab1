import { deflateRawSync } from 'node:zlib'
import { encodePlan } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'

/** Returns the URL fragment with which version 1.1 linked to a plan. */
export const planFragmentOf = (plan: FaultPlan): string =>
  `#plan=${deflateRawSync(encodePlan(plan)).toString('base64url')}`
