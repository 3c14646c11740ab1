import type { MessageSpec } from '#shared/sim/model/mission.ts'
import type { StagePacket } from '../phaser/scene.ts'

/** Returns the shape and the label of a message's packet. */
export function packetAppearance<M>(
  { family, label, hollowLabel = label, isHollow }: MessageSpec<M>,
  message: M,
): Pick<StagePacket, 'family' | 'label' | 'hollow'> {
  const hollow = isHollow?.(message) ?? false
  return { family, label: hollow ? hollowLabel : label, hollow }
}
