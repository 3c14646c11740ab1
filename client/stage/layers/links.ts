import type Phaser from 'phaser'
import { isLinkPartitioned } from '../groups.ts'
import { colourNumber } from '../palette.ts'
import type { Palette } from '../palette.ts'
import type { StageScene } from '../scene.ts'
import { linkPath } from '../link-path.ts'
import type { SceneLayout } from './scene-layout.ts'

/** The spacing of a link's dots, and their distance from the ends of its path. */
const pitchPx = 9
const insetPx = 4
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
      const path = linkPath(positions, [a.id, b.id])
      if (path === null || isLinkPartitioned(partitionLines, a.id, b.id)) continue
      for (let along = insetPx; along < path.length - insetPx; along += pitchPx) {
        const { x, y } = path.at(along)
        dots.fillRect(x - dotPx / 2, y - dotPx / 2, dotPx, dotPx)
      }
    }
}
