import type Phaser from 'phaser'
import { nodeReach, paintNode } from '../paint-node.ts'
import type { StageScene } from '../scene.ts'
import type { Placed } from './placed.ts'
import { showSprite, unknownAlpha } from './surface.ts'
import type { Surface } from './surface.ts'

/** The node images, by node id. */
export type NodeImages = Map<string, Phaser.GameObjects.Image>

export function drawNodes(surface: Surface, images: NodeImages, { nodes }: StageScene, { spots }: Placed): void {
  const here = new Set(nodes.map(node => node.id))
  for (const [id, image] of images)
    if (!here.has(id)) {
      image.destroy()
      images.delete(id)
    }
  for (const node of nodes) {
    const spot = spots[node.id]
    if (!spot) continue
    const { id, shape, own, selected, fill, pennant, tab, state, slow = false } = node
    const key = `node ${[id, shape, own, selected, fill, pennant, tab, state, slow, Math.round(spot.r * 4)].join()}`
    const image = showSprite(surface, images.get(id), { key, sizePx: spot.r * nodeReach * 2, depth: 5 }, context =>
      paintNode(context, node, spot.r, surface.palette),
    )
    images.set(id, image.setPosition(spot.x, spot.y).setAlpha(node.unknown === true ? unknownAlpha : 1))
  }
}
