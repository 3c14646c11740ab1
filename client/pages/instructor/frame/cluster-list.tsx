// The left column of `.frame-columns`. Every cluster has a row, which never changes its place. In a large class the
// rows scroll, and buttons above them lead to the clusters that matter.

import type { ComponentChildren } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { texts as all } from '#text/instructor-view'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { formatTables } from '../class/seat-text.ts'
import type { SessionProps } from '../state/session.ts'

const texts = all.clusters

/** This many rows fit a laptop's screen: a class of 40. */
const VISIBLE_ROWS = 8

export const isViolated = ({ result }: ObservedCluster): boolean => result.safety.violations > 0

interface ClusterListProps extends Pick<SessionProps, 'lobby'> {
  title: string
  clusters: readonly ObservedCluster[]
  selected: number | null
  onSelect(cluster: number): void
  needsHelp?: (cluster: ObservedCluster) => boolean
  /** Renders what stands to the right of a cluster's name. */
  renderStatus(cluster: ObservedCluster): ComponentChildren
  /** Renders the second line of a row. Its first and last element stand at opposite ends. */
  renderDetails(cluster: ObservedCluster): ComponentChildren
  /** Shown below the rows, where a change of its height does not move them. */
  children: ComponentChildren
}

/** Lists clusters as buttons that select them, unless there is nothing to choose. */
export function ClusterList(props: ClusterListProps) {
  const { lobby, title, clusters, selected, needsHelp } = props
  const rows = useRef<HTMLDivElement>(null)
  const isLarge = clusters.length > VISIBLE_ROWS
  useEffect(() => {
    if (isLarge) rows.current?.querySelector('[aria-pressed="true"]')?.scrollIntoView({ block: 'nearest' })
  }, [selected])

  /** Renders a button that selects the next of some clusters, wrapping around. */
  function renderNextButton(label: typeof texts.nextViolated, matches: readonly ObservedCluster[]) {
    const others = matches.map(({ cluster }) => cluster).filter(index => index !== selected)
    const next = others.find(index => index > (selected ?? -1)) ?? others[0]
    return (
      <button
        type="button"
        class="cluster-next"
        aria-disabled={next === undefined}
        onClick={() => {
          if (next !== undefined) props.onSelect(next)
        }}
      >
        {label({ count: matches.length })}
      </button>
    )
  }

  function renderRow(cluster: ObservedCluster) {
    const tables = formatTables(lobby.clusters[cluster.cluster]?.seats ?? [])
    const isSelected = cluster.cluster === selected
    const content = (
      <>
        <span>
          <b>{cluster.name}</b> {props.renderStatus(cluster)}
        </span>
        <span>{props.renderDetails(cluster)}</span>
        {tables !== '' && <small>{tables}</small>}
      </>
    )
    if (clusters.length === 1 && isSelected) return <div class="cluster-row is-only">{content}</div>
    return (
      <button
        key={cluster.cluster}
        type="button"
        class="cluster-row"
        aria-pressed={isSelected}
        onClick={() => props.onSelect(cluster.cluster)}
      >
        {content}
      </button>
    )
  }
  return (
    <section class="cluster-list" aria-label={title}>
      <h2 class="frame-label">{title}</h2>
      {isLarge && renderNextButton(texts.nextViolated, clusters.filter(isViolated))}
      {isLarge && needsHelp && renderNextButton(texts.nextInNeed, clusters.filter(needsHelp))}
      <div class={isLarge ? 'cluster-scroll' : undefined} ref={rows}>
        {clusters.map(renderRow)}
      </div>
      {props.children}
    </section>
  )
}
