import { qualityShare } from '../../analysis/decisions/decision-quality.ts'
import { simulatedMs } from '../../classroom/round-length.ts'
import { parStepsOf } from '../../report/par.ts'
import type { Range } from '../../report/par.ts'
import { assert } from '../../sim/model/assert.ts'
import type { Accepted } from './check.ts'
import type { Task } from './code/solution.ts'
import { playSteps } from './play.ts'

/** What a lecturer is told of a solution that was played again. */

/**
 * When a solution came. `server`: the student's page handed it in, at that time of the server's clock. `pasted`: the
 * lecturer put its code in then, so it was made before; how long before, only the student's own clock says.
 */
export interface Arrival {
  by: 'server' | 'pasted'
  atMs: number
}

/**
 * `in-time` and `late` are certain. `said-in-time`: a code that was pasted after the last day, and says that it was
 * made before. The lecturer knows when the mail came; we do not.
 */
export type Lateness = { is: 'in-time' } | { is: 'said-in-time'; madeAtMs: number } | { is: 'late'; byMs: number }

export interface HomeworkResult {
  earned: number
  /** Decision quality in percent; null where nothing was offered. */
  quality: number | null
  /** How much of the round was played, in percent: below 100 where the student ended it early. */
  played: number
  lateness: Lateness
}

/** All times in ms since 1970. `madeAtMs`: what the code says. */
export function latenessOf(dueAtMs: number, { by, atMs }: Arrival, madeAtMs: number): Lateness {
  if (atMs <= dueAtMs) return { is: 'in-time' }
  if (by === 'server') return { is: 'late', byMs: atMs - dueAtMs }
  return madeAtMs <= dueAtMs
    ? { is: 'said-in-time', madeAtMs }
    : { is: 'late', byMs: Math.min(atMs, madeAtMs) - dueAtMs }
}

export function resultOf(
  { task: { exercise, mission }, solution, outcome }: Accepted,
  arrival: Arrival,
): HomeworkResult {
  return {
    earned: outcome.earned,
    quality: qualityShare(outcome),
    played: Math.floor((100 * solution.endMs) / simulatedMs(mission, exercise.level, exercise.minutes)),
    lateness: latenessOf(exercise.dueAtMs, arrival, solution.madeAtMs),
  }
}

/**
 * Par of an exercise: one for the whole class, and of the whole round, so that nobody gains by ending early. Its faults
 * are those that a student meets who does nothing.
 */
export function* exerciseParSteps({ exercise, mission }: Task): Generator<unknown, Range | null> {
  const endMs = simulatedMs(mission, exercise.level, exercise.minutes),
    idle = yield* playSteps(mission, exercise, { moves: [], endMs })
  assert(idle.ok, 'to do nothing is always possible')
  return yield* parStepsOf(mission, idle.outcome.recording)
}
