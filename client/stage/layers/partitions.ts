import { computeTears } from '../layout.ts'
import type { Tear } from '../layout.ts'
import { paintTear } from '../paint-tear.ts'
import type { StagePartition, StageScene } from '../scene.ts'
import type { SceneLayout } from './scene-layout.ts'
import { hideOverlay, showOverlay, unknownAlpha } from './surface.ts'
import type { Surface } from './surface.ts'

/**
 * A tear (the jagged line that marks a partition), at which lost packets stop, and whether its partition is one-way.
 */
export type PartitionTear = Tear & Pick<StagePartition, 'oneWay'>

/** Quantises a tear's opening animation to steps from 0 to 9, where 9 is fully open. */
export const tearAnimationStep = (progress: number): number => (progress >= 1 ? 9 : Math.round(progress * 8))

const overlayKeyOf = (partition: StagePartition): string => `tear ${partition.key}`

/** Draws the tears of all partitions, and removes those of healed ones. */
export function drawPartitions(
  surface: Surface,
  { partitions }: StageScene,
  { positions }: SceneLayout,
  isReducedMotion: boolean,
): PartitionTear[] {
  const { size, palette } = surface
  const activeKeys = new Set(partitions.map(overlayKeyOf))
  for (const key of surface.overlays.keys())
    if (key.startsWith('tear ') && !activeKeys.has(key)) hideOverlay(surface, key)
  return partitions.flatMap(partition => {
    const tears = computeTears(partition, positions, size.width, size.height)
    const progress = isReducedMotion ? Math.round(partition.progress) : partition.progress
    const cacheKey = JSON.stringify([
      size,
      tears.map(({ line }) => line),
      partition.oneWay,
      tearAnimationStep(progress),
    ])
    showOverlay(surface, { key: overlayKeyOf(partition), cacheKey, depth: 3 }, context => {
      for (const { line } of tears) paintTear(context, ...line, progress, partition.oneWay, palette)
    }).setAlpha(partition.unknown === true ? unknownAlpha : 1)
    return tears.map(tear => ({ ...tear, oneWay: partition.oneWay }))
  })
}
