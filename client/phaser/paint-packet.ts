import { isolateDirection } from '#shared/i18n/direction.ts'
import { PACKET_LABEL_FONT_PX } from './packet-labels.ts'
import { packetPaths } from './packet-paths.ts'
import type { StagePacket } from './scene.ts'
import type { Palette } from './palette.ts'

/** Paints a packet centred on the origin, rotated by `angle`. */
export function paintPacket(
  context: CanvasRenderingContext2D,
  packet: Pick<StagePacket, 'family' | 'hollow'>,
  angle: number,
  sizePx: number,
  palette: Palette,
): void {
  const colour = palette[packet.family]
  context.save()
  context.rotate(angle)
  context.scale(sizePx, sizePx)
  const path = new Path2D(packetPaths[packet.family])
  context.fillStyle = packet.hollow ? palette.stage : colour
  context.fill(path)
  if (packet.hollow || palette['packet-edge'].startsWith('#')) {
    context.lineWidth = packet.hollow ? 0.11 : 0.06
    context.strokeStyle = packet.hollow ? colour : palette['packet-edge']
    context.stroke(path)
  }
  context.restore()
}

/** Paints a packet's label centred on the origin, with a halo that keeps it legible over links and partition lines. */
export function paintPacketLabel(context: CanvasRenderingContext2D, label: string, palette: Palette): void {
  const baselineY = PACKET_LABEL_FONT_PX * 0.35
  context.font = `500 ${PACKET_LABEL_FONT_PX}px ${palette.font}`
  context.textAlign = 'center'
  context.lineJoin = 'round'
  context.lineWidth = 5
  context.strokeStyle = palette.stage
  context.strokeText(label, 0, baselineY)
  context.fillStyle = palette.ink
  context.fillText(isolateDirection(label), 0, baselineY)
}
