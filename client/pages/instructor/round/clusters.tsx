import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import { formatSafety } from '#shared/describe/results.ts'
import { capitalize } from '#shared/i18n/format.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { MiniTopology, ObjectiveVerdict } from '../../../components/index.ts'
import type { AttentionItem } from '../../../model/cluster/attention.ts'
import { formatMetric, formatObjective } from '../../../model/cluster/format-metric.ts'
import type { MetricReading, ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { texts as all } from '#text/instructor-view'
import { ClusterList, ClusterRow } from '../frame/cluster-list.tsx'
import { subscribeToTicks } from '../state/session.ts'
import type { SessionProps } from '../state/session.ts'
import { currentAlerts, isAway } from './headline.tsx'
import { servedPercent } from './safety-panel.tsx'

const texts = all.clusters

/** Maximum number of names in one list of missing students. The rest are counted. */
const NAMES_MAX = 4

/** Lists the clusters with their nodes, safety and availability. They keep their places for the whole round. */
export function LiveClusterList({ session, lobby, onSelect }: SessionProps & { onSelect: (index: number) => void }) {
  subscribeToTicks(session)
  const clusters = session.classView.value?.clusters ?? []
  const alerts = currentAlerts({ session, lobby })
  return (
    <ClusterList title={texts.count({ count: clusters.length })}>
      <MissingStudents lobby={lobby} />
      {clusters.map((cluster, index) => {
        const nowMs = cluster.clock.at(performance.now())
        const seats = lobby.clusters[cluster.cluster]?.seats ?? []
        const idle = session.idle.value.filter(item => item.cluster === cluster.cluster)
        const nodes = cluster.observer.nodesAt(nowMs, cluster.badges, {
          students: seat => seats[seat]?.playedBy === 'student',
          idleText: seat => (idle.some(item => item.seat === seat) ? '' : null),
        })
        const side = isolatedSide(cluster, nowMs)
        const alert = alerts.find(item => item.cluster === cluster.cluster)
        const percent = servedPercent(cluster.result)
        return (
          <ClusterRow
            key={cluster.cluster}
            name={cluster.name}
            status={
              <span class="cluster-status">
                <MissedObjectiveIcon metrics={cluster.missionMetrics(nowMs)} />
                <ClusterStatus cluster={cluster} need={describeNeed(alert, idle.length, seats.filter(isAway).length)} />
              </span>
            }
            isSelected={index === session.selected.value}
            onSelect={() => onSelect(index)}
          >
            <MiniTopology
              nodes={nodes.toSorted((a, b) => Number(side.includes(b.id)) - Number(side.includes(a.id)))}
              partitionIndex={side.length}
            />
            <span>{percent !== null && texts.served({ percent })}</span>
          </ClusterRow>
        )
      })}
    </ClusterList>
  )
}

/** Names the students who are disconnected, and those who wait for a seat. */
function MissingStudents({ lobby: { clusters, waiting = [] } }: Pick<SessionProps, 'lobby'>) {
  const away = clusters.flatMap(({ seats }) => seats.filter(isAway).map(({ name }) => name))
  const listNames = (names: readonly string[]): string =>
    names.slice(0, NAMES_MAX).join(', ') +
    (names.length > NAMES_MAX ? ` ${all.attention.andMore({ count: names.length - NAMES_MAX })}` : '')
  return (
    <div class="missing-students" aria-live="polite">
      {away.length > 0 && <p>{all.attention.awayWho({ students: listNames(away) })}</p>}
      {waiting.length > 0 && <p>{all.attention.waitingWho({ students: listNames(waiting) })}</p>}
    </div>
  )
}

/** Shows the number of violations or, in a safe cluster, what it needs. */
function ClusterStatus({ cluster, need }: { cluster: ObservedCluster; need: string | null }) {
  const { safety } = cluster.result
  const verdict = capitalize(formatSafety(safety, 'short'))
  if (safety.violations > 0) return <b class="is-violated">{verdict}</b>
  if (need !== null) return <b class="needs-help">{need}</b>
  return safety.isLucky ? <b>{verdict}</b> : <>{verdict}</>
}

/** Returns two words on why a cluster needs help, or null if it needs none. */
function describeNeed(alert: AttentionItem | undefined, idleCount: number, awayCount: number): string | null {
  if (alert?.kind === 'stuck') return texts.noLeader
  if (alert?.kind === 'leaders') return texts.leaders({ count: alert.leaders.length })
  if (awayCount > 0 && awayCount >= idleCount) return texts.away({ count: awayCount })
  return idleCount > 0 ? texts.idle({ count: idleCount }) : null
}

/** Shows a cross if the cluster misses an objective. The tooltip names the objective. */
function MissedObjectiveIcon({ metrics }: { metrics: readonly MetricReading[] }) {
  const missed = metrics.find(metric => meetsObjective(metric, metric.value) === false)
  return missed === undefined ? null : (
    <span title={`${missed.title}: ${formatMetric(missed, '')}, ${formatObjective(missed)}`}>
      <ObjectiveVerdict objective={missed.objective} value={missed.value} />
    </span>
  )
}

/** Returns the smaller side of a two-way partition that covers all nodes. Empty if there is no such partition. */
function isolatedSide(cluster: ObservedCluster, nowMs: SimMs): readonly NodeId[] {
  const partition = cluster.observer
    .sceneAt(nowMs, cluster.badges, {})
    .partitions.find(item => !item.oneWay && item.sides.flat().length === cluster.nodes.length)
  return partition?.sides.toSorted((a, b) => a.length - b.length)[0] ?? []
}
