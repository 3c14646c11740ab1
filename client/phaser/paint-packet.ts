import { packetPaths, variantPath } from './packet-paths.ts'
import type { PacketKind } from './scene.ts'
import type { Palette } from './palette.ts'

/** Paints a packet centred on the origin, rotated by `angle`. */
export function paintPacket(
  context: CanvasRenderingContext2D,
  packet: Omit<PacketKind, 'label'>,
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
  context.fillStyle = packet.hollow ? colour : palette.stage
  context.fill(new Path2D(variantPath(packet.variant ?? 0)))
  context.restore()
}
