import { requestOnCard } from '#shared/missions/kit/play.ts'
import { dueHedges } from '#shared/missions/latency-budget/protocol.ts'
import type { LatencyBudgetTypes } from '#shared/missions/latency-budget/state.ts'
import type { CentralDecision } from '../stages.ts'

/** A part is late enough to hedge. */
export const isCentralDecision: CentralDecision<LatencyBudgetTypes> = (self, situation) => {
  const request = requestOnCard(situation)
  return request !== undefined && dueHedges(self, request).length > 0
}
