import { packetPaths } from './packet-paths.ts'
import { paintText } from './paint-node.ts'
import type { StagePacket } from './scene.ts'
import type { Palette } from './palette.ts'

/** Paints a packet centred on the origin. The shape is rotated by `angle`, and the character stays upright. */
export function paintPacket(
  context: CanvasRenderingContext2D,
  packet: Pick<StagePacket, 'family' | 'glyph' | 'hollow'>,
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
  const textColour = packet.hollow
    ? colour
    : packet.family === 'ask'
      ? palette['on-ask']
      : packet.family === 'client'
        ? palette.stage
        : palette['on-packet']
  paintText(context, packet.glyph, 0, 0, sizePx * 0.64, textColour, palette.font)
}
