import { holdsLease, isLeader } from '#shared/missions/election/protocol.ts'
import type { ElectionTypes } from '#shared/missions/election/state.ts'
import type { CentralDecision } from '../stages.ts'

/** A client asks a leader that has no lease. */
export const isCentralDecision: CentralDecision<ElectionTypes> = (self, { event }) =>
  event.on === 'request' && isLeader(self) && !holdsLease(self)
