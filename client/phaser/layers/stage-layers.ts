import type Phaser from 'phaser'
import { paintFaultPreview, drawFaults } from './faults.ts'
import type { Point, SceneLayout, StageScene } from '../scene.ts'
import { tracePolyline } from '../stroke.ts'
import { hideOverlay, showOverlay } from './surface.ts'
import { isLinkPartitioned } from '../partitions.ts'
import { colourNumber } from '../palette.ts'
import type { Palette } from '../palette.ts'
import { linkPath } from '../link-path.ts'
import { drawNodes, drawRings } from './nodes.ts'
import type { NodeImages } from './nodes.ts'
import type { PacketSprites } from './packets.ts'
import type { Surface } from './surface.ts'

/**
 * The Phaser objects of a stage. Depths from the bottom: links 1, their faults 2, partitions 3, tails 3.5,
 * packets 4, fault preview 4.5, rings 4.8, nodes 5, faults at nodes 5.3.
 */
export interface StageLayers {
  surface: Surface
  links: Phaser.GameObjects.Graphics
  nodes: NodeImages
  rings: Phaser.GameObjects.Graphics
  packets: PacketSprites
  faults: Record<'onLinks' | 'atNodes', Phaser.GameObjects.Graphics>
  /** Identifies the static content as last drawn. Empty forces a redraw. */
  cacheKey: string
}

export function createLayers(surface: Surface): StageLayers {
  const graphics = (depth: number) => surface.phaserScene.add.graphics().setDepth(depth)
  return {
    surface,
    links: graphics(1),
    nodes: new Map(),
    rings: graphics(4.8),
    packets: { images: [], tails: graphics(3.5) },
    faults: { onLinks: graphics(2), atNodes: graphics(5.3) },
    cacheKey: '',
  }
}

/** Serialises everything but the packets, rounded to the finest visible step. */
function staticCacheKey(
  { nodes, faults, faultPreview, partitions }: StageScene,
  { positions }: SceneLayout,
  size: Surface['size'],
): string {
  return JSON.stringify([
    size,
    positions,
    nodes.map(node => ({
      ...node,
      labelLines: 0,
      ring: node.ring && Math.round(node.ring.fraction * 120),
    })),
    faults,
    faultPreview,
    partitions.map(cut => [cut.key, cut.sides, partitionAnimationStep(cut.progress)]),
  ])
}

/** Redraws the static layers if they have changed, and returns whether they had. */
export function drawStaticLayers(layers: StageLayers, scene: StageScene, layout: SceneLayout): boolean {
  const { surface, links, nodes, rings } = layers
  const cacheKey = staticCacheKey(scene, layout, surface.size)
  const hasChanged = cacheKey !== layers.cacheKey
  if (hasChanged) {
    drawNodes(surface, nodes, scene, layout)
    drawLinks(links, surface.palette, scene, layout)
    drawRings(rings, surface.palette, scene, layout)
    drawFaults(layers.faults, surface.palette, scene, layout)
    drawPartitionLines(surface, layout)
    drawFaultPreview(surface, scene, layout)
    layers.cacheKey = cacheKey
  }
  return hasChanged
}

function drawFaultPreview(surface: Surface, { faultPreview }: StageScene, { positions }: SceneLayout): void {
  if (!faultPreview) hideOverlay(surface, 'aim')
  else
    showOverlay(
      surface,
      { key: 'aim', cacheKey: JSON.stringify([surface.size, positions, faultPreview]), depth: 4.5 },
      context => paintFaultPreview(context, faultPreview, positions, surface.palette),
    )
}

/** Discards all textures, so that the next draw repaints them. */
export function clearTextures({ surface, nodes, packets }: StageLayers): void {
  const { phaserScene, overlays } = surface
  for (const key of overlays.keys()) hideOverlay(surface, key)
  for (const image of [...nodes.values(), ...packets.images]) image.destroy()
  nodes.clear()
  packets.images.length = 0
  for (const key of phaserScene.textures.getTextureKeys())
    if (/^(node|packet) /.test(key)) phaserScene.textures.remove(key)
}

/** The spacing of a link's dots, and their distance from the ends of its path. */
const pitchPx = 9
const insetPx = 4
/** The dots are squares. At this size they look round, and Phaser would trace hundreds of circles in every frame. */
const dotPx = 2

/** Draws a dotted line between each pair of nodes that no partition line separates. */
function drawLinks(
  dots: Phaser.GameObjects.Graphics,
  palette: Palette,
  { nodes }: StageScene,
  { positions, partitionLines }: SceneLayout,
): void {
  dots.clear().fillStyle(colourNumber(palette.edge), 0.55)
  for (const [index, a] of nodes.entries())
    for (const b of nodes.slice(index + 1)) {
      const path = linkPath(positions, [a.id, b.id])
      if (path === null || isLinkPartitioned(partitionLines, a.id, b.id)) continue
      for (let along = insetPx; along < path.length - insetPx; along += pitchPx) {
        const { x, y } = path.at(along)
        dots.fillRect(x - dotPx / 2, y - dotPx / 2, dotPx, dotPx)
      }
    }
}

/** Quantises a partition line's opening animation to steps from 0 to 9, where 9 is fully open. */
const partitionAnimationStep = (progress: number): number => (progress >= 1 ? 9 : Math.round(progress * 8))

/** Draws the partition lines, with one overlay for each partition, and removes those of healed partitions. */
function drawPartitionLines(surface: Surface, { partitionLines }: SceneLayout): void {
  const { size, palette } = surface
  const partitions = new Map(partitionLines.map(({ partition }) => [`partition ${partition.key}`, partition]))
  for (const key of surface.overlays.keys())
    if (key.startsWith('partition ') && !partitions.has(key)) hideOverlay(surface, key)
  for (const [key, partition] of partitions) {
    const { oneWay, progress } = partition
    const lines = partitionLines.filter(partitionLine => partitionLine.partition === partition).map(({ line }) => line)
    const cacheKey = JSON.stringify([size, lines, oneWay, partitionAnimationStep(progress)])
    showOverlay(surface, { key, cacheKey, depth: 3 }, context => {
      for (const line of lines) paintPartitionLine(context, ...line, progress, oneWay, palette)
    })
  }
}

/** A line across one link is shorter than this, and is drawn narrower. */
const SHORT_LINE_PX = 50

/** Paints a partition as two matching torn edges with a hatched gap, which widens with `progress`. */
function paintPartitionLine(
  context: CanvasRenderingContext2D,
  from: Point,
  to: Point,
  progress: number,
  oneWay: boolean,
  palette: Palette,
): void {
  const length = Math.hypot(to.x - from.x, to.y - from.y)
  const ux = (to.x - from.x) / length
  const uy = (to.y - from.y) / length
  const gap = (length < SHORT_LINE_PX ? 7 : 16) * Math.max(0.08, Math.min(1, progress))
  const count = Math.max(2, Math.round(length / 17))
  const edge = (offset: number) =>
    Array.from({ length: count + 1 }, (_, index) => {
      // A deterministic irregular zigzag, so that the partition line looks the same each time.
      const swing = (index % 2 === 0 ? 1 : -1) * (3 + ((index * 7919) % 7)) + offset
      const offsetPx = (index / count) * length
      return { x: from.x + ux * offsetPx - uy * swing, y: from.y + uy * offsetPx + ux * swing }
    })
  const left = edge(-gap / 2)
  const right = edge(gap / 2)
  context.save()
  tracePolyline(context, [...left, ...right.toReversed()])
  context.closePath()
  context.fillStyle = palette.void
  context.fill()
  context.clip()
  context.strokeStyle = palette.fault
  context.lineWidth = 1.6
  context.globalAlpha = 0.7
  context.beginPath()
  const { width, height } = context.canvas
  for (let offsetPx = -height; offsetPx < width; offsetPx += 9) {
    context.moveTo(offsetPx, height)
    context.lineTo(offsetPx + height, 0)
  }
  context.stroke()
  context.restore()
  context.strokeStyle = palette.fault
  context.lineWidth = 2.5
  for (const [index, points] of [left, right].entries()) {
    // For a one-way partition, the edge that still lets messages through is dashed.
    context.setLineDash(oneWay && index === 1 ? [8, 7] : [])
    tracePolyline(context, points)
    context.stroke()
  }
  context.setLineDash([])
}
