import { messageOnCard } from '#shared/missions/kit/play.ts'
import { isMessage } from '#shared/missions/kit/protocol.ts'
import { hasNewEpoch } from '#shared/missions/sharding/protocol.ts'
import type { ShardingTypes } from '#shared/missions/sharding/state.ts'
import type { CentralDecision } from '../stages.ts'

/** An old copy of a shard arrives. */
export const isCentralDecision: CentralDecision<ShardingTypes> = (self, situation) => {
  const message = messageOnCard(situation)
  return isMessage(message, 'move') && !hasNewEpoch(self, message.body.shard)
}
