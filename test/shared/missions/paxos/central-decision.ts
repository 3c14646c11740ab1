import { requestOnCard } from '#shared/missions/kit/play.ts'
import { highestReport, phaseOf, reportsOf } from '#shared/missions/paxos/protocol.ts'
import type { PaxosTypes } from '#shared/missions/paxos/state.ts'
import type { CentralDecision } from '../stages.ts'

/** A majority has promised, and reports another value than the client wants. */
export const isCentralDecision: CentralDecision<PaxosTypes> = (self, situation) => {
  const operation = requestOnCard(situation)?.operation
  if (operation === undefined || phaseOf(self, operation.flight) !== 'prepared') return false
  const report = highestReport(reportsOf(self, operation.flight))
  return report !== null && report.value !== operation.requestedValue
}
