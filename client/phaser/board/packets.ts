// Shows messages on a board as they leave or approach the student's node. An outgoing one fades part-way, because the
// node cannot know whether it arrives.

import type Phaser from 'phaser'
import { isolateDirection } from '#shared/i18n/direction.ts'
import type { Board, BoardSize, Point } from '#shared/sim/model/view/board.ts'
import { nodeRadius } from '#shared/sim/model/view/shapes.ts'
import { showSprite } from '../layers/surface.ts'
import type { Surface } from '../layers/surface.ts'
import { progressOnBoard } from '../packet-motion.ts'
import { paintPacket } from '../paint-packet.ts'
import { colourNumber } from '../palette.ts'
import type { Palette } from '../palette.ts'
import type { StagePacket } from '../scene.ts'
import { alphaNearNodes, fractionBetweenRims, pointOnArc } from './motion.ts'

/** Above every mark. */
const DEPTH = 10_000
const PACKET_PX = { wide: 26, compact: 19 }
const TRAIL_SEGMENTS = 16
const TRAIL_ALPHA = 0.55
const DOT_SPACING_PX = 14
/** A trail keeps this distance from the centres of its nodes, so that it does not cross their names. */
const CLEARANCE_PX = 26
/** How many packets of each kind carry their name. By then the student knows the shape, and names would be clutter. */
const LABELLED_PER_KIND_MAX = 12

/** The side of a square that holds any packet's outline, as a multiple of the packet's size. */
const PACKET_EXTENT = 1.44

const LABEL_FONT_PX = 13
/** An upper estimate of the average width of a character. */
const CHARACTER_PX = 7

/** Returns the side of a square texture that holds a label and its halo. */
const labelSpritePx = (label: string): number => 2 * Math.ceil((label.length * CHARACTER_PX) / 2 + 10)

/** Paints a packet's label centred on the origin, with a halo that keeps it legible over the board. */
function paintPacketLabel(context: CanvasRenderingContext2D, label: string, palette: Palette): void {
  const baselineY = LABEL_FONT_PX * 0.35
  context.font = `500 ${LABEL_FONT_PX}px ${palette.font}`
  context.textAlign = 'center'
  context.lineJoin = 'round'
  context.lineWidth = 5
  context.strokeStyle = palette.stage
  context.strokeText(label, 0, baselineY)
  context.fillStyle = palette.ink
  context.fillText(isolateDirection(label), 0, baselineY)
}

export interface PacketLayer {
  /** Draws the packets at a time on their own time axis. Returns how many are visible. */
  draw(packets: readonly StagePacket[], board: Board, nowMs: number, isReducedMotion: boolean): number
  /** Frees all images and textures. */
  destroy(): void
}

/** Creates the layer for one board size. `scale` is in CSS pixels per board px. */
export function createPacketLayer(surface: Surface, size: BoardSize, scale: number): PacketLayer {
  const { phaserScene, palette } = surface
  const packetPx = Math.round(PACKET_PX[size.isCompact ? 'compact' : 'wide'] * scale)
  const extentPx = PACKET_EXTENT * packetPx
  const trails = phaserScene.add.graphics().setDepth(DEPTH - 1)
  const images: Phaser.GameObjects.Image[] = []
  const textureKeys = new Set<string>()

  /** The keys of the packets that have carried each label. */
  const labelledKeys = new Map<string, Set<string>>()

  /** Returns whether a packet is one of the first of its kind, and if so counts it. */
  function claimLabel({ key, label }: StagePacket): boolean {
    const keys = labelledKeys.get(label) ?? new Set()
    if (keys.size < LABELLED_PER_KIND_MAX) labelledKeys.set(label, keys.add(key))
    return keys.has(key)
  }

  function pointAt(from: Point, to: Point, fraction: number): Point {
    const [x, y] = pointOnArc(from, to, fraction, size)
    return [x * scale, y * scale]
  }

  /** Returns the opacity of a box, given its centre and its size in CSS pixels. */
  const alphaAt = (marks: Board['marks'], [x, y]: Point, [width, height]: Point): number =>
    alphaNearNodes(marks, [x / scale, y / scale], [width / scale, height / scale], size)

  /** Draws a line over the part of the arc that a packet has covered, and dots over the rest. */
  function drawTrail({ family }: StagePacket, from: Point, to: Point, fraction: number, alpha: number): void {
    const length = Math.max(1, Math.hypot(to[0] - from[0], to[1] - from[1]))
    const start = Math.min(fraction, CLEARANCE_PX / length)
    trails.lineStyle(2, colourNumber(palette[family]), alpha * TRAIL_ALPHA).beginPath()
    for (let step = 0; step <= TRAIL_SEGMENTS; step++)
      trails.lineTo(...pointAt(from, to, start + ((fraction - start) * step) / TRAIL_SEGMENTS))
    trails.strokePath().fillStyle(colourNumber(palette['ink-3']), alpha)
    for (let dot = 1 - CLEARANCE_PX / length; dot > fraction; dot -= DOT_SPACING_PX / length)
      trails.fillRect(...pointAt(from, to, dot), 2, 2)
  }

  return {
    draw(packets, { marks }, nowMs, isReducedMotion) {
      let visibleCount = 0
      let imageCount = 0
      // One name at a time, so that names never overlap.
      let hasLabel = false
      const show = (key: string, sizePx: number, paint: (context: CanvasRenderingContext2D) => void) => {
        textureKeys.add(key)
        const image = showSprite(surface, images[imageCount], { key, sizePx, depth: DEPTH }, paint)
        images[imageCount++] = image
        return image.setVisible(true)
      }
      trails.clear()
      for (const packet of packets) {
        const progress = progressOnBoard(packet, nowMs, isReducedMotion)
        if (progress === null) continue
        const from = marks.find(({ node }) => node === packet.from)?.at
        const to = marks.find(({ node }) => node === packet.to)?.at
        if (!from || !to || from === to) continue
        const { alpha } = progress
        const fraction = fractionBetweenRims(from, to, progress.fraction, nodeRadius(size) + extentPx / scale / 2)
        const angle = packet.family === 'answer' && to[0] < from[0] ? Math.PI : 0
        const { family, hollow, label } = packet
        const [x, y] = pointAt(from, to, fraction)
        const shape = show(`packet ${family} ${hollow} ${angle}`, packetPx * 1.6, context =>
          paintPacket(context, packet, angle, packetPx, palette),
        )
        shape.setAlpha(alpha * alphaAt(marks, [x, y], [extentPx, extentPx])).setPosition(x, y)
        visibleCount++
        if (!hasLabel && claimLabel(packet)) {
          hasLabel = true
          const name = show(`packet label ${label}`, labelSpritePx(label), context =>
            paintPacketLabel(context, label, palette),
          )
          const marginPx = labelSpritePx(label) / 2
          const labelX = Math.min(size.width * scale - marginPx, Math.max(marginPx, x))
          const labelAlpha = alphaAt(marks, [labelX, y - packetPx], [label.length * CHARACTER_PX, LABEL_FONT_PX])
          name.setAlpha(alpha * labelAlpha).setPosition(labelX, y - packetPx)
        }
        // Heartbeats are so frequent that their trails would cover the board.
        if (packet.fate === 'fades' && packet.family !== 'beat') drawTrail(packet, from, to, fraction, alpha)
      }
      for (const image of images.slice(imageCount)) image.setVisible(false)
      return visibleCount
    },
    destroy() {
      trails.destroy()
      for (const image of images) image.destroy()
      for (const key of textureKeys) phaserScene.textures.remove(key)
    },
  }
}
