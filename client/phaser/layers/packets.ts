import type Phaser from 'phaser'
import type { PlacedPacket } from '../packet-layout.ts'
import { paintPacket } from '../paint-packet.ts'
import { colourNumber } from '../palette.ts'
import type { Palette } from '../palette.ts'
import { showSprite } from './surface.ts'
import type { Surface } from './surface.ts'

/** A reply points in its direction of travel. Each rotation step has its own texture. */
const ROTATION_STEPS = 24
/** A larger number would not fit into a packet. */
const COUNT_MAX = 99

/** The objects that draw packets. Images are pooled, and unused ones are hidden. */
export interface PacketSprites {
  images: Phaser.GameObjects.Image[]
  tails: Phaser.GameObjects.Graphics
}

export function drawPackets(
  surface: Surface,
  { images, tails }: PacketSprites,
  placed: readonly PlacedPacket[],
  packetPx: number,
): void {
  const { palette } = surface
  tails.clear()
  for (const [index, item] of placed.entries()) {
    const { packets, state, x, y, alpha } = item
    const [{ family, hollow, variant }] = packets
    const step = family === 'answer' ? Math.round((item.angle / (Math.PI * 2)) * ROTATION_STEPS) : 0
    const count = Math.min(COUNT_MAX, packets.length)
    const key = `packet ${[family, hollow, variant, state, count, step, packetPx].join()}`
    // A packet lies under the nodes, so that it never hides their text.
    images[index] = showSprite(surface, images[index], { key, sizePx: packetPx * 2.4, depth: 4 }, context =>
      paintPlaced(context, item, count, (step / ROTATION_STEPS) * Math.PI * 2, packetPx, palette),
    )
      .setVisible(true)
      .setPosition(x, y)
      .setAlpha(alpha)
    if (state === 'moving') drawTail(tails, item, packetPx, colourNumber(palette[family]))
  }
  for (const image of images.slice(placed.length)) image.setVisible(false)
}

/** Paints a packet with a ring if it is held, and with its count. A dropped one is a crossed disc. */
function paintPlaced(
  context: CanvasRenderingContext2D,
  { packets: [packet], state }: PlacedPacket,
  count: number,
  angle: number,
  packetPx: number,
  palette: Palette,
): void {
  // Heartbeats and gossip are frequent, and would drown the other messages.
  const isRoutine = packet.family === 'beat' && state !== 'dropped'
  const sizePx = packetPx * (count > 1 ? 1.2 : isRoutine ? 0.75 : 1)
  context.beginPath()
  context.arc(0, 0, sizePx * (state === 'held' ? 0.9 : 0.7), 0, Math.PI * 2)
  context.fillStyle = palette.fault
  context.strokeStyle = palette.ink
  context.lineWidth = 1.5
  if (state === 'held') context.stroke()
  if (state === 'dropped') context.fill()
  else paintPacket(context, count > 1 ? { ...packet, variant: 0 } : packet, angle, sizePx, palette)
  if (count === 1 && state !== 'dropped') return
  const text = count > 1 ? `×${count}` : '×'
  const fontPx = count > 1 ? Math.max(11, packetPx * 0.75) : packetPx * 1.5
  const baselineY = fontPx * (count > 1 ? 0.34 : 0.27)
  context.font = `800 ${fontPx}px ${palette.font}`
  context.textAlign = 'center'
  context.lineJoin = 'round'
  context.lineWidth = 3
  context.strokeStyle = state === 'dropped' ? palette.fault : palette.stage
  context.strokeText(text, 0, baselineY)
  context.fillStyle = state === 'dropped' ? palette['on-fault'] : palette.ink
  context.fillText(text, 0, baselineY)
}

/** Draws three shrinking dots behind a packet, which show its direction in a still picture. */
function drawTail(tails: Phaser.GameObjects.Graphics, { x, y, angle }: PlacedPacket, packetPx: number, colour: number) {
  tails.fillStyle(colour, 0.8)
  for (let step = 1; step <= 3; step += 1) {
    const offsetPx = packetPx * (0.55 + step * 0.35)
    tails.fillCircle(x - Math.cos(angle) * offsetPx, y - Math.sin(angle) * offsetPx, packetPx * (0.18 - step * 0.035))
  }
}
