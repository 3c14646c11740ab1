import type { Cue, CueAt, RunningSession, SessionPlan, SessionStep } from '../../classroom/session/plan.ts'

/** Navigates a session plan: finds the next cue, and applies the shortening of steps. */

/** A plan and the indices of its shortened steps. */
export type Way = Pick<RunningSession, 'plan' | 'shortened'>

export const isSameCue = (one: CueAt, other: CueAt): boolean => one.step === other.step && one.cue === other.cue

export const cueAt = ({ steps }: SessionPlan, { step, cue }: CueAt): Cue | undefined => steps[step]?.cues[cue]

/** Returns the positions of all cues, in order. */
export const placesOf = ({ steps }: SessionPlan): CueAt[] =>
  steps.flatMap(({ cues }, step) => cues.map((_, cue) => ({ step, cue })))

export const isSkipped = ({ plan, shortened }: Way, at: CueAt): boolean =>
  shortened.includes(at.step) && cueAt(plan, at)?.late === 'skip'

/** Returns the index of a step's first cue that is not skipped, or 0 if all are. */
export const firstCue = (way: Way, step: number): number =>
  Math.max(0, way.plan.steps[step]?.cues.findIndex((_, cue) => !isSkipped(way, { step, cue })) ?? 0)

/** Returns the positions after (`direction` 1) or before (-1) `from`, nearest first, without skipped cues. */
export function placesFrom(way: Way, from: CueAt, by: 1 | -1): CueAt[] {
  const all = by === 1 ? placesOf(way.plan) : placesOf(way.plan).toReversed()
  return all.slice(all.findIndex(at => isSameCue(at, from)) + 1).filter(at => !isSkipped(way, at))
}

/** Returns the length of a cue's short form: a round loses one minute, and a worksheet half its time. */
export const shortMinutes = ({ kind, minutes }: Extract<Cue, { minutes: number }>): number =>
  Math.max(1, kind === 'round' ? minutes - 1 : Math.floor(minutes / 2))

/** Returns true if a cue can be shortened, as opposed to only skipped. */
export const hasShortForm = ({ kind }: Cue): boolean => ['round', 'sheet', 'sentences', 'replay'].includes(kind)

/** Returns true if a step has a cue that can be skipped or shortened. */
export const canShorten = ({ cues }: SessionStep): boolean =>
  cues.some(cue => cue.late === 'skip' || (cue.late === 'short' && hasShortForm(cue)))

/** Returns the worksheets that were skipped or shortened, which become homework. */
export const unfinishedSheets = ({ plan, shortened }: Way): string[] =>
  plan.steps
    .filter((_, step) => shortened.includes(step))
    .flatMap(({ cues }) => cues.flatMap(cue => (cue.kind === 'sheet' && cue.late !== undefined ? [cue.sheet] : [])))

export const wasPlayed = ({ played }: Pick<RunningSession, 'played'>, at: CueAt): boolean =>
  played.some(one => isSameCue(one, at))

/** Returns the first unplayed round at or after `from`, if any. */
export const roundAhead = (running: RunningSession, from: CueAt): CueAt | undefined =>
  [from, ...placesFrom(running, from, 1)].find(
    at => cueAt(running.plan, at)?.kind === 'round' && !wasPlayed(running, at),
  )
