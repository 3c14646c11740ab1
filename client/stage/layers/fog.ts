import { quantizeFreshness, paintFog } from '../fog.ts'
import type { Clearing } from '../fog.ts'
import { computeDrawingFrame } from '../layout.ts'
import type { StageNode, StageScene } from '../scene.ts'
import type { SceneLayout } from './scene-layout.ts'
import { hideOverlay, showOverlay } from './surface.ts'
import type { Surface } from './surface.ts'

/**
 * Draws the fog of a student's view. It is clear around the student's node, and around each peer that was heard from
 * recently.
 */
export function drawFog(surface: Surface, scene: StageScene, layout: SceneLayout): void {
  const { size, palette } = surface
  if (scene.viewport !== 'student') {
    hideOverlay(surface, 'fog')
    return
  }
  const cacheKey = `${size.width},${size.height},${scene.dark === true},${scene.hasDrawing},${scene.nodes.map(node => quantizeFreshness(node.freshness)).join()}`
  showOverlay(surface, { key: 'fog', cacheKey, depth: 0 }, context => {
    const clearings = scene.nodes.flatMap(node => clearingOf(node, layout, size) ?? [])
    if (scene.hasDrawing === true) clearings.push(clearingAroundDrawing(size))
    paintFog(context, size.width, size.height, scene.dark ? [] : clearings, palette.fog)
  })
}

function clearingAroundDrawing({ width, height }: Surface['size']): Clearing {
  const { drawing } = computeDrawingFrame(width, height)
  const innerPx = Math.max(1, drawing.height * 0.55)
  return {
    x: width / 2,
    y: drawing.top + drawing.height / 2,
    innerPx,
    outerPx: innerPx + 45,
    stretch: (width * 0.6) / innerPx,
  }
}

function clearingOf(node: StageNode, { positions }: SceneLayout, size: Surface['size']): Clearing | null {
  const position = positions[node.id]
  const freshness = quantizeFreshness(node.freshness)
  if (!position) return null
  const { x, y, r } = position
  if (node.own) return { x, y, innerPx: r * 1.3, outerPx: Math.min(size.width, size.height) * 0.56 }
  return node.state === 'silent' || freshness === 0
    ? null
    : { x, y, innerPx: r * (0.8 + freshness), outerPx: r * (1.4 + 3 * freshness) }
}
