import { correctDecisionOf } from '#shared/missions/byzantine/protocol.ts'
import { isCommander, isTraitor } from '#shared/missions/byzantine/state.ts'
import type { ByzantineTypes } from '#shared/missions/byzantine/state.ts'
import { orderToRelay } from '#shared/missions/byzantine/votes.ts'
import type { CentralDecision } from '../stages.ts'

/** The votes overrule the order that a loyal lieutenant received. */
export const isCentralDecision: CentralDecision<ByzantineTypes> = (self, { event }) => {
  if (event.on !== 'request' || isCommander(self) || isTraitor(self)) return false
  const [decision, order] = [correctDecisionOf(self), orderToRelay(self)]
  return decision !== null && order !== null && decision !== order
}
