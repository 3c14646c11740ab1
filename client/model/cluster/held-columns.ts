import type { Badge } from '#shared/sim/model/view/screen.ts'

/**
 * Returns the positions to show as columns when comparing what the nodes hold: the highest ones that any node has, as
 * many as the longest row. A cell is therefore empty only if its node lacks the entry. Empty if the mission has no
 * `recentItems`.
 */
export function heldColumns(badges: readonly Badge[]): number[] {
  const rows = badges.map(({ recentItems = [] }) => recentItems)
  const positions = [...new Set(rows.flat().map(([position]) => position))].toSorted((a, b) => a - b)
  return positions.slice(positions.length - Math.max(0, ...rows.map(({ length }) => length)))
}
