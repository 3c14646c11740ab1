// Serialises and validates lesson plan files.

import { z } from 'zod'
import { CUE_KINDS, LESSON_BYTES_MAX, LESSON_FORMAT, LESSON_VALUES_MAX } from '../../classroom/lesson/plan.ts'
import type { CuePosition, LessonPlan } from '../../classroom/lesson/plan.ts'
import { lessonPlanSchema } from '../../wire/lesson-plan.ts'
import { cuePositionsOf } from './cues.ts'
import { findUnknownIdInPlan } from './unknown-ids.ts'
import type { UnknownId } from './unknown-ids.ts'
import { withoutMoments } from './without-moments.ts'
import { embedFaults, FAULTS_OF_WHOLE_LESSON } from './upgrade.ts'
import { upgradeLessonPlan } from '../../sim/model/stored-names.ts'

/** Maximum length of a file in characters: enough for the largest plan with any indentation. */
export const LESSON_TEXT_MAX = 262_144

/** The constraint that a field violates. Bounds apply to a string's length, a list's length or a number. */
export type FieldConstraint =
  | { is: 'type'; type: string }
  | { is: 'max' | 'min'; of: 'text' | 'list' | 'number'; bound: number }
  | { is: 'multiple'; unit: number }
  | { is: 'one-of'; values: readonly string[] }
  | { is: 'absent'; name: string }
  | { is: 'distinct' }
  | { is: 'faults' }

/** An error has the indices of the step and the cue that it is in, if any. `field` is the path from there. */
export type LessonPlanError = Partial<CuePosition> &
  (
    | { code: 'not-text' | 'not-a-plan' | 'too-large' }
    /** `line` counts from 1, and is null if the browser does not report it. */
    | { code: 'not-json'; line: number | null }
    | { code: 'field'; field: string; expected: FieldConstraint }
    | ({ code: 'unknown' } & UnknownId)
  )

export type LessonParseResult = { ok: true; plan: LessonPlan } | { ok: false; error: LessonPlanError }

/** Returns the text of a lesson's file, which is meant for others and so has no moments. */
export const encodeLessonPlan = (plan: LessonPlan): string => `${JSON.stringify(withoutMoments(plan), null, 2)}\n`

const storedLessonSchema = lessonPlanSchema.extend({
  mission: lessonPlanSchema.shape.mission.extend({ faults: z.enum(FAULTS_OF_WHOLE_LESSON).exactOptional() }),
})

function constraintOf(issue: z.core.$ZodIssue): FieldConstraint {
  switch (issue.code) {
    case 'too_big':
    case 'too_small':
      return {
        is: issue.code === 'too_big' ? 'max' : 'min',
        of: issue.origin === 'string' ? 'text' : issue.origin === 'array' ? 'list' : 'number',
        bound: Number(issue.code === 'too_big' ? issue.maximum : issue.minimum),
      }
    case 'not_multiple_of':
      return { is: 'multiple', unit: issue.divisor }
    case 'invalid_value':
      return { is: 'one-of', values: issue.values.map(String) }
    case 'invalid_union':
      return { is: 'one-of', values: CUE_KINDS }
    case 'custom':
      return { is: 'distinct' }
    case 'unrecognized_keys':
      return { is: 'absent', name: (issue.keys[0] ?? '').slice(0, 60) }
    default:
      return { is: 'type', type: issue.code === 'invalid_type' ? issue.expected : 'string' }
  }
}

function fieldError(issue: z.core.$ZodIssue): LessonPlanError {
  // The path into a cue is `steps`, an index, `cues`, an index.
  const [, step, , cue] = issue.path
  const place = { ...(typeof step === 'number' && { step }), ...(typeof cue === 'number' && { cue }) }
  const path = issue.path.slice(2 * Object.keys(place).length)
  // The errors within a choice of faults would name fields of the wrong alternative.
  if (path.includes('faults') && path[0] !== 'mission')
    return { code: 'field', ...place, field: 'faults', expected: { is: 'faults' } }
  return {
    code: 'field',
    ...place,
    field: path.map(part => (typeof part === 'number' ? part + 1 : String(part))).join('.'),
    expected: constraintOf(issue),
  }
}

function fitsInMessage(plan: LessonPlan): boolean {
  let valueCount = cuePositionsOf(plan).length
  const json = JSON.stringify(plan, (_key, value: unknown) => {
    valueCount++
    return value
  })
  return valueCount <= LESSON_VALUES_MAX && new TextEncoder().encode(json).length <= LESSON_BYTES_MAX
}

/** Parses the JSON of a file, or says in which line it is wrong. */
export function parseJson(text: string): { ok: true; value: unknown } | { ok: false; error: LessonPlanError } {
  try {
    return { ok: true, value: JSON.parse(text) }
  } catch (error) {
    const line = /line (\d+) column/.exec(String(error))?.[1]
    return { ok: false, error: { code: 'not-json', line: line === undefined ? null : Number(line) } }
  }
}

/** Parses a plan from a file or link, or returns its first error. Never throws. */
export function parseLessonPlan(text: string): LessonParseResult {
  if (text.length > LESSON_TEXT_MAX) return { ok: false, error: { code: 'too-large' } }
  const json = parseJson(text)
  return json.ok ? validateLesson(json.value) : json
}

/** Turns the JSON of a lesson of any version into a plan, or returns its first error. Never throws. */
export function validateLesson(value: unknown): LessonParseResult {
  if (typeof value !== 'object' || value === null || !('format' in value) || value.format !== LESSON_FORMAT)
    return { ok: false, error: { code: 'not-a-plan' } }
  const parsed = storedLessonSchema.safeParse(upgradeLessonPlan(value))
  if (!parsed.success) return { ok: false, error: fieldError(parsed.error.issues[0] as z.core.$ZodIssue) }
  const plan = embedFaults(parsed.data)
  const unknown = findUnknownIdInPlan(plan)
  if (unknown !== null) return { ok: false, error: { code: 'unknown', ...unknown } }
  // A lesson is measured as it was stored, so that one which an earlier version accepted still opens.
  return fitsInMessage(parsed.data) ? { ok: true, plan } : { ok: false, error: { code: 'too-large' } }
}
