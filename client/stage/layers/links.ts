import type Phaser from 'phaser'
import { isLinkPartitioned } from '../groups.ts'
import { colourNumber } from '../palette.ts'
import type { Palette } from '../palette.ts'
import type { StageScene } from '../scene.ts'
import type { SceneLayout } from './scene-layout.ts'

/** The spacing of a link's dots, and their distance from the nodes. */
const pitchPx = 9
const nodeGapPx = 12
/** The dots are squares. At this size they look round, and Phaser would trace hundreds of circles in every frame. */
const dotPx = 2

/** Draws a dotted line between each pair of nodes that no partition line separates. */
export function drawLinks(
  dots: Phaser.GameObjects.Graphics,
  palette: Palette,
  { nodes }: StageScene,
  { positions, partitionLines }: SceneLayout,
): void {
  dots.clear().fillStyle(colourNumber(palette.edge), 0.55)
  for (const [index, a] of nodes.entries())
    for (const b of nodes.slice(index + 1)) {
      const from = positions[a.id]
      const to = positions[b.id]
      if (!from || !to || isLinkPartitioned(partitionLines, a.id, b.id)) continue
      const dx = to.x - from.x
      const dy = to.y - from.y
      const length = Math.hypot(dx, dy)
      for (let along = from.r + nodeGapPx; along < length - to.r - nodeGapPx; along += pitchPx)
        dots.fillRect(
          from.x + (dx * along) / length - dotPx / 2,
          from.y + (dy * along) / length - dotPx / 2,
          dotPx,
          dotPx,
        )
    }
}
