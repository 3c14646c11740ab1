import { messageOnCard } from '#shared/missions/kit/play.ts'
import { activeGrant, leaseRemainingMs } from '#shared/missions/lease/queries.ts'
import type { LeaseTypes } from '#shared/missions/lease/state.ts'
import type { CentralDecision } from '../stages.ts'

/** A lease has run out while somebody still acts on it. */
export const isCentralDecision: CentralDecision<LeaseTypes> = (self, situation) => {
  if (self.role === 'lock') return self.disk.grant?.releasedAtMs === null && activeGrant(self) === null
  if (self.role === 'worker') return leaseRemainingMs(self) < 0
  const body = messageOnCard(situation)?.body
  return body?.kind === 'write' && body.token < self.disk.fence
}
