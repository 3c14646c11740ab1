import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import { MiniTopology, ObjectiveVerdict } from '../../../../components/index.ts'
import { Stars } from '../../../../components/stars.tsx'
import { resultText } from '../../../../localized/result-text.ts'
import type { LobbyView } from '../../../../link/room/connection.ts'
import type { ObservedCluster, MetricReading } from '../../../../model/cluster/instructor-model.ts'
import { formatMetric, formatObjective } from '../../../../model/cluster/format-metric.ts'
import { texts } from '../../../../texts/instructor-view.ts'
import { currentAlerts } from './attention.tsx'
import { subscribeToTicks } from '../../state/session.ts'
import type { InstructorSession } from '../../state/session.ts'

/** Maximum number of clusters in a single row. More are laid out in two rows. */
const SINGLE_ROW_MAX = 6

/** Shows a summary tile per cluster, updated twice a second. A click, or the tile's digit key, selects the cluster. */
export function ClusterTiles({
  session,
  lobby,
  onSelect,
}: {
  session: InstructorSession
  lobby: LobbyView
  onSelect: (index: number) => void
}) {
  const classView = session.classView.value
  subscribeToTicks(session)
  const nowMs = performance.now()
  const clusters = classView?.clusters ?? []
  const idleSeats = new Set(session.idle.value.map(({ cluster, seat }) => `${cluster} ${seat}`))
  const alertedClusters = new Set(currentAlerts({ session, lobby }).map(({ cluster }) => cluster))
  return (
    <div
      class={clusters.length > SINGLE_ROW_MAX ? 'tiles tiles-two' : 'tiles'}
      role="group"
      aria-label={texts.tiles.label}
      style={{
        '--tiles': Math.max(4, clusters.length > SINGLE_ROW_MAX ? Math.ceil(clusters.length / 2) : clusters.length),
      }}
    >
      {clusters.map((cluster, index) => {
        const seats = lobby.clusters[cluster.cluster]?.seats ?? []
        const atMs = cluster.clock.at(nowMs)
        const nodes = cluster.observer.nodesAt(atMs, cluster.badges, {
          students: seat => seats[seat]?.playedBy === 'student',
          idleText: seat => (idleSeats.has(`${cluster.cluster} ${seat}`) ? '' : null),
        })
        const idle = session.idle.value.filter(item => item.cluster === cluster.cluster)
        const state = summarizeCluster(cluster, atMs, idle.length)
        return (
          <button
            type="button"
            class={alertedClusters.has(cluster.cluster) ? 'tile' : 'tile is-calm'}
            key={cluster.name}
            aria-pressed={index === session.selected.value}
            onClick={() => onSelect(index)}
          >
            <span class="tile-head">
              <b>{cluster.name}</b>
              <MissedObjectiveIcon metrics={cluster.missionMetrics(atMs)} />
              <Stars stars={cluster.result.stars} />
            </span>
            <MiniTopology nodes={nodes} partitionIndex={partitionIndex(cluster, atMs)} />
            <small class={state.isBad ? 'is-bad' : ''}>{state.text}</small>
          </button>
        )
      })}
    </div>
  )
}

/** Shows a cross if the cluster misses an objective. The tooltip names the objective. */
function MissedObjectiveIcon({ metrics }: { metrics: readonly MetricReading[] }) {
  const missed = metrics.find(metric => meetsObjective(metric, metric.value) === false)
  return missed === undefined ? null : (
    <span class="tile-missed" title={`${missed.title}: ${formatMetric(missed, '')}, ${formatObjective(missed)}`}>
      <ObjectiveVerdict objective={missed.objective} value={missed.value} />
    </span>
  )
}

/** Returns the most important one-line status of a cluster. */
function summarizeCluster(
  cluster: ObservedCluster,
  nowMs: number,
  idleCount: number,
): { text: string; isBad: boolean } {
  const { safety } = cluster.result
  if (safety.violations > 0) return { text: resultText.safety(safety), isBad: true }
  if (idleCount > 0 && cluster.leaders().length < 2) return { text: texts.tiles.idle(idleCount), isBad: false }
  // In a round that begins at a start position, no fact records the initial leader's election, so fall back to the
  // nodes' badges.
  const hasNoLeaderFact = cluster.leadersSinceMs === 0 && cluster.leaders().length === 0
  const leaderLabels = (
    hasNoLeaderFact ? cluster.nodes.filter((_, seat) => cluster.badges[seat]?.isLeader) : cluster.leaders()
  ).map(node => texts.tiles.leads(node, cluster.badges[cluster.nodes.indexOf(node)]?.tab ?? ''))
  const faultCount = cluster.observer.faultsAt(nowMs).length
  if (!cluster.hasLeaderRole)
    return { text: faultCount === 0 ? texts.tiles.calm : texts.tiles.faults(faultCount), isBad: false }
  const faultSuffix = faultCount === 0 ? '' : `, ${texts.tiles.faults(faultCount)}`
  return {
    text: `${leaderLabels.length === 0 ? texts.tiles.nobody : leaderLabels.length === 1 ? (leaderLabels[0] ?? '') : texts.tiles.lead(leaderLabels.length)}${faultSuffix}`,
    isBad: false,
  }
}

/**
 * Returns where a tile draws the partition in its row of nodes: the index of the first node on the second side. Null
 * unless a two-way partition covers all nodes and each side is contiguous in the row.
 */
function partitionIndex(cluster: ObservedCluster, nowMs: number): number | null {
  const partition = cluster.observer
    .sceneAt(nowMs, cluster.badges, {})
    .partitions.find(item => !item.oneWay && item.sides.flat().length === cluster.nodes.length)
  if (partition === undefined) return null
  const isOnFirstSide = cluster.nodes.map(id => partition.sides[0].includes(id))
  const boundaries = isOnFirstSide.flatMap((isFirst, index) =>
    index > 0 && isFirst !== isOnFirstSide[index - 1] ? [index] : [],
  )
  return boundaries.length === 1 ? (boundaries[0] ?? null) : null
}
