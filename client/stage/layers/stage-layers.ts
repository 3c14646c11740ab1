import type Phaser from 'phaser'
import { paintFaultPreview } from '../paint-fault-preview.ts'
import type { StageScene } from '../scene.ts'
import { drawPartitionLines, partitionAnimationStep } from './partitions.ts'
import { drawFaults } from './faults.ts'
import { drawLinks } from './links.ts'
import { drawNodes } from './nodes.ts'
import type { NodeImages } from './nodes.ts'
import type { PacketSprites } from './packets.ts'
import type { SceneLayout } from './scene-layout.ts'
import { drawRings } from './rings.ts'
import { hideOverlay, showOverlay } from './surface.ts'
import type { Surface } from './surface.ts'

/**
 * The Phaser objects of a stage. Depths from the bottom: links 1, their faults 2, partitions 3, fault preview 4.5,
 * nodes 5, rings 5.2, faults at nodes 5.3, tails 5.5, packets 6, their labels 7.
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
    rings: graphics(5.2),
    packets: { images: [], labels: [], tails: graphics(5.5), pose: { x: 0, y: 0, alpha: 1, angle: 0 } },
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
    partitions.map(cut => [cut.key, cut.sides, partitionAnimationStep(cut.progress), cut.unknown === true]),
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

/** Discards all textures that contain text, so that the next draw repaints them. */
export function clearTextTextures({ surface: { phaserScene }, nodes, packets }: StageLayers): void {
  for (const image of [...nodes.values(), ...packets.images, ...packets.labels]) image.destroy()
  nodes.clear()
  packets.images.length = 0
  packets.labels.length = 0
  for (const key of phaserScene.textures.getTextureKeys())
    if (/^(node|packet) /.test(key)) phaserScene.textures.remove(key)
}
