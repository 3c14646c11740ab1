import type { SoloRoundOptions } from '../../recording/solo-round.ts'
import { computeRecordingParInSteps } from '../../report/par.ts'
import type { ScoreRange } from '../../report/par.ts'
import { assert } from '../../sim/model/assert.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { replayAttemptInSteps } from './play.ts'

/**
 * Computes an exercise's reference score for the whole class, under the faults that an idle student would encounter.
 */
export function* computeExerciseParInSteps(
  mission: Mission,
  exercise: SoloRoundOptions,
): Generator<unknown, ScoreRange, void> {
  const idle = yield* replayAttemptInSteps(mission, exercise, [])
  assert(idle.ok, 'to do nothing is always possible')
  const par = yield* computeRecordingParInSteps(mission, idle.outcome.recording)
  assert(par !== null, 'a par has rounds')
  return { total: par.total, low: par.low, high: par.high }
}
