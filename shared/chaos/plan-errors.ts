import type { Expected, FaultRefusal } from '../sim/model/refusals.ts'

/** What is wrong with a plan: a code, and what its sentence is made of. `path`: of the field, e.g. `steps[2].type`. */
export type PlanError =
  | { code: 'text-too-long'; most: number }
  /** `reason`: what the engine that reads JSON says, in its own words; null when it says nothing. */
  | { code: 'not-json'; reason: string | null }
  | { code: 'wrong-shape' }
  | { code: 'other-format'; found: Found; reads: string }
  | { code: 'other-mission'; madeFor: string; mission: string }
  | { code: 'too-long'; chars: number; most: number }
  | { code: 'unknown-field'; path: string }
  /** `other`: the path of the step that has the name. */
  | { code: 'same-name'; path: string; other: string; name: string }
  /** Steps that wait for each other, by their names. */
  | { code: 'circle'; path: string; names: readonly string[] }
  /** The path is empty for the plan itself. */
  | { code: 'must-be'; path: string; expected: PlanExpected; found: Found }
  | { code: 'refused'; path: string; refusal: FaultRefusal }

/** What a field of a plan must be. */
export type PlanExpected =
  | Expected
  | { code: 'whole-or-null'; least: number; most: number; unit: string }
  | { code: 'one-of-or-null'; options: readonly string[] }
  /** A node, or a word that stands for some. */
  | { code: 'node-or-word'; words: readonly string[] }
  /** The name of another step; there may be none. */
  | { code: 'other-step'; names: readonly string[] }
  | { code: 'milestone'; names: readonly string[] }
  /** The milestone is one of this start position, and the round begins elsewhere. */
  | { code: 'own-milestone'; position: string }
  /** The mission has no lock. */
  | { code: 'no-lock' }
  | { code: 'step-name'; most: number }
  | { code: 'line'; most: number }
  | { code: 'text'; most: number }
  | { code: 'list'; most: number }
  | { code: 'fields'; most: number }
  | { code: 'fault-name' }
  | { code: 'claim-name-or-null' }
  | { code: 'mission-name-or-null' }
  | { code: 'steps'; most: number }
  | { code: 'object' }
  | { code: 'plain-value' }
  | { code: 'plain-values' }

/** What was found instead, as far as a few words can say it. */
export type Found =
  | { code: 'nothing' }
  /** As JSON, cut off where it is long. */
  | { code: 'value'; text: string }
  | { code: 'list'; length: number }
  | { code: 'object' }
  | { code: 'something' }
