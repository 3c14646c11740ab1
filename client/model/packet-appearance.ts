import type { MessageSpec } from '#shared/sim/model/mission.ts'
import type { PacketKind } from '../phaser/scene.ts'

/** Returns the shape and the label of a message's packet. */
export function packetAppearance<M>(
  { family, label, hollowLabel = label, isHollow }: MessageSpec<M>,
  message: M,
): PacketKind {
  const hollow = isHollow?.(message) ?? false
  return { family, label: hollow ? hollowLabel : label, hollow }
}
