// Navigates a lesson plan: finds the next cue, and applies the shortening of steps. A cue is one item of a step, such
// as a slide or a round.

import { roundMinutesOf } from '../../classroom/round-length.ts'
import type {
  Cue,
  CuePosition,
  ResolvedCue,
  RoundCue,
  RunningLesson,
  LessonPlan,
  LessonStep,
} from '../../classroom/lesson/plan.ts'
import type { ResultPart } from '../../classroom/lesson/slides.ts'
import type { Stage } from '../../sim/model/types.ts'
import { findTopic } from '../topics.ts'

/** A plan and the indices of its shortened steps. */
export type PlanWithShortenedSteps = Pick<RunningLesson, 'plan' | 'shortened' | 'skipsScreens'>

export const isSameCue = (position: CuePosition, other: CuePosition): boolean =>
  position.step === other.step && position.cue === other.cue

/**
 * Returns what a stored cue does. A round of the stage `challenge` stands for the end of its topic: the challenge, the
 * unguided round from the final position, or else the next puzzle. Any other cue stands for itself.
 */
export function resolveCue({ mission }: Pick<LessonPlan, 'mission'>, cue: Cue): ResolvedCue {
  if (cue.kind !== 'round' || !isChallengeCue(cue)) return cue
  const topic = findTopic(cue.missionId ?? mission.missionId)
  if (topic === undefined) return cue
  const late = cue.late && { late: cue.late }
  const { finalPosition: position, finalMinutes: minutes } = topic
  if (topic.hasChallenge) return { kind: 'challenge', ...late }
  if (position && minutes) return { ...cue, minutes, stage: 'unguided', position, isVoted: false }
  return { kind: 'puzzle', puzzle: topic.laterLessonPuzzles?.[0] ?? topic.lessonPuzzle, ...late }
}

export const storedCueAt = ({ steps }: LessonPlan, { step, cue }: CuePosition): Cue | undefined =>
  steps[step]?.cues[cue]

/** Returns the resolved cue at a position. */
export function cueAt(plan: LessonPlan, position: CuePosition): ResolvedCue | undefined {
  const cue = storedCueAt(plan, position)
  return cue && resolveCue(plan, cue)
}

/** Returns the kind of a step. That of a challenge follows what its cue resolves to. */
export function stepKindAt(plan: LessonPlan, index: number): LessonStep['kind'] | undefined {
  const step = plan.steps[index]
  const cue = step?.kind === 'challenge' ? step.cues.find(isChallengeCue) : undefined
  const kind = cue && resolveCue(plan, cue).kind
  return kind === 'round' ? 'play' : kind === 'puzzle' ? kind : step?.kind
}

/** Returns the positions of all cues, in order. */
export const cuePositionsOf = ({ steps }: LessonPlan): CuePosition[] =>
  steps.flatMap(({ cues }, step) => cues.map((_, cue) => ({ step, cue })))

/** Returns the stored cues of all steps, in order. */
export const cuesOf = ({ steps }: LessonPlan): Cue[] => steps.flatMap(({ cues }) => cues)

/** Returns the plan with each of its stored cues replaced. */
export const mapCues = (plan: LessonPlan, replace: (cue: Cue, position: CuePosition) => Cue): LessonPlan => ({
  ...plan,
  steps: plan.steps.map((old, step) => ({ ...old, cues: old.cues.map((item, cue) => replace(item, { step, cue })) })),
})

/** Returns whether a cue is a slide or question that the instructor wrote. */
export const isOwnMaterial = (cue: ResolvedCue) => cue.kind === 'text' || cue.kind === 'question'

/** Returns the slides and questions that the instructor wrote, in order. */
export const ownMaterialOf = ({ steps }: LessonPlan) => steps.flatMap(({ cues }) => cues.filter(isOwnMaterial))

/** Returns whether the session is at a prepared question. */
export const isAtQuestion = ({ plan, at }: RunningLesson): boolean => cueAt(plan, at)?.kind === 'question'

/** Returns whether a cue looks back at the round before it. */
export const reviewsRound = (cue: ResolvedCue | undefined): boolean => cue?.kind === 'result' || cue?.kind === 'screens'

/** Returns whether a cue is a result of a stored round that does not resolve to a round. */
export function isResultWithoutRound(plan: LessonPlan, position: CuePosition): boolean {
  if (!reviewsRound(storedCueAt(plan, position))) return false
  const round = plan.steps
    .slice(0, position.step + 1)
    .flatMap(({ cues }, step) => (step === position.step ? cues.slice(0, position.cue) : cues))
    .findLast(({ kind }) => kind === 'round')
  return round !== undefined && resolveCue(plan, round).kind !== 'round'
}

/** Returns whether Next and Back pass over a cue. */
export function isSkipped({ plan, shortened, skipsScreens }: PlanWithShortenedSteps, position: CuePosition): boolean {
  const cue = cueAt(plan, position)
  if (cue?.kind === 'screens' && skipsScreens === true) return true
  return (shortened.includes(position.step) && cue?.late === 'skip') || isResultWithoutRound(plan, position)
}

/** Returns the index of a step's first cue that is not skipped, or 0 if all are. */
export const firstUnskippedCueIndex = (effectivePlan: PlanWithShortenedSteps, step: number): number =>
  Math.max(0, effectivePlan.plan.steps[step]?.cues.findIndex((_, cue) => !isSkipped(effectivePlan, { step, cue })) ?? 0)

/** Returns the positions after (`direction` 1) or before (-1) `from`, nearest first, without skipped cues. */
export function cuePositionsFrom(
  effectivePlan: PlanWithShortenedSteps,
  from: CuePosition,
  direction: 1 | -1,
): CuePosition[] {
  const all = direction === 1 ? cuePositionsOf(effectivePlan.plan) : cuePositionsOf(effectivePlan.plan).toReversed()
  return all
    .slice(all.findIndex(position => isSameCue(position, from)) + 1)
    .filter(position => !isSkipped(effectivePlan, position))
}

/** Returns the length of a cue's short form: a round loses one minute, and a worksheet half its time. */
export const shortenedCueMinutes = ({ kind, minutes }: Extract<Cue, { minutes: number }>): number =>
  Math.max(1, kind === 'round' ? roundMinutesOf({ minutes }) - 1 : Math.floor(minutes / 2))

/** Returns the stage in which a round of a plan is played. */
export const stageOfCue = ({ stage = 'guided', isPractice }: Pick<RoundCue, 'stage' | 'isPractice'>): Stage =>
  isPractice === true ? 'guided' : stage

/** Returns whether a stored cue stands for the end of its topic: see `resolveCue`. */
export const isChallengeCue = (cue: Cue | undefined): boolean =>
  cue?.kind === 'round' && stageOfCue(cue) === 'challenge'

/** Returns true if a cue can be shortened, as opposed to only skipped. */
export const hasShortForm = (cue: Cue): boolean =>
  ['round', 'sheet', 'sentences'].includes(cue.kind) && !isChallengeCue(cue)

/** Returns true if a step has a cue that can be skipped or shortened. */
export const canShorten = ({ cues }: LessonStep): boolean =>
  cues.some(cue => cue.late === 'skip' || (cue.late === 'short' && hasShortForm(cue)))

/** Returns the worksheets that a lesson suggests as homework: those that were skipped or shortened, and its own. */
export function homeworkSheetIds({ plan, shortened }: PlanWithShortenedSteps): string[] {
  const unfinished = plan.steps
    .filter((_, step) => shortened.includes(step))
    .flatMap(({ cues }) => cues.flatMap(cue => (cue.kind === 'sheet' && cue.late !== undefined ? [cue.sheet] : [])))
  const planned = plan.steps.flatMap(({ cues }) => cues.flatMap(cue => (cue.kind === 'home' ? cue.sheets : [])))
  return [...new Set([...unfinished, ...planned])]
}

export const wasPlayed = ({ played, repeating }: RunningLesson, position: CuePosition): boolean =>
  played.some(playedCue => isSameCue(playedCue, position)) && !(repeating && isSameCue(repeating, position))

/** Returns the first unplayed round at or after `from`, if any. */
export const nextUnplayedRound = (running: RunningLesson, from: CuePosition): CuePosition | undefined =>
  [from, ...cuePositionsFrom(running, from, 1)].find(
    position => cueAt(running.plan, position)?.kind === 'round' && !wasPlayed(running, position),
  )

export const roundCueAt = (plan: LessonPlan, position: CuePosition | undefined): RoundCue | undefined => {
  const cue = position && cueAt(plan, position)
  return cue?.kind === 'round' ? cue : undefined
}

/** Returns the positions after (1) or before (-1) the current one, without the results of unplayed rounds. */
export function presentableCuesFrom(running: RunningLesson, direction: 1 | -1): CuePosition[] {
  const { plan, at } = running
  return cuePositionsFrom(running, at, direction).filter(position => {
    if (!reviewsRound(cueAt(plan, position))) return true
    const round = cuePositionsFrom({ plan, shortened: [] }, position, -1).find(earlier => roundCueAt(plan, earlier))
    return round === undefined || wasPlayed(running, round)
  })
}

/** Returns the plan's rounds before `position`, in order, without practice rounds. */
export const roundsBefore = (plan: LessonPlan, position: CuePosition): RoundCue[] =>
  cuePositionsFrom({ plan, shortened: [] }, position, -1)
    .toReversed()
    .flatMap(earlier => roundCueAt(plan, earlier) ?? [])
    .filter(({ isPractice }) => isPractice !== true)

/** Returns the result slides that the plan has after (1) or before (-1) `from`, up to the nearest round. */
export function resultPartsFrom(plan: LessonPlan, from: CuePosition, direction: 1 | -1): ResultPart[] {
  const parts: ResultPart[] = []
  for (const position of cuePositionsFrom({ plan, shortened: [] }, from, direction)) {
    const cue = cueAt(plan, position)
    if (cue?.kind === 'round') break
    if (cue?.kind === 'result') parts.push(cue.part)
  }
  return parts
}

/** Returns whether the next round that starts will be practice. */
export const isPracticeNext = (running: RunningLesson): boolean =>
  roundCueAt(running.plan, nextUnplayedRound(running, running.at))?.isPractice === true

/** Returns how many rounds this session has started, without practice. */
export const playedRoundCountOf = ({ plan, played }: RunningLesson): number =>
  played.filter(position => roundCueAt(plan, position)?.isPractice !== true).length

/** Returns how many rounds the class had played before this session. `roundNumber` is that of its latest round. */
export const earlierRoundsOf = (running: RunningLesson, roundNumber: number): number =>
  running.earlierRounds ?? roundNumber - playedRoundCountOf(running)

/**
 * Returns the number in the term that the first round of a step had or will have. `roundNumber` is that of the class's
 * latest round. Null if the step has no round, or the round was passed over.
 */
export function roundNumberOfStep(running: RunningLesson, step: number, roundNumber: number): number | null {
  const isCounted = (position: CuePosition): boolean => {
    const cue = roundCueAt(running.plan, position)
    return cue !== undefined && cue.isPractice !== true
  }
  // A round that was repeated has the number of its latest attempt.
  const ordinalIn = (positions: readonly CuePosition[]): number => {
    const counted = positions.filter(isCounted)
    const first = counted.find(position => position.step === step)
    return first === undefined ? 0 : counted.findLastIndex(position => isSameCue(position, first)) + 1
  }
  const played = running.repeating?.step === step ? 0 : ordinalIn(running.played)
  if (played > 0) return earlierRoundsOf(running, roundNumber) + played
  const ahead = ordinalIn(
    [running.at, ...cuePositionsFrom(running, running.at, 1)].filter(at => !wasPlayed(running, at)),
  )
  return ahead > 0 ? roundNumber + ahead : null
}
