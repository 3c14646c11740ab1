import type { Badge } from '#shared/sim/model/shown/screen.ts'

/**
 * Returns the positions to show as columns when comparing what the nodes hold: the highest ones that any node has, as
 * many as the longest row. A cell is therefore empty only if its node lacks the entry. Empty if the mission has no
 * `held`.
 */
export function heldPlaces(badges: readonly Badge[]): number[] {
  const rows = badges.map(({ recentItems: held = [] }) => held)
  const places = [...new Set(rows.flat().map(([place]) => place))].toSorted((a, b) => a - b)
  return places.slice(places.length - Math.max(0, ...rows.map(({ length }) => length)))
}
