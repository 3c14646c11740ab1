import type { RunningSession, SessionPlan, SessionStep } from '../../classroom/session/plan.ts'
import { canShorten, shortMinutes } from './cues.ts'
import type { Way } from './cues.ts'

/** The time of a session. `nowMs` is always the server's clock, in ms since 1970. */

/** From so far behind its plan on a session is late, in ms. */
export const LATE_MS = 60_000

const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0)

export const minutesOf = ({ steps }: Pick<SessionPlan, 'steps'>): number => sum(steps.map(({ minutes }) => minutes))

/**
 * What is left of a step that is shortened, in whole minutes. Rounds and sheets have their own minutes; the other cues
 * share the rest evenly, and a short one takes half of its share.
 */
function shortenedMinutes({ minutes, cues }: SessionStep): number {
  const timed = cues.flatMap(cue => ('minutes' in cue ? [cue.minutes] : []))
  const share = Math.max(0, minutes - sum(timed)) / Math.max(1, cues.length - timed.length)
  const saved = cues.map(cue => {
    if (cue.late === undefined) return 0
    if ('minutes' in cue) return cue.minutes - (cue.late === 'skip' ? 0 : shortMinutes(cue))
    return cue.late === 'skip' ? share : share / 2
  })
  return cues.every(({ late }) => late === 'skip') ? 0 : Math.max(1, Math.round(minutes - sum(saved)))
}

/** The minutes that a step has now. */
export function stepMinutes({ plan, shortened }: Way, index: number): number {
  const step = plan.steps[index]
  if (step === undefined) return 0
  return shortened.includes(index) ? shortenedMinutes(step) : step.minutes
}

/** What is left of the step that runs, in ms: less than nothing when it is over time. */
export const stepLeftMs = (running: RunningSession, nowMs: number): number =>
  stepMinutes(running, running.at.step) * 60_000 - (nowMs - running.sinceMs)

/** How much later than planned the session will end if all that is left takes its time, in ms; below 0: sooner. */
export function behindMs(running: RunningSession, nowMs: number): number {
  const { plan, at, beganMs } = running
  const laterMinutes = sum(plan.steps.map((_, index) => (index > at.step ? stepMinutes(running, index) : 0)))
  return nowMs + Math.max(0, stepLeftMs(running, nowMs)) + (laterMinutes - minutesOf(plan)) * 60_000 - beganMs
}

/**
 * The step to shorten next: the first of which something to leave out is still to come, or is a slide that is shown
 * now. Null when there is none.
 */
export function stepToShorten(running: RunningSession): number | null {
  const { plan, at, shortened, seen } = running
  const found = plan.steps.findIndex((step, index) => {
    if (index < at.step || shortened.includes(index)) return false
    const from = index === at.step ? at.cue + Number(seen.isPlaying) : 0
    return canShorten({ ...step, cues: step.cues.slice(from) })
  })
  return found < 0 ? null : found
}
