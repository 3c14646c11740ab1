import type { NodeId, Shape } from './types.ts'

/**
 * Why something cannot be done, as a value: a code, and beside it what its sentence is made of. Facts and digests hold
 * no sentence, so a round is the same whatever language it was played in, and words may change. The sentences stand in
 * `shared/describe/refusals.ts` and, for what a mission refuses itself, in the mission's own words.
 */

/** What a value that was given must be. */
export type Expected =
  | { code: 'whole'; least: number; most: number; unit: string }
  | { code: 'one-of'; options: readonly string[] }
  /** A letter of one of these kinds. */
  | { code: 'letter'; kinds: readonly string[] }
  | { code: 'boolean' }
  /** A logical clock and a vector: so many numbers up to `most`. */
  | { code: 'stamp'; numbers: number; most: number }
  /** Some of these nodes; `proper`: not all. */
  | { code: 'nodes'; nodes: readonly NodeId[]; proper: boolean }

/** A field or a parameter, by its name, that is not what it must be. */
interface WrongValue {
  code: 'must-be'
  name: string
  expected: Expected
}

/** Why a click cannot be done in any mission. */
export type ActionRefusal =
  | { code: 'crashed' }
  | { code: 'letter-gone' }
  | { code: 'request-gone' }
  | { code: 'unknown-action' }
  | { code: 'unknown-field'; name: string }
  | WrongValue

/** Why a click cannot be done: what holds in every mission, or what this one has against it. */
export type Refusal = ActionRefusal | Shape['refusal']

/** What a mission allows no fault to do. */
export type Forbidden = { code: 'lies' } | { code: 'bent-clocks' } | { code: 'lost-writes' }

/** Why a fault cannot be started. */
export type FaultRefusal =
  | { code: 'unknown-fault'; type: string }
  | { code: 'fault-active'; id: string }
  | { code: 'too-many-faults'; most: number }
  | { code: 'no-parameters' }
  | { code: 'unknown-parameter'; name: string }
  | WrongValue
  /** What the fault itself has against its parameters, by the key of the sentence that stands beside it. */
  | { code: 'invalid'; why: string }
  | { code: 'endless'; mostMs: number }
  | { code: 'lasts'; mostMs: number }
  | Forbidden

/** Written as a method, as all else that a mission says is, so that a mission is one whatever its own types are. */
type Saying<R> = { say(refusal: R): string }['say']
/** A sentence for each code of a union, made of the values that go with it. */
export type Sentences<R extends { readonly code: string }> = {
  readonly [C in R['code']]: Saying<Extract<R, { code: C }>>
}
