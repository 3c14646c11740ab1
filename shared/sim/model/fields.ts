import type { ActionRefusal, ExpectedValue } from './refusals.ts'
import type { Json, NodeId, Self } from './types.ts'

/**
 * A typed field of an action or a fault. One declaration drives input validation, the form on the screen and fuzz test
 * samples. A message or request field names what the action responds to, and puts the button on that card.
 */
export type Field =
  | { type: 'message'; kinds: readonly string[] }
  | { type: 'request' }
  | { type: 'peer' }
  | { type: 'integer'; min: number; max: number; step: number; unit: string; label: string; defaultValue: number }
  /** `names` gives display names for options whose values are not suitable for display. */
  | { type: 'choice'; options: readonly string[]; label: string; names?: { readonly [option: string]: string } }
  /** A Lamport clock followed by a vector clock with one entry per node: `[clock, A, B, ...]`. */
  | { type: 'stamp'; label: string }
  /** Whether a write must be persisted before anything is sent. Not shown: a student's actions are durable. */
  | { type: 'durable' }
export type Fields = { readonly [name: string]: Field }

/** Declares that the action responds to a message of one of these kinds, or of any kind if none is given. */
export const messageField = (...kinds: string[]): Field => ({ type: 'message', kinds })
export const requestField = (): Field => ({ type: 'request' })
export const peerField = (): Field => ({ type: 'peer' })
export const durableField = (): Field => ({ type: 'durable' })
/** Declares an integer from `min` to `max`, inclusive. */
export const integerField = (
  label: string,
  unit: string,
  min: number,
  max: number,
  defaultValue: number,
  step = 1,
): Extract<Field, { type: 'integer' }> => ({ type: 'integer', min, max, step, unit, label, defaultValue })

/** Formats a timestamp for display, e.g. `4 [2 1 0]`. */
export const formatLogicalTimestamp = ([clock, ...vector]: readonly number[]): string =>
  `${clock} [${vector.join(' ')}]`

/** Maximum value of any component of a timestamp. */
const TIMESTAMP_MAX = 1_000_000_000
/** Length to which a refusal truncates an untrusted name. */
export const NAME_LENGTH_MAX = 40

/** The parsed values, or the refusal for the first invalid field. */
export type ParsedFields = { ok: true; value: { [name: string]: Json } } | { ok: false; refusal: ActionRefusal }

/** Returns whether `value` is an integer within the inclusive bounds. */
export const isIntegerInRange = (value: Json | undefined, { min, max }: { min: number; max: number }): boolean =>
  typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max

function validateField(field: Field, name: string, value: Json | undefined, self: Self): ActionRefusal | null {
  const check = (isValid: boolean, expected: ExpectedValue): ActionRefusal | null =>
    isValid ? null : { code: 'must-be', name, expected }
  switch (field.type) {
    case 'message': {
      const message = self.inbox.find(item => item.n === value)
      if (message === undefined) return { code: 'message-gone' }
      return check(field.kinds.length === 0 || field.kinds.includes(message.body.kind), {
        code: 'message',
        kinds: field.kinds,
      })
    }
    case 'request':
      return self.requests.some(item => item.n === value) ? null : { code: 'request-gone' }
    case 'peer':
      return check(self.peers.includes(value as NodeId), { code: 'one-of', options: [...self.peers] })
    case 'integer':
      return check(isIntegerInRange(value, field), {
        code: 'whole',
        min: field.min,
        max: field.max,
        unit: field.unit,
      })
    case 'choice':
      return check(field.options.includes(value as string), { code: 'one-of', options: field.options })
    case 'stamp':
      return check(
        Array.isArray(value) &&
          value.length === self.peers.length + 2 &&
          value.every(item => Number.isInteger(item) && Number(item) >= 0 && Number(item) <= TIMESTAMP_MAX),
        { code: 'stamp', numbers: self.peers.length + 2, max: TIMESTAMP_MAX },
      )
    case 'durable':
      return check(typeof value === 'boolean', { code: 'boolean' })
  }
}

/**
 * Validates `raw` against `fields` and the node's current state. A missing `durableField` defaults to true. Undeclared
 * fields are refused, because ignoring them would hide mistakes.
 */
export function parseFields(
  fields: Fields,
  raw: { readonly [name: string]: Json | undefined },
  self: Self,
): ParsedFields {
  const value: { [name: string]: Json } = {}
  for (const name of Object.keys(raw)) {
    if (name !== 'kind' && !Object.hasOwn(fields, name))
      return { ok: false, refusal: { code: 'unknown-field', name: name.slice(0, NAME_LENGTH_MAX) } }
  }
  for (const name in fields) {
    const field = fields[name] as Field
    const fieldValue = field.type === 'durable' && raw[name] === undefined ? true : raw[name]
    const refusal = validateField(field, name, fieldValue, self)
    if (refusal !== null) return { ok: false, refusal }
    value[name] = fieldValue as Json
  }
  return { ok: true, value }
}
