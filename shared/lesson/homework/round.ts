// Homework is a mission's second stage, played at the student's own pace. The student answers every card, no card
// prints its rule, and no move warns.

import type { ExerciseSpec } from '../../classroom/exercises.ts'
import { soloOptionsOfStage } from '../../recording/solo-round.ts'
import type { SoloRoundOptions } from '../../recording/solo-round.ts'
import { seatCountOf } from '../../sim/create-world.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { Seed } from '../../sim/model/types.ts'

export const HOMEWORK_STAGE = 'unguided'

/** With this many bits, two honest attempts practically never have the same seed. */
export const SEED_BITS = 32

/** The settings of the round that an exercise specifies. */
export type HomeworkSetup = Pick<ExerciseSpec, 'level' | 'nodes' | 'role'>

export const studentSeatOf = (mission: Mission): number => soloOptionsOfStage(mission, HOMEWORK_STAGE).seat

/** Returns for how many minutes the clock of an attempt runs. The student's time to think comes on top. */
export function homeworkMinutesOf(mission: Mission, setup: HomeworkSetup): number {
  const preset = soloOptionsOfStage(mission, HOMEWORK_STAGE)
  return mission.stages[HOMEWORK_STAGE].homeworkMinutes?.(setup.role ?? preset.role) ?? preset.minutes
}

/** Returns the round of one attempt. Each attempt has its own `seed`, so that no list of keys solves the homework. */
export function homeworkRoundOf(mission: Mission, setup: HomeworkSetup, seed: Seed): SoloRoundOptions {
  const { seat, ...preset } = soloOptionsOfStage(mission, HOMEWORK_STAGE)
  const { level, nodes, role = preset.role } = setup
  return {
    ...preset,
    level,
    role,
    seed,
    nodes: seat < seatCountOf(mission, nodes) ? nodes : preset.nodes,
    minutes: homeworkMinutesOf(mission, setup),
    isSelfPaced: true,
    isHomework: true,
  }
}
