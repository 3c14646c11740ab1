import type { InvariantCheck } from '#shared/sim/model/invariant.ts'
import { runScript } from './scripted-run.ts'
import type { ScriptOptions, Step, RecordedRun } from './scripted-run.ts'

/**
 * An invariant with a violating run and a near miss that differ in one step. Both are recorded from the real
 * simulation, where the invariant is registered as `id`, its export name in kebab case. Every example is checked
 * against the invariant contract.
 */
export interface Example {
  /** A description of the run, such as `fencing-monotonic: a paused holder writes late`. */
  name: string
  id: string
  invariant: InvariantCheck
  violating: RecordedRun
  nearMiss: RecordedRun
}

/** Builds an example from a script and a variant of it with one change. */
export function example<T>(
  id: string,
  story: string,
  invariant: InvariantCheck<T>,
  violating: readonly Step[],
  nearMiss: readonly Step[],
  options: ScriptOptions = {},
): Example {
  return {
    name: `${id}: ${story}`,
    id,
    invariant,
    violating: runScript({ [id]: invariant }, violating, options),
    nearMiss: runScript({ [id]: invariant }, nearMiss, options),
  }
}

/** Returns the steps with the one at `index` replaced, or removed if `step` is null. */
export function replaceStep(steps: readonly Step[], index: number, step: Step | null): Step[] {
  return steps.flatMap((original, position) => (position !== index ? [original] : step === null ? [] : [step]))
}
