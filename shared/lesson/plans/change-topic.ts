// A ready lesson has the puzzles, cards and worksheet of its topic. They no longer fit once its rounds play another
// mission, so the editor points them out and offers those of the new topic.

import type { Cue, CuePosition, LessonPlan, RoundCue } from '../../classroom/lesson/plan.ts'
import { canPrefillFrom, isSheetId, missionsOfSheet } from '../sheets/ids.ts'
import { findTopic } from '../topics.ts'
import { cuePositionsOf, cuesOf, mapCues, storedCueAt } from './cues.ts'
import { OWN_LESSON } from './own-lesson.ts'
import { lessonOfClass, topicLesson } from './presets.ts'
import { missionIdAt, missionIdOfRound, missionIdsOf } from './rounds.ts'

/** Identifies the ready material that a cue shows. Null if it shows none, or a worksheet that suits every mission. */
function materialKeyOf(cue: Cue): string | null {
  if (cue.kind === 'puzzle') return `puzzle ${cue.puzzle}`
  if (cue.kind === 'card') return `card ${cue.card}`
  if (cue.kind === 'sheet')
    return isSheetId(cue.sheet) && missionsOfSheet(cue.sheet) === 'any' ? null : `sheet ${cue.sheet}`
  return cue.kind === 'lab' ? 'lab' : null
}

/** Returns the cues of a topic's ready lessons. */
function readyCuesOf(topicId: string): Cue[] {
  const topic = findTopic(topicId)
  return topic === undefined ? [] : [...new Set([topicLesson(topic), lessonOfClass(topic)])].flatMap(cuesOf)
}

function isMaterialOf(topicId: string, cue: Cue): boolean {
  const key = materialKeyOf(cue)
  return key !== null && readyCuesOf(topicId).some(ready => materialKeyOf(ready) === key)
}

/** Returns the positions of the material of the lesson's default topic that accompanies a round of another mission. */
export const misplacedMaterialOf = (plan: LessonPlan): CuePosition[] =>
  cuePositionsOf(plan).filter(position => {
    const cue = storedCueAt(plan, position)
    const missionId = missionIdAt(plan, position)
    if (cue === undefined || missionId === plan.mission.missionId) return false
    return isMaterialOf(plan.mission.missionId, cue) && !isMaterialOf(missionId, cue)
  })

/** Makes the first round's mission the default, once no round and no material belongs to the former default. */
export function withCurrentTopic(plan: LessonPlan): LessonPlan {
  const missionIds = missionIdsOf(plan)
  const isInUse = missionIds.includes(plan.mission.missionId) || misplacedMaterialOf(plan).length > 0
  return isInUse ? plan : withDefaultMission(plan, missionIds[0])
}

function withDefaultMission(plan: LessonPlan, missionId: string): LessonPlan {
  // The first lesson and the lecture exist only for their own topic.
  const ready = plan.ready === OWN_LESSON ? OWN_LESSON : 'mission'
  return { ...plan, ready, mission: { ...plan.mission, missionId } }
}

/**
 * Returns a round in another mission, without the settings that belong to its former one. A plan of faults is the
 * instructor's work, so it stays even if the mission refuses it.
 */
export function withMission(round: RoundCue, missionId: string): RoundCue {
  const { position: _position, clusterSize: _size, chosen: _chosen, faults, ...rest } = round
  if (typeof faults !== 'object') return { ...rest, missionId, ...(faults && { faults }) }
  return { ...rest, missionId, ...('plan' in faults && { faults: { plan: { ...faults.plan, missionId } } }) }
}

/** Returns `cue` with the content of `ready`, which is of the same kind. */
function withContentOf(cue: Cue, ready: Cue): Cue {
  if (cue.kind === 'puzzle' && ready.kind === 'puzzle') return { ...cue, puzzle: ready.puzzle }
  if (cue.kind === 'card' && ready.kind === 'card') return { ...cue, card: ready.card }
  if (cue.kind !== 'sheet' || ready.kind !== 'sheet') return cue
  const { question: _ofOtherSheet, ...rest } = cue
  return { ...rest, sheet: ready.sheet, ...(ready.question && { question: ready.question }) }
}

/**
 * Replaces the lesson's default topic with a mission: in its rounds, and in its puzzles, cards and worksheets. Material
 * for which the mission has no counterpart left is removed, and so is a step that has nothing else.
 */
export function changeTopic(plan: LessonPlan, missionId: string): LessonPlan {
  const former = plan.mission.missionId
  const usedKeys = new Set(cuesOf(plan).map(materialKeyOf))
  const removed = new Set<Cue>()
  function replace(cue: Cue): Cue {
    if (cue.kind === 'round') return missionIdOfRound(plan, cue) === former ? withMission(cue, missionId) : cue
    if (cue.kind === 'home')
      return { ...cue, sheets: cue.sheets.filter(id => isSheetId(id) && canPrefillFrom(id, missionId)) }
    if (!isMaterialOf(former, cue) || isMaterialOf(missionId, cue)) return cue
    const ready = readyCuesOf(missionId).find(
      other => other.kind === cue.kind && (other.kind === 'sheet' || !usedKeys.has(materialKeyOf(other))),
    )
    if (ready === undefined) removed.add(cue)
    else usedKeys.add(materialKeyOf(ready))
    return ready === undefined ? cue : withContentOf(cue, ready)
  }
  const steps = mapCues(plan, replace)
    .steps.map(step => ({ ...step, cues: step.cues.filter(cue => !removed.has(cue)) }))
    .filter(({ cues }) => cues.length > 0)
  return withDefaultMission({ ...plan, steps }, missionId)
}
