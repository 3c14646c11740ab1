import type { Cue, CueAt, RunningSession, SessionPlan, SessionStep } from '../../classroom/session/plan.ts'

/** The way through a session plan: which cue comes next, and what a shortened step leaves of it. */

/** A plan with the steps that were shortened. */
export type Way = Pick<RunningSession, 'plan' | 'shortened'>

export const isSameCue = (one: CueAt, other: CueAt): boolean => one.step === other.step && one.cue === other.cue

export const cueAt = ({ steps }: SessionPlan, { step, cue }: CueAt): Cue | undefined => steps[step]?.cues[cue]

/** The places of all cues, in order. */
export const placesOf = ({ steps }: SessionPlan): CueAt[] =>
  steps.flatMap(({ cues }, step) => cues.map((_, cue) => ({ step, cue })))

export const isSkipped = ({ plan, shortened }: Way, at: CueAt): boolean =>
  shortened.includes(at.step) && cueAt(plan, at)?.late === 'skip'

/** The cue with which a step begins: its first that is not skipped, or else its first. */
export const firstCue = (way: Way, step: number): number =>
  Math.max(0, way.plan.steps[step]?.cues.findIndex((_, cue) => !isSkipped(way, { step, cue })) ?? 0)

/** The places after this one (`by` 1) or before it (-1), the nearest first, without those that are skipped. */
export function placesFrom(way: Way, from: CueAt, by: 1 | -1): CueAt[] {
  const all = by === 1 ? placesOf(way.plan) : placesOf(way.plan).toReversed()
  return all.slice(all.findIndex(at => isSameCue(at, from)) + 1).filter(at => !isSkipped(way, at))
}

/** The minutes of a round or a sheet in its short form: a round loses one, a sheet half of them. */
export const shortMinutes = ({ kind, minutes }: Extract<Cue, { minutes: number }>): number =>
  Math.max(1, kind === 'round' ? minutes - 1 : Math.floor(minutes / 2))

/** Whether a late session can make a cue shorter, and not only leave it out. */
export const hasShortForm = ({ kind }: Cue): boolean => ['round', 'sheet', 'sentences', 'replay'].includes(kind)

/** Whether there is anything to leave out of a step. */
export const canShorten = ({ cues }: SessionStep): boolean =>
  cues.some(cue => cue.late === 'skip' || (cue.late === 'short' && hasShortForm(cue)))

/** The sheets that were skipped or cut short, and so are for home. */
export const unfinishedSheets = ({ plan, shortened }: Way): string[] =>
  plan.steps
    .filter((_, step) => shortened.includes(step))
    .flatMap(({ cues }) => cues.flatMap(cue => (cue.kind === 'sheet' && cue.late !== undefined ? [cue.sheet] : [])))

export const wasPlayed = ({ played }: Pick<RunningSession, 'played'>, at: CueAt): boolean =>
  played.some(one => isSameCue(one, at))

/** The round that is played next from a cue on, that cue included; undefined when none is left. */
export const roundAhead = (running: RunningSession, from: CueAt): CueAt | undefined =>
  [from, ...placesFrom(running, from, 1)].find(
    at => cueAt(running.plan, at)?.kind === 'round' && !wasPlayed(running, at),
  )
