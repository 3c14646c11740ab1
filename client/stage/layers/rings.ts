import type Phaser from 'phaser'
import { colourNumber } from '../palette.ts'
import type { Palette } from '../palette.ts'
import type { StageScene } from '../scene.ts'
import type { SceneLayout } from './scene-layout.ts'

/** Draws the ring around each node that has one. */
export function drawRings(
  rings: Phaser.GameObjects.Graphics,
  palette: Palette,
  { nodes }: StageScene,
  { positions }: SceneLayout,
): void {
  /** Draws a fraction of a circle, clockwise from the top. */
  rings.clear()
  for (const node of nodes) {
    const position = positions[node.id]
    if (!position || node.state === 'crashed') continue
    const { x, y } = position
    if (!node.ring) continue
    const r = position.r + Math.max(7, position.r * 0.24)
    const fraction = Math.min(1, node.ring.fraction)
    rings.lineStyle(1, colourNumber(palette.line), 1).strokeCircle(x, y, r)
    if (fraction <= 0) continue
    rings
      .lineStyle(4, colourNumber(palette['ink-2']), 1)
      .beginPath()
      .arc(x, y, r, -Math.PI / 2, -Math.PI / 2 + Math.PI * 2 * fraction)
      .strokePath()
  }
}
