// How a class plays a mission's stages: the settings that a stage presets, and the fault plan that a round gets.

import { fitStepsToRound } from '../chaos/mission-plan.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { MissionStep } from '../sim/model/plan.ts'
import { levelOfStage } from '../sim/model/stages.ts'
import type { RoundStage, SimMs } from '../sim/model/types.ts'
import type { RoundSetup } from './class-record.ts'
import { fitClusterSize } from './cluster-size.ts'
import { ROUND_MINUTES_DEFAULT } from './round-length.ts'

/** Returns the settings that a stage presets, for the allowed cluster size that is closest to `preferredSize`. */
export function setupOfStage(mission: Mission, stage: RoundStage, preferredSize: number) {
  const { classMinutes = ROUND_MINUTES_DEFAULT } = mission.stages[stage]
  const clusterSize = fitClusterSize(mission, undefined, preferredSize)
  return {
    missionId: mission.id,
    stage,
    level: levelOfStage(stage),
    clusterSize,
    minutes: classMinutes,
    position: undefined,
    chosen: {},
  } satisfies RoundSetup
}

/**
 * Returns the mission's fault plan for a round of a class. The round's number, from 1, selects it in place of a seed:
 * all clusters meet the same plot, the instructor can read it beforehand, and the next round has another.
 */
export const stepsOfClassRound = (
  mission: Mission,
  { stage, position }: Pick<RoundSetup, 'stage' | 'position'>,
  roundNumber: number,
  durationMs: SimMs,
): readonly MissionStep[] => fitStepsToRound(mission, durationMs, { stage, position, seed: roundNumber - 1 })
