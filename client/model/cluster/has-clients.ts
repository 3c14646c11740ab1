import type { MissionModel } from '#shared/sim/model/mission-model.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import type { NodeId, Roles } from '#shared/sim/model/types.ts'

/** Returns whether clients send requests to this node. Some roles never receive any. */
export const nodeHasClients = (
  mission: Pick<MissionModel, 'workload'>,
  nodeCount: number,
  id: NodeId,
  roles: Roles = {},
): boolean =>
  LEVELS.some(level => mission.workload.clientCount(nodeCount, level) > 0) &&
  (mission.workload.contactNodes?.(roles).includes(id) ?? true)
