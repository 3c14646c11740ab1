import { requestOnCard } from '#shared/missions/kit/play.ts'
import { hasKey, nextStepOf, readyCharge } from '#shared/missions/exactly-once/protocol.ts'
import type { ExactlyOnceTypes } from '#shared/missions/exactly-once/state.ts'
import type { CentralDecision } from '../stages.ts'

/** A till has timed out, or the bank has a duplicate. */
export const isCentralDecision: CentralDecision<ExactlyOnceTypes> = (self, situation) => {
  const request = requestOnCard(situation)
  if (request !== undefined) return nextStepOf(self, request.n) === 'retry'
  const head = readyCharge(self)
  return situation.event.on === 'timer' && head !== undefined && hasKey(self.disk.ledger, head.key)
}
