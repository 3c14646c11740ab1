import type { NodeBadge } from '#shared/sim/model/view/screen.ts'

/**
 * Returns the columns of the table that compares the nodes' most recent items, such as log entries. The columns are the
 * highest item positions that any node has, as many as the longest row has items. A cell is therefore empty only if its
 * node lacks that item. Returns no columns if the mission's badges have no `recentItems`.
 */
export function recentItemColumns(badges: readonly NodeBadge[]): number[] {
  const rows = badges.map(({ recentItems = [] }) => recentItems)
  const positions = [...new Set(rows.flat().map(([position]) => position))].toSorted((a, b) => a - b)
  return positions.slice(positions.length - Math.max(0, ...rows.map(({ length }) => length)))
}
