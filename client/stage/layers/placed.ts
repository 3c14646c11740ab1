import { layoutNodes } from '../layout.ts'
import type { Spot, StageScene } from '../scene.ts'

/** A packet's size relative to the smallest node's radius, and its bounds. Large packets would hide small nodes. */
const packetPerRadius = 0.9
const packetPxMin = 13
const packetPxMax = 24

/** The positions of a scene's nodes and the size of its packets. */
export interface Placed {
  spots: Record<string, Spot>
  packetPx: number
}

export function placeScene(scene: StageScene, size: { readonly width: number; readonly height: number }): Placed {
  const spots = layoutNodes(scene, size.width, size.height)
  const smallestPx = Math.min(...Object.values(spots).map(spot => spot.r))
  return {
    spots,
    packetPx: Math.round(Math.min(packetPxMax, Math.max(packetPxMin, packetPerRadius * smallestPx))),
  }
}
