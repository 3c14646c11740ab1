import type { ExpectedValue, FaultRefusal } from '../sim/model/refusals.ts'

/** An error in a fault plan: a code and the values for its text. `path` names the field, e.g. `steps[2].type`. */
export type PlanError =
  | { code: 'text-too-long'; max: number }
  /** `reason` is the JSON parser's error message, or null if there is none. */
  | { code: 'not-json'; reason: string | null }
  | { code: 'wrong-shape' }
  | { code: 'other-format'; actual: ActualValue; supported: string }
  | { code: 'other-mission'; planMission: string; mission: string }
  | { code: 'too-long'; chars: number; max: number }
  | { code: 'unknown-field'; path: string }
  /** `other` is the path of the other step with this name. */
  | { code: 'same-name'; path: string; other: string; name: string }
  /** `names` lists the steps that wait for each other in a cycle. */
  | { code: 'circle'; path: string; names: readonly string[] }
  /** `path` is empty for the plan itself. */
  | { code: 'must-be'; path: string; expected: PlanExpectedValue; actual: ActualValue }
  | { code: 'refused'; path: string; refusal: FaultRefusal }

/** The expected value of a plan's field. */
export type PlanExpectedValue =
  | ExpectedValue
  | { code: 'whole-or-null'; min: number; max: number; unit: string }
  | { code: 'one-of-or-null'; options: readonly string[] }
  /** A node id, or a selector such as `leader`. */
  | { code: 'node-or-word'; selectors: readonly string[] }
  /** The name of another step. `names` may be empty. */
  | { code: 'other-step'; names: readonly string[] }
  | { code: 'milestone'; names: readonly string[] }
  /** The milestone belongs to `position`, but the round does not start from that position. */
  | { code: 'own-milestone'; position: string }
  /** The condition needs a lock, and the mission has none. */
  | { code: 'no-lock' }
  | { code: 'step-name'; max: number }
  | { code: 'line'; max: number }
  | { code: 'text'; max: number }
  | { code: 'list'; max: number }
  | { code: 'fields'; max: number }
  | { code: 'fault-name' }
  | { code: 'invariant-or-null' }
  | { code: 'mission-name-or-null' }
  | { code: 'steps'; max: number }
  | { code: 'object' }
  | { code: 'plain-value' }
  | { code: 'plain-values' }

/** A short description of the value that was found instead. */
export type ActualValue =
  | { code: 'nothing' }
  /** The value as JSON, truncated if it is long. */
  | { code: 'value'; text: string }
  | { code: 'list'; length: number }
  | { code: 'object' }
  | { code: 'something' }
