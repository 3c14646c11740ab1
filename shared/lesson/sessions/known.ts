import type { Cue, SessionPlan } from '../../classroom/session/plan.ts'
import type { Slide } from '../../classroom/session/shown.ts'
import { stops } from '../../missions/registry.ts'
import { CARD_IDS } from '../cards/ids.ts'
import { SHEET_IDS } from '../sheets/ids.ts'

/** An id that this version does not have, and the ids of that kind that it does have. */
export interface Unknown {
  what: 'card' | 'sheet' | 'mission'
  found: string
  known: readonly string[]
}

const KNOWN: { readonly [What in Unknown['what']]: readonly string[] } = {
  card: CARD_IDS,
  sheet: SHEET_IDS,
  mission: stops.map(({ id }) => id),
}

function firstUnknown(what: Unknown['what'], names: readonly string[]): Unknown | null {
  const found = names.find(name => !KNOWN[what].includes(name))
  return found === undefined ? null : { what, found, known: KNOWN[what] }
}

/** Returns the first unknown id in a slide or cue, or null. */
export function unknownOf(one: Slide | Cue): Unknown | null {
  if (one.kind === 'card') return firstUnknown('card', [one.card])
  if (one.kind === 'sheet') return firstUnknown('sheet', [one.sheet])
  if (one.kind === 'home') return firstUnknown('sheet', one.sheets)
  return 'scenario' in one ? firstUnknown('mission', [one.scenario]) : null
}

/** Returns the first unknown id in a plan, or null. */
export const unknownIn = ({ mission, steps }: SessionPlan): Unknown | null =>
  firstUnknown('mission', [mission.scenario]) ??
  steps.flatMap(({ cues }) => cues.flatMap(cue => unknownOf(cue) ?? []))[0] ??
  null
