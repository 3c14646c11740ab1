// The data that a worksheet takes from a round is computed in the student's browser and saved with the answers. It
// therefore stays fixed while the class plays more rounds, and grading needs no replay. The server validates the shape
// of this data but does not check it against the recording, so the instructor sees it labelled as unverified.

import type { z } from 'zod'
import type { RecordingHeader } from '../../recording/format.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { SheetId } from './ids.ts'

/** A round from one student's perspective: all facts in order, and the node that they played. */
export interface StudentRound {
  header: RecordingHeader
  mission: Mission
  facts: readonly Fact[]
  node: NodeId
}

/** The levels of a rubric. Each includes the previous one. */
export const RUBRIC_LEVELS = ['minimum', 'target', 'excellent'] as const
export type RubricLevel = (typeof RUBRIC_LEVELS)[number]

/** An automatically checkable criterion. It is not a grade: the instructor judges the reasoning. */
export interface Criterion<Code extends string = string> {
  code: Code
  /** The measured value and its threshold. A yes-or-no criterion has 1 or 0, and a threshold of 1. */
  actual: number
  required: number
  isMet: boolean
  /** The rubric level that requires it. */
  level: RubricLevel
}

/** Returns a criterion that is met if `actual` is at least `required`. */
export function atLeastCriterion<Code extends string>(
  code: Code,
  actual: number,
  required: number,
  level: RubricLevel,
): Criterion<Code> {
  return { code, actual, required, isMet: actual >= required, level }
}

/** The messages that every worksheet's catalogue has. Each adds its form's labels. */
export interface SheetText {
  task: string
  /** What the worksheet uses from a round: "From your round it takes ..." */
  prefillDescription: string
  rubric: { readonly [level in RubricLevel]: string }
  /** Formats each criterion, met or not, e.g. "2 of 4 rows marked". */
  criteria: { readonly [code: string]: (criterion: Criterion & { excess: number }) => string }
  /** The text within the model answers. */
  example: unknown
}

/** Describes a criterion. Returns undefined if it belongs to another worksheet. */
export const describeCriterion = ({ criteria }: SheetText, criterion: Criterion): string | undefined =>
  criteria[criterion.code]?.({ ...criterion, excess: Math.max(0, criterion.actual - criterion.required) })

/**
 * A worksheet. `Prefill` is the data taken from a round and shown in its left half, and `Answers` is what the student
 * enters. Both are plain JSON with codes and values instead of localised text. Their schemas bound their size, because
 * they come back as untrusted input.
 */
export interface Worksheet<Prefill = unknown, Answers = unknown, Text extends SheetText = SheetText> {
  id: SheetId
  prefillSchema: z.ZodType<Prefill>
  /** Accepts anything that the form can produce, including incomplete answers. `evaluate` reports what is missing. */
  answersSchema: z.ZodType<Answers>
  /** The prefill of the worked example, and the default for students without a suitable round. */
  examplePrefill: Prefill
  /** Replaces that default if the example's answers could otherwise be copied. */
  practicePrefill?: Prefill
  /**
   * Extracts the prefill from a round of one of the worksheet's missions (`ids.ts`). Returns null if the round lacks
   * material. Never throws.
   */
  prefill(round: StudentRound): Prefill | null
  /** Returns the empty answers. `question` preselects one of several questions, counting from 1. */
  blank(prefill: Prefill, question?: number): Answers
  /** Never throws for values that match the schemas, even if they do not belong together. */
  evaluate(prefill: Prefill, answers: Answers): Criterion[]
  /**
   * Checks correctness, if there is a unique solution. Students see this only with their grade, or they could guess
   * until it passes.
   */
  check?(prefill: Prefill, answers: Answers): Criterion[]
  /** The worksheet's catalogue. Only for display: a grade must not depend on the page's language. */
  text: Text
  /** Returns model answers for `examplePrefill`, which meet all criteria. */
  exampleAnswers(text: Text['example']): Answers
}
