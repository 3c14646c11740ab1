// Serialises and validates session plan files.

import { z } from 'zod'
import { CUE_KINDS, SESSION_BYTES_MAX, SESSION_FORMAT } from '../../classroom/session/plan.ts'
import type { SessionPlan } from '../../classroom/session/plan.ts'
import { sessionPlanSchema } from '../../wire/session/schemas.ts'
import { findUnknownIdInPlan } from './unknown-ids.ts'
import type { UnknownId } from './unknown-ids.ts'
import { upgradeSessionPlan } from '../../sim/model/stored-names.ts'

// Pages are not allowed to evaluate generated code.
z.config({ jitless: true })

/** Maximum length of a file in characters: enough for the largest plan with any indentation. */
export const SESSION_TEXT_MAX = 65_536

/** The constraint that a field violates. Bounds apply to a string's length, a list's length or a number. */
export type FieldConstraint =
  | { is: 'type'; type: string }
  | { is: 'max' | 'min'; of: 'text' | 'list' | 'number'; bound: number }
  | { is: 'one-of'; values: readonly string[] }
  | { is: 'absent'; name: string }

/**
 * `step` counts from 1, and is null for a field outside the steps. `field` is the path from that step, or from the
 * root.
 */
export type SessionPlanError =
  | { code: 'not-json' | 'not-a-plan' | 'too-large' }
  | { code: 'field'; step: number | null; field: string; expected: FieldConstraint }
  | ({ code: 'unknown' } & UnknownId)

export type SessionParseResult = { ok: true; plan: SessionPlan } | { ok: false; error: SessionPlanError }

export const encodeSessionPlan = (plan: SessionPlan): string => `${JSON.stringify(plan, null, 2)}\n`

function constraintOf(issue: z.core.$ZodIssue): FieldConstraint {
  switch (issue.code) {
    case 'too_big':
    case 'too_small':
      return {
        is: issue.code === 'too_big' ? 'max' : 'min',
        of: issue.origin === 'string' ? 'text' : issue.origin === 'array' ? 'list' : 'number',
        bound: Number(issue.code === 'too_big' ? issue.maximum : issue.minimum),
      }
    case 'invalid_value':
      return { is: 'one-of', values: issue.values.map(String) }
    case 'invalid_union':
      return { is: 'one-of', values: CUE_KINDS }
    case 'unrecognized_keys':
      return { is: 'absent', name: (issue.keys[0] ?? '').slice(0, 60) }
    default:
      return { is: 'type', type: issue.code === 'invalid_type' ? issue.expected : 'string' }
  }
}

function fieldError(issue: z.core.$ZodIssue): SessionPlanError {
  const [first, second, ...rest] = issue.path
  const isInStep = first === 'steps' && typeof second === 'number'
  return {
    code: 'field',
    step: isInStep ? second + 1 : null,
    field: (isInStep ? rest : issue.path).map(part => (typeof part === 'number' ? part + 1 : String(part))).join('.'),
    expected: constraintOf(issue),
  }
}

/** Parses a plan from a file or link, or returns its first error. Never throws. */
export function parseSessionPlan(text: string): SessionParseResult {
  if (text.length > SESSION_TEXT_MAX) return { ok: false, error: { code: 'too-large' } }
  let value: unknown
  try {
    // Windows editors may add a byte order mark.
    value = JSON.parse(text.replace(/^\uFEFF/, ''))
  } catch {
    return { ok: false, error: { code: 'not-json' } }
  }
  if (typeof value !== 'object' || value === null || !('format' in value) || value.format !== SESSION_FORMAT)
    return { ok: false, error: { code: 'not-a-plan' } }
  const parsed = sessionPlanSchema.safeParse(upgradeSessionPlan(value))
  if (!parsed.success) return { ok: false, error: fieldError(parsed.error.issues[0] as z.core.$ZodIssue) }
  const plan = parsed.data
  const unknown = findUnknownIdInPlan(plan)
  if (unknown !== null) return { ok: false, error: { code: 'unknown', ...unknown } }
  const isTooLarge = new TextEncoder().encode(JSON.stringify(plan)).length > SESSION_BYTES_MAX
  return isTooLarge ? { ok: false, error: { code: 'too-large' } } : { ok: true, plan }
}
