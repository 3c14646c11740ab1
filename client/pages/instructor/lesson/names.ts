// Localised names and guidance for the parts of a lesson plan. A plan consists of steps, and each step of cues: single
// items to show or run, such as a card, a worksheet or a round.

import { roundMinutesOf } from '#shared/classroom/round-length.ts'
import type { CuePosition, ResolvedCue, RunningLesson, LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { isConceptCardId } from '#shared/lesson/cards/ids.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { plannedMinutes } from '#shared/lesson/plans/clock.ts'
import {
  cueAt,
  cuePositionsOf,
  earlierRoundsOf,
  firstUnskippedCueIndex,
  isResultWithoutRound,
  playedRoundCountOf,
  resolveCue,
  roundCueAt,
  roundNumberOfStep,
  shortenedCueMinutes,
  stageOfCue,
  stepKindAt,
} from '#shared/lesson/plans/cues.ts'
import type { PlanWithShortenedSteps } from '#shared/lesson/plans/cues.ts'
import { OWN_LESSON } from '#shared/lesson/plans/own-lesson.ts'
import { conceptsLecture, firstLesson } from '#shared/lesson/plans/presets.ts'
import { missionIdAt, missionIdOfRound, missionIdsOf } from '#shared/lesson/plans/rounds.ts'
import { scriptIdAt } from '#shared/lesson/plans/scripts.ts'
import type { ScriptId } from '#shared/lesson/plans/scripts.ts'
import { sheetName } from '#shared/lesson/sheets/ids.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { withoutNotes } from '#shared/lesson/markup/notes.ts'
import { texts as cardIndex } from '#text/lesson/card-index'
import { lacksMission } from '#shared/lesson/topics.ts'
import { getMissionIfLoaded } from '../../../loader/missions.ts'
import { texts } from '#text/lesson-plans'
import { texts as scriptTexts } from '#text/lesson-scripts'
import { texts as stageTexts } from '#text/stages'

export const conceptCardName = (id: string): string => (isConceptCardId(id) ? cardIndex[id].title : id)

export function missionName(missionId: string): string {
  return topicHeading(missionId).name
}

/**
 * Returns the title of the round's start position, or the mission's name if it has none or the mission has not
 * loaded yet.
 */
const roundName = (missionId: string, position: string | undefined): string =>
  position === undefined
    ? missionName(missionId)
    : (findStartPosition(getMissionIfLoaded(missionId), position)?.title ?? missionName(missionId))

export function planName(plan: Pick<LessonPlan, 'ready' | 'title'> & { mission: { missionId: string } }): string {
  if (plan.title !== undefined) return plan.title
  if (plan.ready === firstLesson.ready) return texts.titles.first
  if (plan.ready === conceptsLecture.ready) return texts.titles.lecture
  if (plan.ready === OWN_LESSON) return texts.titles.own
  return texts.titles[lacksMission(plan.mission.missionId) ? 'short' : 'mission']({
    name: missionName(plan.mission.missionId),
  })
}

export const planNameAndLength = (plan: LessonPlan): string =>
  texts.titles.long({ title: planName(plan), minutes: plannedMinutes(plan) })

/**
 * Returns a step's name, numbered if the plan has several steps of that kind. A round is named by its stage instead,
 * because its number depends on the rounds that the class has played before.
 */
export function stepName(plan: LessonPlan, index: number): string {
  const { steps } = plan
  const kind = stepKindAt(plan, index) ?? 'orient'
  const round = steps[index]?.cues.map(cue => resolveCue(plan, cue)).find(cue => cue.kind === 'round')
  if (kind === 'play') return round === undefined ? texts.steps.play : stageTexts.names[stageOfCue(round)]
  const sameKindIndexes = steps.flatMap((_, stepIndex) => (stepKindAt(plan, stepIndex) === kind ? [stepIndex] : []))
  return sameKindIndexes.length > 1 ? `${texts.steps[kind]} ${sameKindIndexes.indexOf(index) + 1}` : texts.steps[kind]
}

/**
 * Like `stepName`, but a round and its debrief have the round's number in the term, as on every other screen. A round
 * also names its mission if the lesson has several.
 */
export function runningStepName(
  running: RunningLesson,
  index: number,
  lobby: { round: number; roundNumber: number },
): string {
  const { plan } = running
  const kind = stepKindAt(plan, index)
  if (kind !== 'play' && kind !== 'debrief') return stepName(plan, index)
  const round = cuePositionsOf(plan).findLast(
    at => (kind === 'play' ? at.step === index : at.step <= index) && roundCueAt(plan, at) !== undefined,
  )
  // When a round starts, the lobby and the lesson arrive apart. Until both have, only the lesson can count its rounds.
  const latest =
    lobby.round === running.seen.round
      ? lobby.roundNumber
      : earlierRoundsOf(running, lobby.roundNumber) + playedRoundCountOf(running)
  const number = round === undefined ? null : roundNumberOfStep(running, round.step, latest)
  const name = number === null ? texts.steps[kind] : `${texts.steps[kind]} ${number}`
  const namesMission = kind === 'play' && round !== undefined && missionIdsOf(plan).length > 1
  return namesMission ? `${name}: ${missionName(missionIdAt(plan, round))}` : name
}

/** Returns the first line of an instructor's text, without notes. */
export const headlineOf = (text: string): string => withoutNotes(text).split('\n', 1).join('')

export function cueName(plan: LessonPlan, given: ResolvedCue): string {
  const cue = given.kind === 'round' ? resolveCue(plan, given) : given
  switch (cue.kind) {
    case 'card':
      return conceptCardName(cue.card)
    case 'sheet':
      return texts.sheet({ title: sheetName(cue.sheet) })
    case 'round':
      if (cue.isPractice === true) return texts.practice({ minutes: roundMinutesOf(cue) })
      return texts[cue.stage === 'unguided' ? 'unguidedRound' : 'round']({
        minutes: roundMinutesOf(cue),
        mission: roundName(missionIdOfRound(plan, cue), cue.position),
      })
    case 'challenge':
      return texts.challenge
    case 'screens':
      return texts.screens[cue.part]
    case 'result':
      return texts.results[cue.part]
    case 'text':
      return headlineOf(cue.title) || texts.cues.text
    case 'question':
      return headlineOf(cue.text) || texts.cues.question
    default:
      return texts.cues[cue.kind]
  }
}

/** What students do at a cue, and the sentence that the instructor says. */
interface Guidance {
  students: string
  talkingPoints: string
}

/** Returns the built-in script of a cue. */
export function builtInGuidance(plan: LessonPlan, position: CuePosition): Guidance {
  const cue = cueAt(plan, position)
  const id = scriptIdAt(plan, position)
  if (id === null) return { students: '', talkingPoints: '' }
  const [students, general] = scriptTexts.scripts[id]
  const byMission: { readonly [missionId: string]: { readonly [Id in ScriptId]?: string } } = scriptTexts.missions
  const ofCard =
    id === 'card' && cue?.kind === 'card' && isConceptCardId(cue.card) ? scriptTexts.cards[cue.card] : undefined
  const missionId = (cue?.kind === 'demo' ? cue.bots?.missionId : undefined) ?? missionIdAt(plan, position)
  return { students, talkingPoints: ofCard ?? byMission[missionId]?.[id] ?? general }
}

/**
 * Returns the guidance at a cue. The instructor's own text for the step replaces what students do throughout the step,
 * and the sentence at its first cue.
 */
export function currentGuidance(running: PlanWithShortenedSteps & { at: CuePosition }): Guidance {
  const { plan, at } = running
  const step = plan.steps[at.step]
  const builtIn = builtInGuidance(plan, at)
  const ownSentence = at.cue === firstUnskippedCueIndex(running, at.step) ? step?.say : undefined
  return { students: step?.students || builtIn.students, talkingPoints: ownSentence || builtIn.talkingPoints }
}

/** Describes how the cues at these positions change when the session runs late. Returns '' if none does. */
export function describeLateChanges(plan: LessonPlan, positions: readonly CuePosition[]): string {
  const cues = positions.flatMap(at => (isResultWithoutRound(plan, at) ? [] : (cueAt(plan, at) ?? [])))
  const changes = cues.flatMap(cue => {
    if (cue.late === 'skip')
      return cue.kind === 'sheet'
        ? texts.late.atHome({ what: sheetName(cue.sheet) })
        : texts.late.skip({ what: cueName(plan, cue) })
    if (cue.late === undefined) return []
    if (cue.kind === 'round' || cue.kind === 'sheet') return texts.late[cue.kind]({ minutes: shortenedCueMinutes(cue) })
    return cue.kind === 'sentences' ? texts.late.sentences : []
  })
  return changes.join('; ')
}

/** Returns the first sentence of a text, or all of it if no sentence ends in it. */
export const firstSentence = (text: string): string => /^.*?[.?!](?= |$)/.exec(text)?.[0] ?? text
