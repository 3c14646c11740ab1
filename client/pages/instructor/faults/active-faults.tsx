import { texts } from '#text/instructor-view'
import { faultIcon } from '../../../components/fault-icons.ts'
import { Button, FaultChip } from '../../../components/index.ts'
import { describeEffectOf, describeFaultState } from '../../../model/cluster/fault-state.ts'
import { formatOffset } from '../../../model/cluster/format-metric.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { toStageFault } from '../../../model/cluster/stage-fault.ts'
import { classTimeMs } from '../../../room/class-time.ts'
import { subscribeToClusters } from '../state/session.ts'
import type { ClusterProps, InstructorSession } from '../state/session.ts'
import { comingFaultsOf } from './coming-faults.tsx'
import { describeTarget, targetOf } from './fault-commands.ts'

/** Lists the active faults of the selected cluster with their measured effects, and offers to cancel the whole plan. */
export function ActiveFaults({ session, lobby, cluster }: ClusterProps) {
  subscribeToClusters(session)
  const { observer, nodes } = cluster
  const atMs = cluster.clock.at(classTimeMs())
  const active = observer.faultsAt(atMs)
  return (
    <div class="active-faults">
      <h2 class="frame-label">{texts.faults.active({ count: active.length, cluster: cluster.name })}</h2>
      {active.map(fault => (
        <FaultChip
          key={fault.id}
          icon={faultIcon(fault.type)}
          title={toStageFault(fault, nodes).label}
          detail={[describeFaultState(fault, atMs, observer.skewMs), describeEffectOf(cluster, fault).counts]
            .filter(part => part !== null && part !== '')
            .join('; ')}
          secondsLeft={fault.endsAtMs === null ? null : (fault.endsAtMs - atMs) / 1_000}
          secondsTotal={fault.endsAtMs === null ? null : (fault.endsAtMs - fault.startedMs) / 1_000}
        />
      ))}
      <SkewedClocksNotice session={session} cluster={cluster} atMs={atMs} />
      {comingFaultsOf({ lobby, cluster }).length > 0 && (
        <Button icon="halt" onClick={() => void session.command({ kind: 'halt', cluster: targetOf(cluster) })}>
          {texts.coming.cancelAll({ where: describeTarget(session, cluster) })}
        </Button>
      )}
    </div>
  )
}

/** Offers to reset the clocks that remain skewed after all faults have ended. */
export function SkewedClocksNotice({
  session,
  cluster,
  atMs,
}: {
  session: Pick<InstructorSession, 'command'>
  cluster: ObservedCluster
  atMs: number
}) {
  const skewedNodes = cluster.nodes.filter(node => cluster.observer.skewMs(node, atMs) !== 0)
  if (skewedNodes.length === 0 || cluster.observer.faultsAt(atMs).length > 0) return null
  return (
    <div class="skewed-clocks">
      <p>
        {texts.faults.bent({
          clocks: skewedNodes.map(node => `${node} ${formatOffset(cluster.observer.skewMs(node, atMs))}`).join(', '),
        })}
      </p>
      <Button
        icon="clock"
        onClick={() => {
          void session.command({ kind: 'set-clocks', cluster: targetOf(cluster) })
        }}
      >
        {texts.faults.setClocks}
      </Button>
    </div>
  )
}
