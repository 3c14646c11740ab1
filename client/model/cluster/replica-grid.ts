// Turns the nodes' badges into the cells of the replica table, within a given width.

import { compareVersions, tieLetter } from '#shared/invariants/replication/session-step.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'

/** Widths: of the column of node letters, of a digit, of a cell's border and padding, and of the narrowest column. */
const ROW_HEADING_EM = 1.3
const CHARACTER_EM = 0.62
const CELL_FRAME_EM = 0.55
const COLUMN_EM_MIN = 1.5

interface ReplicaCell {
  text: string
  /** `final` is the node's own belief. `newest` compares it with the other nodes. */
  mark: 'final' | 'newest' | null
}

export interface ReplicaColumn {
  title: string
  /** By seat. Null if the node's log lacks the item. */
  cells: (ReplicaCell | null)[]
}

/**
 * Returns the highest item positions that any node has, as many as the longest row has items. A cell is therefore
 * empty only if its node lacks that item.
 */
export function recentItemColumns(badges: readonly NodeBadge[]): number[] {
  const rows = badges.map(({ recentItems = [] }) => recentItems)
  const positions = [...new Set(rows.flat().map(([position]) => position))].toSorted((a, b) => a - b)
  return positions.slice(positions.length - Math.max(0, ...rows.map(({ length }) => length)))
}

const itemColumns = ({ view }: Mission, badges: readonly NodeBadge[]): ReplicaColumn[] =>
  recentItemColumns(badges).map(position => ({
    title: String(position),
    cells: badges.map(({ recentItems }) => {
      const item = recentItems?.find(([column]) => column === position)
      if (item === undefined) return null
      const [, label, isFinal] = item
      const text = typeof label === 'object' ? view.describeBadge(label) : String(label)
      return { text, mark: isFinal ? 'final' : null }
    }),
  }))

function keyColumns(badges: readonly NodeBadge[], showsValues: boolean): ReplicaColumn[] {
  const all = badges.flatMap(({ replicas = [] }) => replicas)
  return [...new Set(all.map(([key]) => key))].toSorted().map(title => ({
    title,
    cells: badges.map(({ replicas }) => {
      const replica = replicas?.find(([key]) => key === title)
      if (replica === undefined) return { text: '–', mark: null }
      const [, value, version] = replica
      const versions = all.filter(([key]) => key === title).map(([, , other]) => other)
      const isStale = versions.some(other => compareVersions(other, version) > 0)
      const name = `v${version[0]}${tieLetter(version, versions)}`
      return { text: showsValues ? `${value} ${name}` : name, mark: isStale ? null : 'newest' }
    }),
  }))
}

/** Returns the last columns, as many as fit. All are as wide as the widest. */
function lastThatFit(columns: ReplicaColumn[], widthEm: number): ReplicaColumn[] {
  const widthsEm = columns.flatMap(({ title, cells }) => [
    title.length * CHARACTER_EM,
    ...cells.map(cell => (cell?.text.length ?? 0) * CHARACTER_EM + CELL_FRAME_EM),
  ])
  const columnEm = Math.max(COLUMN_EM_MIN, ...widthsEm)
  return columns.slice(-Math.max(1, Math.floor((widthEm - ROW_HEADING_EM) / columnEm)))
}

/**
 * Returns the columns that fit in `widthEm`, and at least one if there is any. A log loses its oldest entries. A store
 * first loses its values, because the versions of every key say more than the values of a few.
 */
export function replicaColumns(mission: Mission, badges: readonly NodeBadge[], widthEm: number): ReplicaColumn[] {
  const withValues = keyColumns(badges, true)
  if (withValues.length === 0) return lastThatFit(itemColumns(mission, badges), widthEm)
  const fitsValues = lastThatFit(withValues, widthEm).length === withValues.length
  return fitsValues ? withValues : lastThatFit(keyColumns(badges, false), widthEm)
}
