import type { AloneChoice } from '../../recording/round-alone.ts'
import { parStepsOf } from '../../report/par.ts'
import type { Range } from '../../report/par.ts'
import { assert } from '../../sim/model/assert.ts'
import type { Scenario } from '../../sim/model/scenario.ts'
import { playSteps } from './play.ts'

/** Par of an exercise, one for the whole class. Its faults are those that a student meets who does nothing. */
export function* exerciseParSteps(mission: Scenario, exercise: AloneChoice): Generator<unknown, Range, void> {
  const idle = yield* playSteps(mission, exercise, [])
  assert(idle.ok, 'to do nothing is always possible')
  const par = yield* parStepsOf(mission, idle.outcome.recording)
  assert(par !== null, 'a par has rounds')
  return { total: par.total, low: par.low, high: par.high }
}
