import { useMemo, useRef } from 'preact/hooks'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { texts } from '#text/instructor-view'
import { replicaColumns } from '../../model/cluster/replica-grid.ts'
import type { ReplicaColumn } from '../../model/cluster/replica-grid.ts'
import { findComponents, findGroups } from '../../phaser/partitions.ts'
import type { StagePartition } from '../../phaser/scene.ts'
import { useSize } from '../hooks/use-size.ts'
import { ColumnHeadings } from '../tables.tsx'
import './replica-table.css'

const legends: { readonly [missionId: string]: string } = texts.held.legends

interface Props {
  mission: Mission
  nodes: readonly NodeId[]
  /** The status summary of each node, in the same order as `nodes`. */
  badges: readonly NodeBadge[]
  /** The running partitions. The rows are grouped by their sides. */
  partitions?: readonly StagePartition[]
}

/** Shows the data that each node really stores, one row per node. Renders nothing if the badges do not include it. */
export function ReplicaTable(props: Props) {
  const hasData = props.badges.some(({ recentItems, replicas }) => recentItems !== undefined || replicas !== undefined)
  return hasData ? <FittedTable {...props} /> : null
}

/** Returns the nodes in the groups in which the stage draws them. */
function groupNodes(nodes: readonly NodeId[], partitions: readonly StagePartition[]): (readonly NodeId[])[] {
  return findGroups(nodes, partitions) ?? findComponents(nodes, partitions)
}

function FittedTable({ mission, nodes, badges, partitions = [] }: Props) {
  const figure = useRef<HTMLElement>(null)
  const { width } = useSize(figure)
  const widthEm = useMemo(
    () => (figure.current === null ? 0 : width / Number.parseFloat(getComputedStyle(figure.current).fontSize)),
    [width],
  )
  const columns = replicaColumns(mission, badges, widthEm)
  const isKeyed = badges.some(({ replicas }) => replicas !== undefined)
  return (
    <figure ref={figure} class={isKeyed ? 'held is-keyed' : 'held'} aria-label={texts.held.label}>
      <table>
        <thead>
          <tr>
            <td />
            <ColumnHeadings titles={columns.map(({ title }) => title)} />
          </tr>
        </thead>
        {groupNodes(nodes, partitions).map(group => (
          <tbody key={group.join()}>
            {group.map(node => (
              <tr key={node}>
                <th scope="row">{node}</th>
                <Cells columns={columns} seat={nodes.indexOf(node)} badge={badges[nodes.indexOf(node)]} />
              </tr>
            ))}
          </tbody>
        ))}
      </table>
      <figcaption>{legends[mission.id]}</figcaption>
    </figure>
  )
}

interface CellsProps {
  columns: readonly ReplicaColumn[]
  seat: number
  badge: NodeBadge | undefined
}

/** Shows one node's cells. A log that ends before the first column says where, or it would look empty. */
function Cells({ columns, seat, badge }: CellsProps) {
  const [position] = badge?.recentItems?.at(-1) ?? []
  if (position !== undefined && columns.every(({ cells }) => !cells[seat]))
    return (
      <td class="is-behind" colSpan={columns.length}>
        {texts.held.endsAt({ position })}
      </td>
    )
  return columns.map(({ title, cells }) => {
    const cell = cells[seat]
    if (!cell) return <td key={title} />
    return (
      <td key={title} class={cell.mark === null ? 'is-held' : 'is-held is-filled'}>
        {cell.text}
        {cell.mark !== null && <span class="sr-only">, {texts.held[cell.mark]}</span>}
      </td>
    )
  })
}
