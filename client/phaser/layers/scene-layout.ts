import { computePartitionLines } from '../groups.ts'
import type { PartitionLine } from '../groups.ts'
import { layoutNodes } from '../layout.ts'
import type { NodePositions, StageScene } from '../scene.ts'

/** A packet's size relative to the smallest node's radius, and its bounds. Large packets would hide small nodes. */
const packetPerRadius = 0.9
const packetPxMin = 13
const packetPxMax = 24

/** The positions of a scene's nodes, its partition lines, and the size of its packets. */
export interface SceneLayout {
  positions: NodePositions
  partitionLines: readonly PartitionLine[]
  packetPx: number
}

export function layOutScene(scene: StageScene, size: { readonly width: number; readonly height: number }): SceneLayout {
  const positions = layoutNodes(scene, size.width, size.height)
  const smallestPx = Math.min(...Object.values(positions).map(position => position.r))
  return {
    positions,
    partitionLines: computePartitionLines(scene.partitions, positions, size.width, size.height),
    packetPx: Math.round(Math.min(packetPxMax, Math.max(packetPxMin, packetPerRadius * smallestPx))),
  }
}
