import { needsMission } from '../../classroom/lesson/plan.ts'
import type { Cue, CuePosition, LessonPlan } from '../../classroom/lesson/plan.ts'
import type { Slide } from '../../classroom/lesson/slides.ts'
import { CONCEPT_CARD_IDS } from '../cards/ids.ts'
import { SHEET_IDS } from '../sheets/ids.ts'
import { lacksMission, missionTopics } from '../topics.ts'
import { missionIdAt } from './rounds.ts'

/** An id that this version does not have, and the ids of that kind that it does have. */
export interface UnknownId {
  what: 'card' | 'sheet' | 'mission'
  unknownName: string
  known: readonly string[]
}

const KNOWN_IDS: { readonly [What in UnknownId['what']]: readonly string[] } = {
  card: CONCEPT_CARD_IDS,
  sheet: SHEET_IDS,
  mission: missionTopics.map(({ id }) => id),
}

function firstUnknown(what: UnknownId['what'], names: readonly string[], known = KNOWN_IDS[what]): UnknownId | null {
  const unknownName = names.find(name => !known.includes(name))
  return unknownName === undefined ? null : { what, unknownName, known }
}

/** Returns the first unknown id in a slide or cue, or null. */
export function findUnknownId(item: Slide | Cue): UnknownId | null {
  if (item.kind === 'card') return firstUnknown('card', [item.card])
  if (item.kind === 'sheet') return firstUnknown('sheet', [item.sheet])
  if (item.kind === 'challenge') {
    const known = missionTopics.flatMap(({ id, hasChallenge }) => (hasChallenge ? id : []))
    return firstUnknown('mission', [item.missionId], known)
  }
  if ('bots' in item) return firstUnknown('mission', [item.bots.missionId])
  if ('sheets' in item) return firstUnknown('sheet', item.sheets)
  return 'missionId' in item ? firstUnknown('mission', [item.missionId]) : null
}

/** Returns the first unknown id in a plan, with the position of its cue if it is in one, or null. */
export function findUnknownIdInPlan(plan: LessonPlan): (UnknownId & Partial<CuePosition>) | null {
  const { mission, steps } = plan
  let usesDefaultMission = false
  for (const [step, { cues }] of steps.entries())
    for (const [cue, item] of cues.entries()) {
      const unknown = findUnknownId(item)
      if (unknown !== null) return { ...unknown, step, cue }
      usesDefaultMission ||= needsMission(item) && missionIdAt(plan, { step, cue }) === mission.missionId
    }
  return lacksMission(mission.missionId) && !usesDefaultMission ? null : firstUnknown('mission', [mission.missionId])
}
