// Timekeeping for a session. `nowMs` is always Unix ms on the server's clock.

import type { RunningLesson, LessonPlan, LessonStep } from '../../classroom/lesson/plan.ts'
import { sum, sumBy } from '../../util/arithmetic.ts'
import { canShorten, shortenedCueMinutes } from './cues.ts'
import type { PlanWithShortenedSteps } from './cues.ts'

/** A session is late once it is this far behind its plan. */
export const LATE_THRESHOLD_MS = 60_000

/** A lesson ends by itself this long after the last command of an instructor. It is twice the longest step. */
export const ABANDONED_AFTER_MS = 4 * 3_600_000

export const plannedMinutes = ({ steps }: Pick<LessonPlan, 'steps'>): number => sumBy(steps, ({ minutes }) => minutes)

/**
 * Returns the length of a shortened step in minutes. The cues (items of the step) for rounds and worksheets have their
 * own lengths. The other cues share the remaining time evenly, and one that is shortened takes half of its share.
 */
function shortenedMinutes({ minutes, cues }: LessonStep): number {
  const timed = cues.flatMap(cue => ('minutes' in cue ? [cue.minutes] : []))
  const share = Math.max(0, minutes - sum(timed)) / Math.max(1, cues.length - timed.length)
  const saved = cues.map(cue => {
    if (cue.late === undefined) return 0
    if ('minutes' in cue) return cue.minutes - (cue.late === 'skip' ? 0 : shortenedCueMinutes(cue))
    return cue.late === 'skip' ? share : share / 2
  })
  return cues.every(({ late }) => late === 'skip')
    ? 0
    : Math.max(1, Math.min(minutes, Math.round(minutes - sum(saved))))
}

/**
 * Returns the whole minutes since the session began. Null if it is hours past its end, as on a page that has lost the
 * server which would have ended it.
 */
export function elapsedMinutes({ plan, beganMs }: RunningLesson, nowMs: number): number | null {
  const minutes = Math.max(0, Math.floor((nowMs - beganMs) / 60_000))
  return (minutes - plannedMinutes(plan)) * 60_000 < ABANDONED_AFTER_MS ? minutes : null
}

/** Returns a step's length, allowing for shortening. */
export function stepMinutes({ plan, shortened }: PlanWithShortenedSteps, index: number): number {
  const step = plan.steps[index]
  if (step === undefined) return 0
  return shortened.includes(index) ? shortenedMinutes(step) : step.minutes
}

/** Returns the time left in the current step, which is negative if it has overrun. */
export const stepLeftMs = (running: RunningLesson, nowMs: number): number =>
  stepMinutes(running, running.at.step) * 60_000 - (nowMs - running.sinceMs)

/**
 * Returns how much later than planned the session will end if the remaining steps run to time. Negative if it is ahead.
 */
export function behindMs(running: RunningLesson, nowMs: number): number {
  const { plan, at, beganMs } = running
  const laterMinutes = sum(plan.steps.map((_, index) => (index > at.step ? stepMinutes(running, index) : 0)))
  return nowMs + Math.max(0, stepLeftMs(running, nowMs)) + (laterMinutes - plannedMinutes(plan)) * 60_000 - beganMs
}

/**
 * Returns the first step with a cue that can still be skipped or shortened, including the current slide. Returns null
 * if there is none.
 */
export function stepToShorten(running: RunningLesson): number | null {
  const { plan, at, shortened, seen } = running
  const stepIndex = plan.steps.findIndex((step, index) => {
    if (index < at.step || shortened.includes(index)) return false
    const from = index === at.step ? at.cue + Number(seen.isPlaying) : 0
    return canShorten({ ...step, cues: step.cues.slice(from) })
  })
  return stepIndex < 0 ? null : stepIndex
}
