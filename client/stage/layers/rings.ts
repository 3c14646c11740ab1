import type Phaser from 'phaser'
import { colourNumber } from '../palette.ts'
import type { Palette } from '../palette.ts'
import type { StageScene } from '../scene.ts'
import type { SceneLayout } from './scene-layout.ts'

/** Draws each node's timers: the main one as a ring around the node, the others as thin rings inside it. */
export function drawRings(
  rings: Phaser.GameObjects.Graphics,
  palette: Palette,
  { nodes }: StageScene,
  { positions }: SceneLayout,
): void {
  /** Draws a timer's remaining fraction, clockwise from the top. */
  const drawArc = (x: number, y: number, r: number, fraction: number, widthPx: number, colour: string): void => {
    rings
      .lineStyle(widthPx, colourNumber(colour), 1)
      .beginPath()
      .arc(x, y, r, -Math.PI / 2, -Math.PI / 2 + Math.PI * 2 * fraction)
      .strokePath()
  }
  rings.clear()
  for (const node of nodes) {
    const position = positions[node.id]
    if (!position || node.state === 'crashed') continue
    const { x, y } = position
    for (const [index, fraction] of (node.timers ?? []).entries())
      drawArc(x, y, position.r * (0.84 - index * 0.14), fraction, 2, palette['ink-3'])
    if (!node.ring) continue
    const r = position.r + Math.max(7, position.r * 0.24)
    const widthPx = node.own ? 5 : 4
    const fraction = Math.min(1, node.ring.fraction)
    rings.lineStyle(1, colourNumber(palette.line), 1).strokeCircle(x, y, r)
    if (fraction <= 0) continue
    // Only some themes outline highlighted shapes. In those, `packet-edge` is a hex colour.
    if (node.own && palette['packet-edge'].startsWith('#'))
      drawArc(x, y, r, fraction, widthPx + 3, palette['packet-edge'])
    drawArc(x, y, r, fraction, widthPx, node.own ? palette.accent : palette['ink-2'])
  }
}
