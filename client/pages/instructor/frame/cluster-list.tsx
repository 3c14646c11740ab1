// The left column of `.frame-columns`. It has a row for each of the first few clusters and sums up the rest, so its
// size and its cost do not grow with the class.

import type { ComponentChildren } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { formatByKind } from '#shared/i18n/message.ts'
import { texts as all } from '#text/instructor-view'
import { Icon } from '../../../components/icon.tsx'
import { listedClusters, sumUpResults } from '../../../model/cluster/cluster-order.ts'
import type { ClusterOrder } from '../../../model/cluster/cluster-order.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { formatTables } from '../class/seat-text.ts'
import type { SessionProps } from '../state/session.ts'

const texts = all.clusters

interface ClusterListProps extends SessionProps {
  title: string
  /** The indexes of the clusters, most important first. */
  ranked: readonly number[]
  /** Maximum number of rows, including the summary. */
  rowsMax: number
  selected: number | null
  onSelect(cluster: number): void
  /** Receives the order that is on the screen, for keyboard shortcuts. */
  orderRef?: { current: ClusterOrder }
  /** Whether the summary counts a cluster among those that need help. */
  needsHelp?(cluster: ObservedCluster): boolean
  /** Renders what stands to the right of a cluster's name. The rows below the summary have no details. */
  renderStatus(cluster: ObservedCluster, hasDetails: boolean): ComponentChildren
  /** Renders the second line of the first rows. Its first and last element stand at opposite ends. */
  renderDetails(cluster: ObservedCluster): ComponentChildren
  /** Shown below the rows, where a change of its height does not move them. */
  children: ComponentChildren
}

/** Lists clusters as buttons that select them. The rows keep their places while the pointer or the focus is on one. */
export function ClusterList(props: ClusterListProps) {
  const { session, lobby, title, ranked, rowsMax, selected, orderRef } = props
  const [isOpen, setIsOpen] = useState(false)
  const [hasPointer, setHasPointer] = useState(false)
  const rows = useRef<HTMLDivElement>(null)
  const ownOrder = useRef<ClusterOrder>({ ranked: [], listed: [] })
  const order = orderRef ?? ownOrder
  const isHeld = hasPointer || rows.current?.matches(':focus-within') === true
  if (!isHeld || order.current.ranked.length !== ranked.length)
    order.current = { ranked, listed: listedClusters(ranked, selected, rowsMax) }
  const clustersAt = (indexes: readonly number[]) => indexes.flatMap(at => session.classView.value?.clusters[at] ?? [])
  const { listed } = order.current
  const rest = clustersAt(ranked.filter(index => !listed.includes(index)))

  function renderRow(cluster: ObservedCluster, hasDetails: boolean) {
    const tables = formatTables(lobby.clusters[cluster.cluster]?.seats ?? [])
    return (
      <button
        key={cluster.cluster}
        type="button"
        class="cluster-row"
        aria-pressed={cluster.cluster === selected}
        onClick={() => props.onSelect(cluster.cluster)}
      >
        <span>
          <b>{cluster.name}</b> {props.renderStatus(cluster, hasDetails)}
        </span>
        {hasDetails && <span>{props.renderDetails(cluster)}</span>}
        {tables !== '' && <small>{tables}</small>}
      </button>
    )
  }
  return (
    <section class="cluster-list" aria-label={title}>
      <h2 class="frame-label">{title}</h2>
      <div ref={rows} onPointerEnter={() => setHasPointer(true)} onPointerLeave={() => setHasPointer(false)}>
        {clustersAt(listed).map(cluster => renderRow(cluster, true))}
        {rest.length > 0 && (
          <button type="button" class="cluster-rest" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
            {describeRest(rest, rest.filter(cluster => props.needsHelp?.(cluster)).length)}
            <Icon name="down" />
          </button>
        )}
        {isOpen && rest.toSorted((a, b) => a.name.localeCompare(b.name)).map(cluster => renderRow(cluster, false))}
      </div>
      {props.children}
    </section>
  )
}

/** Sums up clusters, as in "52 more: all safe, 94% served". */
function describeRest(clusters: readonly ObservedCluster[], needHelpCount: number): string {
  const { safety, percent } = sumUpResults(clusters.map(({ result }) => result))
  const facts = [
    formatByKind(texts.restSafety, safety),
    ...(needHelpCount > 0 ? [texts.needHelp({ count: needHelpCount })] : []),
    ...(percent === null ? [] : [texts.served({ percent })]),
  ]
  return texts.rest({ count: clusters.length, facts })
}
