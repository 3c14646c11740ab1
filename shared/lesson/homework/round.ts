// Homework is a mission's second stage, in which no card prints its rule and no move warns.

import { soloOptionsOfStage } from '../../recording/solo-round.ts'
import type { SoloRoundOptions } from '../../recording/solo-round.ts'
import { seatCountOf } from '../../sim/create-world.ts'
import type { Mission } from '../../sim/model/mission.ts'

export const HOMEWORK_STAGE = 'unguided'

export const studentSeatOf = (mission: Mission): number => soloOptionsOfStage(mission, HOMEWORK_STAGE).seat

/** Returns the round of an exercise: the stage as a student plays it alone, with what the instructor has chosen. */
export function homeworkRoundOf(mission: Mission, exercise: SoloRoundOptions): SoloRoundOptions {
  const { seat, ...preset } = soloOptionsOfStage(mission, HOMEWORK_STAGE)
  const { level, nodes, minutes, seed, role = preset.role } = exercise
  const fitsStage = seat < seatCountOf(mission, nodes)
  return { ...preset, level, minutes, seed, role, nodes: fitsStage ? nodes : preset.nodes }
}
