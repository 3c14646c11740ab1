import type { PlanError } from '../chaos/plan-errors.ts'
import type { ActionRefusal, FaultRefusal } from '../sim/model/refusals.ts'

/** The reason why an action, a fault or a fault plan was rejected. The page translates it into the user's language. */
export type Rejection = ActionRefusal | FaultRefusal | { code: 'unfit-plan'; error: PlanError }
