import type { SoloRoundOptions } from '../../recording/solo-round.ts'
import { parStepsOf } from '../../report/par.ts'
import type { ScoreRange } from '../../report/par.ts'
import { assert } from '../../sim/model/assert.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { playSteps } from './play.ts'

/**
 * Computes an exercise's reference score for the whole class, under the faults that an idle student would encounter.
 */
export function* exerciseParSteps(mission: Mission, exercise: SoloRoundOptions): Generator<unknown, ScoreRange, void> {
  const idle = yield* playSteps(mission, exercise, [])
  assert(idle.ok, 'to do nothing is always possible')
  const par = yield* parStepsOf(mission, idle.outcome.recording)
  assert(par !== null, 'a par has rounds')
  return { total: par.total, low: par.low, high: par.high }
}
