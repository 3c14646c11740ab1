// How a class plays a mission's stages: the settings that a stage presets, and the fault plan that a round gets.

import { fitStepsToRound, movePartitionForward } from '../chaos/mission-plan.ts'
import type { Mission } from '../sim/model/mission.ts'
import { LAP_MS } from '../sim/model/plan.ts'
import type { MissionStep } from '../sim/model/plan.ts'
import { isGuided, levelOfStage } from '../sim/model/stages.ts'
import type { RoundStage, SimMs } from '../sim/model/types.ts'
import type { RoundSetup } from './class-record.ts'
import { fitClusterSize } from './cluster-size.ts'
import { SCREENS_MISSION_IDS } from './lesson/plan.ts'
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
 * A short guided round keeps its partition if the mission has Compare screens, which is about it.
 */
export function stepsOfClassRound(
  mission: Mission,
  { stage, position }: Pick<RoundSetup, 'stage' | 'position'>,
  roundNumber: number,
  durationMs: SimMs,
): readonly MissionStep[] {
  const choice = { stage, position, seed: roundNumber - 1 }
  const needsPartition = SCREENS_MISSION_IDS.includes(mission.id) && isGuided(stage) && position === undefined
  const moved = needsPartition ? movePartitionForward(fitStepsToRound(mission, LAP_MS, choice), durationMs) : null
  return moved ?? fitStepsToRound(mission, durationMs, choice)
}
