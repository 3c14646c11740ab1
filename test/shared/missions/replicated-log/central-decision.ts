import { messageOnCard } from '#shared/missions/kit/play.ts'
import { correctResponse } from '#shared/missions/replicated-log/protocol.ts'
import type { ReplicatedLogTypes } from '#shared/missions/replicated-log/state.ts'
import type { CentralDecision } from '../stages.ts'

/** Whether an entry is permanent: a leader decides to commit it, or a follower to delete it. */
export const isCentralDecision: CentralDecision<ReplicatedLogTypes> = (self, situation) => {
  const body = messageOnCard(situation)?.body
  if (body?.kind === 'append-entries') return correctResponse(self, body) === 'truncate-and-accept'
  return situation.event.on === 'timer' && situation.event.name === 'commit'
}
