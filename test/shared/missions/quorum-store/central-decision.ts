import { requestOnCard } from '#shared/missions/kit/play.ts'
import { activeRequests, preconditions } from '#shared/missions/quorum-store/protocol.ts'
import type { QuorumStoreTypes } from '#shared/missions/quorum-store/state.ts'
import type { CentralDecision } from '../stages.ts'

/** A read has its quorum, but too few replicas hold the newest value. */
export const isCentralDecision: CentralDecision<QuorumStoreTypes> = (self, situation) =>
  activeRequests(self).some(
    active => active.request.n === requestOnCard(situation)?.n && preconditions['write-back'](active),
  )
