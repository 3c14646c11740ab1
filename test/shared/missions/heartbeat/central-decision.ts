import { peerOfTimer, silenceLimitMs, silenceMs } from '#shared/missions/heartbeat/protocol.ts'
import type { HeartbeatTypes } from '#shared/missions/heartbeat/state.ts'
import type { CentralDecision } from '../stages.ts'

/** A timeout has expired, and the node must act without knowing why. */
export const isCentralDecision: CentralDecision<HeartbeatTypes> = (self, { event }) => {
  const peer = event.on === 'timer' ? peerOfTimer(event.name) : null
  return peer !== null && silenceMs(self, peer) >= silenceLimitMs(self, peer)
}
