import { layoutNodes } from '../layout.ts'
import type { Spot, StageScene } from '../scene.ts'

/**
 * Between small nodes large packets would hide them: a packet is so many radii of the smallest, within these bounds.
 */
const packetPerRadius = 0.9
const packetPxLeast = 13
const packetPxMost = 24

/** Where the nodes of a scene stand, and how large packets are between them. */
export interface Placed {
  spots: Record<string, Spot>
  packetPx: number
}

export function placeScene(scene: StageScene, size: { readonly width: number; readonly height: number }): Placed {
  const spots = layoutNodes(scene, size.width, size.height)
  const smallestPx = Math.min(...Object.values(spots).map(spot => spot.r))
  return {
    spots,
    packetPx: Math.round(Math.min(packetPxMost, Math.max(packetPxLeast, packetPerRadius * smallestPx))),
  }
}
