import type { MissionTypes, NodeId, Self } from '#shared/sim/model/types.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { DEPART_ANIMATION_MS } from '../../phaser/packet-motion.ts'
import type { StagePacket } from '../../phaser/scene.ts'
import { packetAppearance } from '../packet-appearance.ts'

export const ANIMATED_PACKETS_MAX = 48

type PacketEvent = { body: MissionTypes['message'] } & (
  | { kind: 'sent'; to: NodeId }
  | { kind: 'delivered'; from: NodeId }
)

/** The packets on a student's stage, which are shown only as they leave or approach the student's node. */
export interface PacketAnimations {
  add(seat: { mission: Mission; self: Self }, item: PacketEvent, atMs: number): void
  at(nowMs: number): StagePacket[]
  clear(): void
}

export function createPacketAnimations(): PacketAnimations {
  let packets: StagePacket[] = []
  let count = 0
  return {
    add({ mission, self }, item, atMs) {
      const spec = mission.protocol.messages[item.body.kind]
      if (spec === undefined) return
      const isOutgoing = item.kind === 'sent'
      const packet: StagePacket = {
        key: String(++count),
        from: isOutgoing ? self.id : item.from,
        to: isOutgoing ? item.to : self.id,
        ...packetAppearance(spec, item.body),
        departMs: atMs,
        arriveMs: isOutgoing ? atMs + DEPART_ANIMATION_MS : atMs,
        fate: isOutgoing ? 'fades' : 'arrives',
      }
      packets = [...packets, packet].slice(-ANIMATED_PACKETS_MAX)
    },
    at(nowMs) {
      if (packets.some(item => nowMs - item.arriveMs > DEPART_ANIMATION_MS))
        packets = packets.filter(item => nowMs - item.arriveMs <= DEPART_ANIMATION_MS)
      return packets
    },
    clear() {
      packets = []
    },
  }
}
