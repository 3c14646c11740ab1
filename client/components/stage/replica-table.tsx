import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { texts } from '#text/instructor-view'
import { ColumnHeadings } from '../tables.tsx'
import './replica-table.css'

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

const legends: { readonly [missionId: string]: string } = texts.held.legends

/** The maximum number of numeric columns that fit the narrow layout. */
const NARROW_COLUMNS_MAX = 6

interface Props {
  mission: Mission
  nodes: readonly NodeId[]
  /** The status summary of each node, in the same order as `nodes`. */
  badges: readonly NodeBadge[]
}

/** Shows the data that each node really stores, one row per node. Renders nothing if the badges do not include it. */
export function ReplicaTable({ mission, nodes, badges }: Props) {
  if (badges.every(({ recentItems }) => recentItems === undefined)) return null
  const columns = recentItemColumns(badges)
  const hasText = badges.some(({ recentItems = [] }) => recentItems.some(([, value]) => typeof value !== 'number'))
  return (
    <figure
      class={hasText ? 'held is-wordy' : columns.length > NARROW_COLUMNS_MAX ? 'held is-wide' : 'held'}
      aria-label={texts.held.label}
    >
      <table>
        <thead>
          <tr>
            <td />
            <ColumnHeadings titles={columns} />
          </tr>
        </thead>
        <tbody>
          {nodes.map((node, seat) => (
            <tr key={node}>
              <th scope="row">{node}</th>
              {columns.map(column => {
                const [, value, isFinal] =
                  badges[seat]?.recentItems?.find(([entryColumn]) => entryColumn === column) ?? []
                return (
                  <td key={column} class={value === undefined ? '' : isFinal ? 'is-held is-final' : 'is-held'}>
                    {typeof value === 'object' ? mission.view.describeBadge(value) : value}
                    {isFinal && <span class="sr-only">, {texts.held.final}</span>}
                  </td>
                )
              })}
            </tr>
          ))}
        </tbody>
      </table>
      <figcaption>{legends[mission.id]}</figcaption>
    </figure>
  )
}
