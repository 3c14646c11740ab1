import { fogStep, paintFog } from '../fog.ts'
import type { Clearing } from '../fog.ts'
import { frameOf } from '../layout.ts'
import type { StageNode, StageScene } from '../scene.ts'
import type { Placed } from './placed.ts'
import { hideSheet, showSheet } from './surface.ts'
import type { Surface } from './surface.ts'

/**
 * Draws the fog of a student's view. It is clear around the student's node, and around each peer that was heard from
 * recently.
 */
export function drawFog(surface: Surface, scene: StageScene, placed: Placed): void {
  const { size, palette } = surface
  if (scene.viewport !== 'student') {
    hideSheet(surface, 'fog')
    return
  }
  const look = `${size.width},${size.height},${scene.dark === true},${scene.framed},${scene.nodes.map(node => fogStep(node.freshness)).join()}`
  showSheet(surface, { key: 'fog', look, depth: 0 }, context => {
    const clearings = scene.nodes.flatMap(node => clearingOf(node, placed, size) ?? [])
    if (scene.framed === true) clearings.push(roundDrawing(size))
    paintFog(context, size.width, size.height, scene.dark ? [] : clearings, palette.fog)
  })
}

function roundDrawing({ width, height }: Surface['size']): Clearing {
  const { drawing } = frameOf(width, height)
  const innerPx = Math.max(1, drawing.height * 0.55)
  return {
    x: width / 2,
    y: drawing.top + drawing.height / 2,
    innerPx,
    outerPx: innerPx + 45,
    stretch: (width * 0.6) / innerPx,
  }
}

function clearingOf(node: StageNode, { spots }: Placed, size: Surface['size']): Clearing | null {
  const spot = spots[node.id]
  const open = fogStep(node.freshness)
  if (!spot) return null
  const { x, y, r } = spot
  if (node.own) return { x, y, innerPx: r * 1.3, outerPx: Math.min(size.width, size.height) * 0.56 }
  return node.state === 'silent' || open === 0
    ? null
    : { x, y, innerPx: r * (0.8 + open), outerPx: r * (1.4 + 3 * open) }
}
