import { groupBy } from '#shared/util/group-by.ts'
import { formatListedVerdict, formatShareServed } from '#shared/describe/results.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { MiniTopology } from '../../../components/index.ts'
import type { AttentionItem } from '../../../model/cluster/attention.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { texts as all } from '#text/instructor-view'
import { formatNames } from '../class/seat-text.ts'
import { ClusterList, isViolated } from '../frame/cluster-list.tsx'
import { subscribeToClusters } from '../state/session.ts'
import type { SessionProps } from '../state/session.ts'
import { currentAlerts, isAway } from './headline.tsx'
import { classTimeMs } from '../../../room/class-time.ts'

const texts = all.clusters

/** In a larger class the rows draw no nodes, which would take too long twice a second. */
const DRAWN_CLUSTERS_MAX = 12

interface LiveClusterListProps extends SessionProps {
  onSelect(index: number): void
}

/** Lists the clusters with their nodes, safety and availability. */
export function LiveClusterList(props: LiveClusterListProps) {
  const { session, lobby } = props
  subscribeToClusters(session)
  const clusters = session.classView.value?.clusters ?? []
  const alerts = new Map(currentAlerts(props).map(alert => [alert.cluster, alert]))
  const idleByCluster = groupBy(session.idle.value, ({ cluster }) => cluster)
  const idleOf = ({ cluster }: ObservedCluster) => idleByCluster.get(cluster) ?? []
  const seatsOf = ({ cluster }: ObservedCluster) => lobby.clusters[cluster]?.seats ?? []
  const needOf = (cluster: ObservedCluster): string | null =>
    describeNeed(alerts.get(cluster.cluster), idleOf(cluster).length, seatsOf(cluster).filter(isAway).length)
  // A student who only hesitates does not count.
  const lacksStudent = (cluster: ObservedCluster): boolean =>
    seatsOf(cluster).some(isAway) || idleOf(cluster).some(({ hasStandIn }) => hasStandIn)

  function renderNodes(cluster: ObservedCluster, nowMs: SimMs) {
    const nodes = cluster.observer.nodesAt(nowMs, cluster.badges, {
      students: seat => seatsOf(cluster)[seat]?.playedBy === 'student',
      idleText: seat => (idleOf(cluster).some(item => item.seat === seat) ? '' : null),
    })
    const side = isolatedSide(cluster, nowMs)
    return (
      <MiniTopology
        nodes={nodes.toSorted((a, b) => Number(side.includes(b.id)) - Number(side.includes(a.id)))}
        partitionIndex={side.length}
      />
    )
  }

  function renderDetails(cluster: ObservedCluster) {
    const nowMs = cluster.clock.at(classTimeMs())
    // The violations take the place of the need in the first line.
    const need = isViolated(cluster) ? needOf(cluster) : null
    return (
      <>
        {clusters.length <= DRAWN_CLUSTERS_MAX && renderNodes(cluster, nowMs)}
        <span class="cluster-status">
          {need === null ? formatShareServed(cluster.result.availability) : <b class="needs-help">{need}</b>}
        </span>
      </>
    )
  }
  return (
    <ClusterList
      {...props}
      title={texts.count({ count: clusters.length })}
      clusters={clusters}
      selected={session.round.value?.selected.value ?? null}
      needsHelp={cluster => lacksStudent(cluster) || (alerts.has(cluster.cluster) && needOf(cluster) !== null)}
      renderStatus={cluster => (
        <span class="cluster-status">
          <ClusterStatus cluster={cluster} need={needOf(cluster)} />
        </span>
      )}
      renderDetails={renderDetails}
    >
      <MissingStudents lobby={lobby} />
    </ClusterList>
  )
}

/** Names the students who are disconnected, and those who wait for a node. The Students dialog has them all. */
function MissingStudents({ lobby: { clusters, waiting = [] } }: Pick<SessionProps, 'lobby'>) {
  const away = clusters.flatMap(({ seats }) => seats.filter(isAway))
  return (
    <div class="missing-students" aria-live="polite">
      {away.length > 0 && <p>{all.attention.awayWho({ students: formatNames(away) })}</p>}
      {waiting.length > 0 && <p>{all.attention.waitingWho({ students: formatNames(waiting) })}</p>}
    </div>
  )
}

/** Shows the verdict or, in a safe cluster, what it needs. */
function ClusterStatus({ cluster, need }: { cluster: ObservedCluster; need: string | null }) {
  const { safety } = cluster.result
  const verdict = formatListedVerdict(cluster.result)
  if (safety.violations > 0) return <b class="is-violated">{verdict}</b>
  if (need !== null) return <b class="needs-help">{need}</b>
  return safety.isLucky ? <b>{verdict}</b> : <>{verdict}</>
}

/** Returns two words on why a cluster needs help, or null if it needs none. */
function describeNeed(alert: AttentionItem | undefined, idleCount: number, awayCount: number): string | null {
  if (alert?.kind === 'stuck') return texts.noLeader
  if (alert?.kind === 'awaits') return texts.planWaits
  if (alert?.kind === 'leaders') return texts.leaders({ count: alert.leaders.length })
  if (awayCount > 0 && awayCount >= idleCount) return texts.away({ count: awayCount })
  return idleCount > 0 ? texts.idle({ count: idleCount }) : null
}

/** Returns the smaller side of a two-way partition that covers all nodes. Empty if there is no such partition. */
function isolatedSide(cluster: ObservedCluster, nowMs: SimMs): readonly NodeId[] {
  // A running scene keeps a healed partition while it fades, which in a paused round is for ever.
  const partition = cluster.observer
    .sceneAt(nowMs, cluster.badges, { isPaused: true })
    .partitions.find(item => !item.oneWay && item.sides.flat().length === cluster.nodes.length)
  return partition?.sides.toSorted((a, b) => a.length - b.length)[0] ?? []
}
