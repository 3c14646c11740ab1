import { meetsObjective } from '#shared/analysis/figures.ts'
import { MiniTopology, Verdict } from '../../../../components/index.ts'
import type { LobbyView } from '../../../../link/room/connection.ts'
import type { ClusterSeen, MetricReading } from '../../../../model/cluster/cockpit.ts'
import { formatMetric, objectiveText } from '../../../../model/cluster/figure-words.ts'
import { texts } from '../../../../texts/cockpit.ts'
import { needsNow } from './attention.tsx'
import { followTime } from '../../state/session.ts'
import type { Session } from '../../state/session.ts'

/** Maximum number of clusters in a single row. More are laid out in two rows. */
const SINGLE_ROW_MAX = 6

/** Shows a summary tile per cluster, updated twice a second. A click, or the tile's digit key, selects the cluster. */
export function Tiles({
  session,
  lobby,
  onSelect,
}: {
  session: Session
  lobby: LobbyView
  onSelect: (index: number) => void
}) {
  const seen = session.classView.value
  followTime(session)
  const nowMs = performance.now()
  const clusters = seen?.clusters ?? []
  const idleSeats = new Set(session.idle.value.map(({ cluster, seat }) => `${cluster} ${seat}`))
  const needs = new Set(needsNow({ session, lobby }).map(({ cluster }) => cluster))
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
        const nodes = cluster.above.nodesAt(atMs, cluster.badges, {
          students: seat => seats[seat]?.playedBy === 'student',
          idle: seat => (idleSeats.has(`${cluster.cluster} ${seat}`) ? '' : null),
        })
        const idle = session.idle.value.filter(one => one.cluster === cluster.cluster)
        const state = stateOf(cluster, atMs, idle.length)
        return (
          <button
            type="button"
            class={needs.has(cluster.cluster) ? 'tile' : 'tile is-calm'}
            key={cluster.name}
            aria-pressed={index === session.selected.value}
            onClick={() => onSelect(index)}
          >
            <span class="tile-head">
              <b>{cluster.name}</b>
              <Missed metrics={cluster.missionMetrics(atMs)} />
              <small>{texts.tiles.earned(cluster.earned(atMs).total)}</small>
            </span>
            <MiniTopology nodes={nodes} cutAfter={cutAfter(cluster, atMs)} />
            <small class={state.bad ? 'is-bad' : ''}>{state.text}</small>
          </button>
        )
      })}
    </div>
  )
}

/** Shows a cross if the cluster misses an objective. The tooltip names the objective. */
function Missed({ metrics }: { metrics: readonly MetricReading[] }) {
  const missed = metrics.find(metric => meetsObjective(metric, metric.value) === false)
  return missed === undefined ? null : (
    <span class="tile-missed" title={`${missed.title}: ${formatMetric(missed, '')}, ${objectiveText(missed)}`}>
      <Verdict objective={missed.objective} value={missed.value} />
    </span>
  )
}

/** Returns the most important one-line status of a cluster. */
function stateOf(cluster: ClusterSeen, nowMs: number, idle: number): { text: string; bad: boolean } {
  const { violations } = cluster.score()
  if (violations > 0) return { text: texts.tiles.violations(violations), bad: true }
  if (idle > 0 && cluster.leaders().length < 2) return { text: texts.tiles.idle(idle), bad: false }
  // The leader of a start position was elected before the first fact.
  const isUntold = cluster.leadersSinceMs === 0 && cluster.leaders().length === 0
  const leads = (isUntold ? cluster.nodes.filter((_, seat) => cluster.badges[seat]?.isLeader) : cluster.leaders()).map(
    node => texts.tiles.leads(node, cluster.badges[cluster.nodes.indexOf(node)]?.tab ?? ''),
  )
  const active = cluster.above.faultsAt(nowMs).length
  if (!cluster.led) return { text: active === 0 ? texts.tiles.calm : texts.tiles.faults(active), bad: false }
  const calm = active === 0 ? '' : `, ${texts.tiles.faults(active)}`
  return {
    text: `${leads.length === 0 ? texts.tiles.nobody : leads.length === 1 ? (leads[0] ?? '') : texts.tiles.lead(leads.length)}${calm}`,
    bad: false,
  }
}

/**
 * Returns the index of the first node after a full two-way partition, or null unless both sides are contiguous in the
 * row.
 */
function cutAfter(cluster: ClusterSeen, nowMs: number): number | null {
  const cut = cluster.above
    .sceneAt(nowMs, cluster.badges, {})
    .cuts.find(one => !one.oneWay && one.sides.flat().length === cluster.nodes.length)
  if (cut === undefined) return null
  const side = cluster.nodes.map(id => cut.sides[0].includes(id))
  const changes = side.flatMap((here, index) => (index > 0 && here !== side[index - 1] ? [index] : []))
  return changes.length === 1 ? (changes[0] ?? null) : null
}
