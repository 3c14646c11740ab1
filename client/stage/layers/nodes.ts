import type Phaser from 'phaser'
import { NODE_EXTENT_RADII, paintNode } from '../paint-node.ts'
import type { StageScene } from '../scene.ts'
import type { SceneLayout } from './scene-layout.ts'
import { showSprite, unknownAlpha } from './surface.ts'
import type { Surface } from './surface.ts'

/** The node images, by node id. */
export type NodeImages = Map<string, Phaser.GameObjects.Image>

export function drawNodes(
  surface: Surface,
  images: NodeImages,
  { nodes }: StageScene,
  { positions }: SceneLayout,
): void {
  const currentIds = new Set(nodes.map(node => node.id))
  for (const [id, image] of images)
    if (!currentIds.has(id)) {
      image.destroy()
      images.delete(id)
    }
  for (const node of nodes) {
    const position = positions[node.id]
    if (!position) continue
    const { id, shape, selected, fill, isLeader, badge, state, slow = false } = node
    const key = `node ${[id, shape, selected, fill, isLeader, badge, state, slow, Math.round(position.r * 4)].join()}`
    const image = showSprite(
      surface,
      images.get(id),
      { key, sizePx: position.r * NODE_EXTENT_RADII * 2, depth: 5 },
      context => paintNode(context, node, position.r, surface.palette),
    )
    images.set(id, image.setPosition(position.x, position.y).setAlpha(node.unknown === true ? unknownAlpha : 1))
  }
}
