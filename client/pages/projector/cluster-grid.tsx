import type { ComponentChildren } from 'preact'
import { useMemo, useRef } from 'preact/hooks'
import { useSize } from '../../components/hooks/use-size.ts'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { layOutGrid } from './layout.ts'
import type { GridCell } from './layout.ts'

/**
 * Radius of the clearing in the fog around a cluster, as a fraction of its cell's shorter side, and the fraction of
 * that radius that is fully clear.
 */
const CLEARING_RADIUS = 0.58
const CLEARING_LIT_FRACTION = 0.5

/** Lays out the clusters of a class in a grid, optionally with fog between them. */
export function ClusterGrid({
  count,
  fog = true,
  aspectRatio,
  children,
}: {
  count: number
  fog?: boolean
  /** A cluster's width divided by its height. */
  aspectRatio?: number
  children: (cells: readonly GridCell[]) => ComponentChildren
}) {
  const element = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(element)
  const cells = useMemo(
    () => (width === 0 ? [] : layOutGrid(count, { width, height }, aspectRatio)),
    [count, width, height, aspectRatio],
  )
  const clearings = useMemo(
    () =>
      cells.map(cell => {
        const shortSide = Math.min(cell.width, cell.height)
        return {
          x: cell.x / width,
          y: cell.y / height,
          radius: (CLEARING_RADIUS * shortSide) / Math.min(width, height),
          clearFraction: CLEARING_LIT_FRACTION,
          stretch: Math.min(cell.width / shortSide, aspectRatio ?? Infinity),
        }
      }),
    [cells],
  )
  return (
    <div class="projector-sea" ref={element}>
      {fog ? <FogPanel clearings={clearings}>{children(cells)}</FogPanel> : children(cells)}
    </div>
  )
}
