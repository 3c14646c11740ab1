import { ROUND_MINUTES_DEFAULT } from '#shared/classroom/round-length.ts'
import type { Cue } from '#shared/classroom/session/plan.ts'

/** Immutable edits to the lists of a session plan. */

export const SHEET_MINUTES_DEFAULT = 7

/** Returns the list with one entry swapped with its predecessor (-1) or successor (1). */
export function moved<T>(list: readonly T[], index: number, by: 1 | -1): readonly T[] {
  const [one, other] = [list[index], list[index + by]]
  if (one === undefined || other === undefined) return list
  return list.map((entry, at) => (at === index ? other : at === index + by ? one : entry))
}

export const replaced = <T>(list: readonly T[], index: number, entry: T): readonly T[] =>
  list.map((old, at) => (at === index ? entry : old))

export const without = <T>(list: readonly T[], index: number): readonly T[] => list.filter((_, at) => at !== index)

/** Returns a cue of this kind with default values. */
export function newCue(kind: Cue['kind']): Cue {
  switch (kind) {
    case 'card':
      return { kind, card: 'definition' }
    case 'sheet':
      return { kind, sheet: 'reflection', minutes: SHEET_MINUTES_DEFAULT }
    case 'round':
      return { kind, minutes: ROUND_MINUTES_DEFAULT }
    case 'result':
      return { kind, part: 'moment' }
    case 'home':
      return { kind, sheets: [] }
    default:
      return { kind }
  }
}

/** Sets a round cue's start position, or clears it if undefined. Returns other cues unchanged. */
export function begunAt(cue: Cue, position: string | undefined): Cue {
  if (cue.kind !== 'round') return cue
  const { position: _before, ...round } = cue
  return position === undefined ? round : { ...round, position }
}
