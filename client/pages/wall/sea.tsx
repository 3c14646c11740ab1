import type { ComponentChildren } from 'preact'
import { useMemo, useRef } from 'preact/hooks'
import { useSize } from '../../components/hooks/use-size.ts'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { islandPlaces } from './places.ts'
import type { Place } from './places.ts'

/**
 * Radius of the clearing in the fog around a cluster, as a fraction of its cell's shorter side, and the fraction of
 * that radius that is fully clear.
 */
const REACH = 0.58
const LIT = 0.5

/** Lays out the clusters of a class in a grid, optionally with fog between them. */
export function Sea({
  count,
  fog = true,
  shape,
  children,
}: {
  count: number
  fog?: boolean
  /** A cluster's width divided by its height. */
  shape?: number
  children: (places: readonly Place[]) => ComponentChildren
}) {
  const element = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(element)
  const places = useMemo(
    () => (width === 0 ? [] : islandPlaces(count, { width, height }, shape)),
    [count, width, height, shape],
  )
  const clearings = useMemo(
    () =>
      places.map(place => {
        const low = Math.min(place.width, place.height)
        return {
          x: place.x / width,
          y: place.y / height,
          radius: (REACH * low) / Math.min(width, height),
          lit: LIT,
          stretch: Math.min(place.width / low, shape ?? Infinity),
        }
      }),
    [places],
  )
  return (
    <div class="wall-sea" ref={element}>
      {fog ? <FogPanel clearings={clearings}>{children(places)}</FogPanel> : children(places)}
    </div>
  )
}
