import { paintPartitionLine } from '../paint-partition-line.ts'
import type { SceneLayout } from './scene-layout.ts'
import { hideOverlay, showOverlay, unknownAlpha } from './surface.ts'
import type { Surface } from './surface.ts'

/** Quantises a partition line's opening animation to steps from 0 to 9, where 9 is fully open. */
export const partitionAnimationStep = (progress: number): number => (progress >= 1 ? 9 : Math.round(progress * 8))

/** Draws the partition lines, with one overlay for each partition, and removes those of healed partitions. */
export function drawPartitionLines(surface: Surface, { partitionLines }: SceneLayout): void {
  const { size, palette } = surface
  const partitions = new Map(partitionLines.map(({ partition }) => [`partition ${partition.key}`, partition]))
  for (const key of surface.overlays.keys())
    if (key.startsWith('partition ') && !partitions.has(key)) hideOverlay(surface, key)
  for (const [key, partition] of partitions) {
    const { oneWay, progress, unknown } = partition
    const lines = partitionLines.filter(partitionLine => partitionLine.partition === partition).map(({ line }) => line)
    const cacheKey = JSON.stringify([size, lines, oneWay, partitionAnimationStep(progress)])
    showOverlay(surface, { key, cacheKey, depth: 3 }, context => {
      for (const line of lines) paintPartitionLine(context, ...line, progress, oneWay, palette)
    }).setAlpha(unknown === true ? unknownAlpha : 1)
  }
}
