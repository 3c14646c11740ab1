import { requestOnCard } from '#shared/missions/kit/play.ts'
import { nextRequestStep } from '#shared/missions/cap/protocol.ts'
import type { CapTypes } from '#shared/missions/cap/state.ts'
import type { CentralDecision } from '../stages.ts'

/** A client wants a balance that the node cannot confirm. */
export const isCentralDecision: CentralDecision<CapTypes> = (self, situation) => {
  const request = requestOnCard(situation)
  const step = request?.operation.kind === 'balance' ? nextRequestStep(self, request) : null
  return step === 'reply-marked' || step === 'refuse'
}
