// Reasons why an action or a fault is refused. Each is a code with the values that its text needs. Facts and digests
// contain no text, so a round is the same in every language and the wording can change freely. The texts are in
// `refusals.json` and, for a mission's own refusals, in that mission's catalogue.

import type { NodeId, MissionTypes } from './types.ts'

/** The constraint that a supplied value failed to meet. */
export type ExpectedValue =
  | { code: 'whole'; min: number; max: number; unit: string }
  | { code: 'one-of'; options: readonly string[] }
  /** An inbox message of one of these kinds. */
  | { code: 'message'; kinds: readonly string[] }
  | { code: 'boolean' }
  /** A Lamport clock and a vector clock: `numbers` integers, each at most `max`. */
  | { code: 'stamp'; numbers: number; max: number }
  /** A non-empty subset of `nodes`, which must be a proper subset if `proper` is set. */
  | { code: 'nodes'; nodes: readonly NodeId[]; proper: boolean }

/** An invalid value of the field or parameter `name`. */
interface InvalidValue {
  code: 'must-be'
  name: string
  expected: ExpectedValue
}

/** The reasons for refusing an action that all missions share. */
export type ActionRefusal =
  | { code: 'crashed' }
  | { code: 'message-gone' }
  | { code: 'request-gone' }
  | { code: 'unknown-action' }
  | { code: 'unknown-field'; name: string }
  | InvalidValue

/** A reason for refusing an action, either shared or specific to the mission. */
export type Refusal = ActionRefusal | MissionTypes['refusal']

/** A fault capability that the mission does not allow. */
export type ForbiddenCapability = { code: 'bent-clocks' } | { code: 'lost-writes' }

/** Why a fault cannot be started. */
export type FaultRefusal =
  | { code: 'unknown-fault'; type: string }
  | { code: 'fault-active'; id: string }
  | { code: 'too-many-faults'; max: number }
  | { code: 'no-parameters' }
  | { code: 'unknown-parameter'; name: string }
  | InvalidValue
  /** The fault's own validation failed. `why` is what its `validate` returned. */
  | { code: 'invalid'; why: string }
  | { code: 'endless'; maxMs: number }
  | { code: 'lasts'; maxMs: number }
  | ForbiddenCapability

/** Declared as a method to make the parameter bivariant, so that any mission is assignable to the general type. */
type RefusalFormatter<R> = { format(refusal: R): string }['format']
/** For each code of a union, a function that formats the refusal as text. */
export type RefusalFormatters<R extends { readonly code: string }> = {
  readonly [C in R['code']]: RefusalFormatter<Extract<R, { code: C }>>
}
