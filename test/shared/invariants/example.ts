import type { Invariant } from '#shared/sim/model/claim.ts'
import { script } from './stage.ts'
import type { Stage, Step, Recorded } from './stage.ts'

/**
 * An invariant with a violating run and a near miss that differ in one step. Both are recorded from the real
 * simulation, where the invariant is registered as `id`, its export name in kebab case. Every example is checked
 * against the invariant contract.
 */
export interface Example {
  /** A description of the run, such as `fencing-monotonic: a paused holder writes late`. */
  name: string
  id: string
  invariant: Invariant
  breaking: Recorded
  nearly: Recorded
}

/** Builds an example from a script and a variant of it with one change. */
export function example<T>(
  id: string,
  story: string,
  invariant: Invariant<T>,
  breaking: readonly Step[],
  nearly: readonly Step[],
  stage: Stage = {},
): Example {
  const judged = invariant as unknown as Invariant
  return {
    name: `${id}: ${story}`,
    id,
    invariant: judged,
    breaking: script({ [id]: judged }, breaking, stage),
    nearly: script({ [id]: judged }, nearly, stage),
  }
}

/** Returns the steps with the one at `index` replaced, or removed if `step` is null. */
export function instead(steps: readonly Step[], at: number, step: Step | null): Step[] {
  return steps.flatMap((one, place) => (place !== at ? [one] : step === null ? [] : [step]))
}
