import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { arriveShownMs, departShownMs } from '../../stage/flight.ts'
import type { StagePacket } from '../../stage/scene.ts'
import type { Above } from '../cluster/observer.ts'

/**
 * Returns the packets as one node sees them. Outgoing ones fade out whatever their fate, once per send. Incoming ones
 * appear only on arrival, once per copy.
 */
export function passing(above: Pick<Above, 'packetsBetween'>, node: NodeId, nowMs: SimMs): StagePacket[] {
  return above
    .packetsBetween(nowMs - Math.max(departShownMs, arriveShownMs), nowMs)
    .flatMap((packet): StagePacket[] => {
      const { waits: _, endShare: __, ...plain } = packet
      if (packet.from === node)
        return isFirst(packet.key) && packet.departMs <= nowMs ? [{ ...plain, fate: 'fades' }] : []
      return packet.to === node && packet.fate === 'delivered' && packet.arriveMs <= nowMs
        ? [{ ...plain, departMs: packet.arriveMs, fate: 'arrives' }]
        : []
    })
}

/** Returns whether a key denotes the first leg of the first copy: `12` or `12.0`, but not `12.1` or `12.0/1`. */
const isFirst = (key: string): boolean => /^\d+(\.0)?$/.test(key)
