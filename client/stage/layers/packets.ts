import type Phaser from 'phaser'
import { flightAt, queueAt, shareAtLine } from '../flight.ts'
import type { Flight } from '../flight.ts'
import { paintPacket } from '../paint-packet.ts'
import { colourNumber } from '../palette.ts'
import type { StagePacket, StageScene } from '../scene.ts'
import type { OpenTear } from './cuts.ts'
import type { Placed } from './placed.ts'
import { showSprite, unknownAlpha } from './surface.ts'
import type { Surface } from './surface.ts'

/** A reply points in its direction of travel. Each rotation step has its own texture. */
const turnSteps = 24

/** The objects that draw packets. Images are pooled, and unused ones are hidden. */
export interface PacketSprites {
  images: Phaser.GameObjects.Image[]
  tails: Phaser.GameObjects.Graphics
  /** Scratch object for the packet being drawn, reused to avoid allocating in each frame. */
  flight: Flight
}

/** Draws the packets in flight at the scene's time. Returns how many are visible. */
export function drawPackets(
  surface: Surface,
  { images, tails, flight }: PacketSprites,
  scene: StageScene,
  { spots, packetPx }: Placed,
  tears: readonly OpenTear[],
  isCalm: boolean,
): number {
  const { palette } = surface
  const waiting = new Map<string, number>()
  let shown = 0
  tails.clear()
  for (const packet of scene.dark === true ? [] : scene.packets) {
    const from = spots[packet.from]
    const to = spots[packet.to]
    if (!from || !to) continue
    const endShare = packet.fate === 'lost' ? endAtTear(packet, from, to, tears, packetPx) : undefined
    if (!flightAt(packet, scene.nowMs, from, to, isCalm, flight, endShare)) continue
    const place = packet.waits === undefined ? null : takePlace(waiting, packet)
    if (place !== null) queueAt(packet, place, flight)
    if (packet.unknown === true) flight.alpha *= unknownAlpha
    const turn = packet.family === 'answer' ? Math.round((flight.angle / (Math.PI * 2)) * turnSteps) : 0
    const key = `packet ${packet.family} ${packet.letter} ${packet.hollow} ${turn} ${packetPx}`
    const image = showSprite(surface, images[shown], { key, sizePx: packetPx * 1.6, depth: 6 }, context =>
      paintPacket(context, packet, (turn / turnSteps) * Math.PI * 2, packetPx, palette),
    )
    images[shown] = image.setVisible(true).setPosition(flight.x, flight.y).setAlpha(flight.alpha)
    shown += 1
    if (place === null) drawTail(tails, flight, packetPx, colourNumber(palette[packet.family]))
    // A ring around the head of a queue shows that packets are being held.
    else if (place === 0)
      tails
        .lineStyle(1.5, colourNumber(palette['ink-2']), flight.alpha)
        .strokeCircle(flight.x, flight.y, packetPx * 0.82)
  }
  for (let index = shown; index < images.length; index += 1) images[index]?.setVisible(false)
  return shown
}

/** Allocates the next slot in the queue at one end of a link. */
function takePlace(waiting: Map<string, number>, { from, to, waits }: StagePacket): number {
  const line = `${from}>${to} ${waits}`
  const place = waiting.get(line) ?? 0
  waiting.set(line, place + 1)
  return place
}

/**
 * Returns the fraction of its path at which a lost packet reaches the partition that drops it, or undefined if none
 * does.
 */
function endAtTear(
  packet: StagePacket,
  from: Placed['spots'][string],
  to: Placed['spots'][string],
  tears: readonly OpenTear[],
  packetPx: number,
): number | undefined {
  const tear = tears.find(
    ({ sides: [one, other], oneWay }) =>
      (one.includes(packet.from) && other.includes(packet.to)) ||
      (!oneWay && other.includes(packet.from) && one.includes(packet.to)),
  )
  return (tear && shareAtLine(from, to, tear.line, packetPx)) ?? undefined
}

/** Draws three shrinking dots behind a packet. */
function drawTail(
  tails: Phaser.GameObjects.Graphics,
  { x, y, angle, alpha }: Flight,
  packetPx: number,
  colour: number,
) {
  tails.fillStyle(colour, alpha * 0.8)
  for (let step = 1; step <= 3; step += 1) {
    const back = packetPx * (0.55 + step * 0.3)
    tails.fillCircle(x - Math.cos(angle) * back, y - Math.sin(angle) * back, 3.4 - step * 0.7)
  }
}
