import type { Scenario } from '../../../shared/sim/model/scenario.ts'
import { LEVELS } from '../../../shared/sim/model/types.ts'

/** Whether anybody asks a cluster of so many nodes for anything; where not, nothing is said of customers. */
export const isAsked = (scenario: Pick<Scenario, 'workload'>, nodes: number): boolean =>
  LEVELS.some(level => scenario.workload.customers(nodes, level) > 0)
