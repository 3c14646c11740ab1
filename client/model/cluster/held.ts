import type { Badge } from '#shared/sim/model/shown/screen.ts'

/**
 * The columns in which what all nodes hold stands side by side: the last places that anybody has, as many as the
 * longest row. So no row lacks a cell for any other reason than that its node does. None in a mission without `held`.
 */
export function heldPlaces(badges: readonly Badge[]): number[] {
  const rows = badges.map(({ held = [] }) => held)
  const places = [...new Set(rows.flat().map(([place]) => place))].toSorted((a, b) => a - b)
  return places.slice(places.length - Math.max(0, ...rows.map(({ length }) => length)))
}
