// A class's cluster size counts the seats for students. A round also has the mission's bot-only nodes.

import { seatCountOf } from '../sim/create-world.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import { findStartPosition } from '../sim/model/start-position.ts'
import { CLUSTER_SIZE_MAX, CLUSTER_SIZE_MIN } from './limits.ts'

/** Returns the cluster sizes in which a class can play the mission or, if it is given, its start position. */
export function clusterSizeRange(mission: MissionModel, position?: string): { min: number; max: number } {
  const fixed = findStartPosition(mission, position)?.nodes
  const { min, max } = fixed === undefined ? mission.setup.nodes : { min: fixed, max: fixed }
  return {
    min: Math.max(CLUSTER_SIZE_MIN, seatCountOf(mission, min)),
    max: Math.min(CLUSTER_SIZE_MAX, seatCountOf(mission, max)),
  }
}

/** Returns the allowed cluster size that is closest to `size`. */
export function fitClusterSize(mission: MissionModel, position: string | undefined, size: number): number {
  const { min, max } = clusterSizeRange(mission, position)
  return Math.max(min, Math.min(max, size))
}
