import { requestOnCard } from '#shared/missions/kit/play.ts'
import { pairToCompare, relationByVectors } from '#shared/missions/logical-clocks/protocol.ts'
import type { LogicalClocksTypes } from '#shared/missions/logical-clocks/state.ts'
import type { CentralDecision } from '../stages.ts'

/** A client asks about two concurrent operations. */
export const isCentralDecision: CentralDecision<LogicalClocksTypes> = (self, situation) => {
  const pair = requestOnCard(situation)?.operation.kind === 'compare' ? pairToCompare(self) : null
  return pair !== null && relationByVectors(pair) === 'concurrent'
}
