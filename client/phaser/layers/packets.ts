import type Phaser from 'phaser'
import type { PartitionLine } from '../groups.ts'
import { boxesOfNode, labelSpritePx, placePacketLabels } from '../packet-labels.ts'
import type { PacketLabel } from '../packet-labels.ts'
import { endFractionOf, packetPoseAt, offsetInQueue, fractionAt, fractionAtLine } from '../packet-motion.ts'
import type { PacketPose } from '../packet-motion.ts'
import { paintPacket, paintPacketLabel } from '../paint-packet.ts'
import { colourNumber } from '../palette.ts'
import type { StagePacket, StageScene } from '../scene.ts'
import type { SceneLayout } from './scene-layout.ts'
import { showSprite } from './surface.ts'
import type { Surface } from './surface.ts'

/** A reply points in its direction of travel. Each rotation step has its own texture. */
const ROTATION_STEPS = 24
/** A packet that has faded further has no label. */
const LABELLED_ALPHA_MIN = 0.4
const CROSS_PX = 6
/** Lets the cross under a dropped packet show. */
const DROPPED_ALPHA_MAX = 0.35

/** The objects that draw packets. Images are pooled, and unused ones are hidden. */
export interface PacketSprites {
  images: Phaser.GameObjects.Image[]
  labels: Phaser.GameObjects.Image[]
  tails: Phaser.GameObjects.Graphics
  /** Scratch object for the packet being drawn, reused to avoid allocating in each frame. */
  pose: PacketPose
}

/** A visible packet and its centre. */
export interface DrawnPacket extends Pick<PacketPose, 'x' | 'y'> {
  packet: StagePacket
  /** Whether it has reached the place where it is lost. */
  isDropped: boolean
}

/** Draws the packets in flight at the scene's time, and returns the visible ones. */
export function drawPackets(
  surface: Surface,
  { images, labels, tails, pose }: PacketSprites,
  scene: StageScene,
  layout: SceneLayout,
  isReducedMotion: boolean,
): DrawnPacket[] {
  const { palette } = surface
  const { positions, partitionLines, packetPx } = layout
  const queueLengths = new Map<string, number>()
  const wanted: PacketLabel[] = []
  const drawn: DrawnPacket[] = []
  tails.clear()
  for (const packet of scene.packets) {
    const from = positions[packet.from]
    const to = positions[packet.to]
    if (!from || !to) continue
    const endFraction = endFractionOf(
      packet,
      packet.fate === 'lost' ? endAtPartitionLine(packet, from, to, partitionLines, packetPx) : undefined,
    )
    if (!packetPoseAt(packet, scene.nowMs, from, to, isReducedMotion, pose, endFraction)) continue
    const queueIndex = packet.heldAt === undefined ? null : nextQueueIndex(queueLengths, packet)
    if (queueIndex !== null) offsetInQueue(packet, queueIndex, pose)
    // A packet that is dropped by hand in a paused round has not begun to fade.
    const isDropped =
      packet.fate === 'lost' && (pose.alpha < 1 || fractionAt(packet, scene.nowMs, false, endFraction) === endFraction)
    if (isDropped) pose.alpha = Math.min(pose.alpha, DROPPED_ALPHA_MAX)
    if (isDropped) drawCross(tails, pose, colourNumber(palette.fault))
    const rotationStep = packet.family === 'answer' ? Math.round((pose.angle / (Math.PI * 2)) * ROTATION_STEPS) : 0
    const key = `packet ${packet.family} ${packet.hollow} ${rotationStep} ${packetPx}`
    const image = showSprite(surface, images[drawn.length], { key, sizePx: packetPx * 1.6, depth: 6 }, context =>
      paintPacket(context, packet, (rotationStep / ROTATION_STEPS) * Math.PI * 2, packetPx, palette),
    )
    images[drawn.length] = image.setVisible(true).setPosition(pose.x, pose.y).setAlpha(pose.alpha)
    drawn.push({ packet, x: pose.x, y: pose.y, isDropped })
    if (pose.alpha >= LABELLED_ALPHA_MIN) wanted.push({ label: packet.label, x: pose.x, y: pose.y })
    if (queueIndex === null) drawTail(tails, pose, packetPx, colourNumber(palette[packet.family]))
    // A ring around the head of a queue shows that packets are being held.
    else if (queueIndex === 0)
      tails.lineStyle(1.5, colourNumber(palette['ink-2']), pose.alpha).strokeCircle(pose.x, pose.y, packetPx * 0.82)
  }
  for (let index = drawn.length; index < images.length; index += 1) images[index]?.setVisible(false)
  drawLabels(surface, labels, wanted, layout)
  return drawn
}

/** Draws as many of the wanted labels as fit between the nodes. */
function drawLabels(
  surface: Surface,
  images: Phaser.GameObjects.Image[],
  wanted: readonly PacketLabel[],
  { positions, packetPx }: SceneLayout,
): void {
  const placed = placePacketLabels(wanted, packetPx, Object.values(positions).flatMap(boxesOfNode))
  for (const [index, { label, x, y }] of placed.entries()) {
    const sprite = { key: `packet label ${label}`, sizePx: labelSpritePx(label), depth: 7 }
    images[index] = showSprite(surface, images[index], sprite, context =>
      paintPacketLabel(context, label, surface.palette),
    )
      .setVisible(true)
      .setPosition(Math.round(x), Math.round(y))
  }
  for (const image of images.slice(placed.length)) image.setVisible(false)
}

/** Marks the place where a packet is lost. The cross shows as the packet fades. */
function drawCross(tails: Phaser.GameObjects.Graphics, { x, y }: PacketPose, colour: number): void {
  tails
    .lineStyle(2.5, colour, 1)
    .lineBetween(x - CROSS_PX, y - CROSS_PX, x + CROSS_PX, y + CROSS_PX)
    .lineBetween(x - CROSS_PX, y + CROSS_PX, x + CROSS_PX, y - CROSS_PX)
}

/** Allocates the next slot in the queue at one end of a link. */
function nextQueueIndex(queueLengths: Map<string, number>, { from, to, heldAt }: StagePacket): number {
  const queueKey = `${from}>${to} ${heldAt}`
  const queueIndex = queueLengths.get(queueKey) ?? 0
  queueLengths.set(queueKey, queueIndex + 1)
  return queueIndex
}

/**
 * Returns the fraction of its path at which a lost packet reaches the partition that drops it, or undefined if none
 * does.
 */
function endAtPartitionLine(
  packet: StagePacket,
  from: SceneLayout['positions'][string],
  to: SceneLayout['positions'][string],
  partitionLines: readonly PartitionLine[],
  packetPx: number,
): number | undefined {
  const fractions = partitionLines
    .filter(
      ({ sides: [sideA, sideB], oneWay }) =>
        (sideA.includes(packet.from) && sideB.includes(packet.to)) ||
        (!oneWay && sideB.includes(packet.from) && sideA.includes(packet.to)),
    )
    .flatMap(({ line, isBetweenGroups }) => fractionAtLine(from, to, line, packetPx * (isBetweenGroups ? 2 : 1)) ?? [])
  return fractions.length === 0 ? undefined : Math.min(...fractions)
}

/** Draws three shrinking dots behind a packet. */
function drawTail(
  tails: Phaser.GameObjects.Graphics,
  { x, y, angle, alpha }: PacketPose,
  packetPx: number,
  colour: number,
) {
  tails.fillStyle(colour, alpha * 0.8)
  for (let step = 1; step <= 3; step += 1) {
    const offsetPx = packetPx * (0.55 + step * 0.3)
    tails.fillCircle(x - Math.cos(angle) * offsetPx, y - Math.sin(angle) * offsetPx, 3.4 - step * 0.7)
  }
}
