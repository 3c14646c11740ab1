// Localised names and guidance for the parts of a session plan. A plan consists of steps, and each step of cues: single
// items to show or run, such as a card, a worksheet or a round.

import type { Cue, RunningSession, SessionPlan, SessionStep } from '#shared/classroom/session/plan.ts'
import { isCardId } from '#shared/lesson/cards/ids.ts'
import { cardRegistry } from '#shared/lesson/cards/registry.ts'
import { plannedMinutes } from '#shared/lesson/sessions/clock.ts'
import { firstUnskippedCueIndex, shortenedCueMinutes } from '#shared/lesson/sessions/cues.ts'
import { classNumberOf } from '#shared/lesson/sessions/presets.ts'
import { appliesAtCue } from '#shared/lesson/sessions/script-cues.ts'
import { isSheetId, sheetTitle } from '#shared/lesson/sheets/ids.ts'
import { findStartPosition } from '#shared/sim/model/view/start-position.ts'
import { findCourseEntry, getCourseEntryText } from '../../../localized/course.ts'
import { getMissionIfLoaded } from '../../../localized/missions.ts'
import { language } from '../../../texts/language.ts'
import { texts } from '../../../texts/session.ts'

export const cardName = (id: string): string => (isCardId(id) ? cardRegistry[id][language].title : id)
export const sheetName = (id: string): string => (isSheetId(id) ? sheetTitle(id, language) : id)

export function missionName(missionId: string): string {
  const entry = findCourseEntry(missionId)
  return entry === undefined ? missionId : getCourseEntryText(entry).name
}

/**
 * Returns the title of the round's start position, or the mission's name if it has none. The position's id stands in
 * for its title until the mission has loaded.
 */
const roundName = (missionId: string, position: string | undefined): string =>
  position === undefined
    ? missionName(missionId)
    : (findStartPosition(getMissionIfLoaded(missionId), position)?.title ?? position)

export function planName(plan: SessionPlan): string {
  if (plan.title !== undefined) return plan.title
  const classNumber = classNumberOf(plan)
  if (classNumber !== null) return texts.titles.ofClass(classNumber, missionName(plan.mission.missionId))
  return plan.ready === 'lesson' ? texts.titles.lesson : texts.titles.game
}

export const planNameAndLength = (plan: SessionPlan): string => texts.titles.long(planName(plan), plannedMinutes(plan))

/** Returns a step's name, numbered if the plan has several steps of that kind. */
export function stepName({ steps }: SessionPlan, index: number): string {
  const kind = steps[index]?.kind ?? 'orient'
  const sameKindIndexes = steps.flatMap((step, stepIndex) => (step.kind === kind ? [stepIndex] : []))
  return sameKindIndexes.length > 1 ? `${texts.steps[kind]} ${sameKindIndexes.indexOf(index) + 1}` : texts.steps[kind]
}

export function cueName(plan: SessionPlan, cue: Cue): string {
  switch (cue.kind) {
    case 'card':
      return cardName(cue.card)
    case 'sheet':
      return texts.sheet(sheetName(cue.sheet))
    case 'round':
      return texts.round(roundName(plan.mission.missionId, cue.position), cue.minutes)
    case 'result':
      return texts.results[cue.part]
    default:
      return texts.cues[cue.kind]
  }
}

/** Returns what students do in a step and what to say: the instructor's own text, else the built-in text, else ''. */
export function stepGuidance({ script, students, say: talkingPoints }: SessionStep): { students: string; say: string } {
  const builtIn = Object.entries(texts.scripts).find(([id]) => id === script)?.[1]
  return { students: students ?? builtIn?.[0] ?? '', say: talkingPoints ?? builtIn?.[1] ?? '' }
}

/** Returns the parts of the current step's guidance that apply at the current cue. */
export function currentGuidance(running: RunningSession): { students: string; talkingPoints: string } {
  const { plan, at: position } = running
  const step = plan.steps[position.step]
  const textFor = (field: 'students' | 'say'): string =>
    step !== undefined && appliesAtCue(step, field, position.cue, firstUnskippedCueIndex(running, position.step))
      ? stepGuidance(step)[field]
      : ''
  return { students: textFor('students'), talkingPoints: textFor('say') }
}

/** Describes how these cues change when the session runs late. Returns '' if none does. */
export function describeLateChanges(plan: SessionPlan, cues: readonly Cue[]): string {
  const changes = cues.flatMap(cue => {
    if (cue.late === 'skip')
      return cue.kind === 'sheet' ? texts.late.atHome(sheetName(cue.sheet)) : texts.late.skip(cueName(plan, cue))
    if (cue.late === undefined) return []
    if (cue.kind === 'round' || cue.kind === 'sheet') return texts.late[cue.kind](shortenedCueMinutes(cue))
    return cue.kind === 'sentences' || cue.kind === 'replay' ? texts.late[cue.kind] : []
  })
  return changes.join('; ')
}
