import type { Scenario } from '#shared/sim/model/scenario.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import type { NodeId, Roles } from '#shared/sim/model/types.ts'

/** Whether anybody asks a cluster of so many nodes for anything; where not, nothing is said of customers. */
export const isAsked = (scenario: Pick<Scenario, 'workload'>, nodes: number): boolean =>
  LEVELS.some(level => scenario.workload.customers(nodes, level) > 0)

/** Whether customers come to one node of it: there are roles that they never ask. */
export const isAskedAt = (
  scenario: Pick<Scenario, 'workload'>,
  nodes: number,
  id: NodeId,
  roles: Roles = {},
): boolean => isAsked(scenario, nodes) && (scenario.workload.seats?.(roles).includes(id) ?? true)
