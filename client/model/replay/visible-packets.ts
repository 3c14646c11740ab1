import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { ARRIVE_ANIMATION_MS, DEPART_ANIMATION_MS } from '../../stage/packet-motion.ts'
import type { StagePacket } from '../../stage/scene.ts'
import type { ClusterObserver } from '../cluster/observer.ts'

/**
 * Returns the packets as one node sees them. Outgoing ones fade out whatever their fate, once per send. Incoming ones
 * appear only on arrival, once per copy.
 */
export function packetsVisibleTo(
  observer: Pick<ClusterObserver, 'packetsBetween'>,
  node: NodeId,
  nowMs: SimMs,
): StagePacket[] {
  return observer
    .packetsBetween(nowMs - Math.max(DEPART_ANIMATION_MS, ARRIVE_ANIMATION_MS), nowMs)
    .flatMap((packet): StagePacket[] => {
      const { heldAt: _, endFraction: __, ...plain } = packet
      if (packet.from === node)
        return isOriginalPacket(packet.key) && packet.departMs <= nowMs ? [{ ...plain, fate: 'fades' }] : []
      return packet.to === node && packet.fate === 'delivered' && packet.arriveMs <= nowMs
        ? [{ ...plain, departMs: packet.arriveMs, fate: 'arrives' }]
        : []
    })
}

/** Returns whether a key denotes the first leg of the first copy: `12` or `12.0`, but not `12.1` or `12.0/1`. */
const isOriginalPacket = (key: string): boolean => /^\d+(\.0)?$/.test(key)
