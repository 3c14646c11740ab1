import { AFTERMATH_MS } from '#shared/analysis/fault-effects.ts'
import { isPlannedAdversary } from '#shared/chaos/manual-faults.ts'
import { describeFaultEffect } from '#shared/describe/fault-effects.ts'
import type { FaultEffectText } from '#shared/describe/fault-effects.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { texts as all } from '#text/instructor-view'
import { faultIcon } from '../../../components/fault-icons.ts'
import { Icon } from '../../../components/index.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import type { ObservedFault } from '../../../model/cluster/observed-faults.ts'
import { toStageFault } from '../../../model/cluster/stage-fault.ts'

const texts = all.safety

const isRecent = ({ endedMs }: ObservedFault, nowMs: SimMs): boolean =>
  endedMs === null || nowMs < endedMs + AFTERMATH_MS

/** Describes what a fault has done so far in a cluster. */
export function describeLiveEffect(cluster: ObservedCluster, fault: ObservedFault, nowMs: SimMs): FaultEffectText {
  return describeFaultEffect(cluster.faultEffects.countsOf(fault.fact), {
    exposed: cluster.exposed[fault.fact] ?? 0,
    isOpen: isRecent(fault, nowMs),
    actsOnNodes: fault.nodes.length > 0,
  })
}

/**
 * Lists what the faults have done, the newest first: the running ones, then those that have just ended, and at least
 * the last, so that its result can be discussed. A plan's adversary is listed only while it explains an incident.
 */
export function FaultEffectList({ cluster, nowMs }: { cluster: ObservedCluster; nowMs: SimMs }) {
  const faults = cluster.observer.faults.filter(
    fault => !isPlannedAdversary(fault) || (fault.endedMs === null && fault.fact in cluster.exposed),
  )
  const lastEndMs = Math.max(...faults.map(({ endedMs }) => endedMs ?? -1))
  const running = faults.filter(({ endedMs }) => endedMs === null)
  const isLast = ({ endedMs }: ObservedFault): boolean => endedMs === lastEndMs && running.every(isPlannedAdversary)
  const ended = faults.filter(fault => fault.endedMs !== null && (isRecent(fault, nowMs) || isLast(fault)))
  const listed = [...ended, ...running]
  if (listed.length === 0) return null
  return (
    <div role="group" aria-label={texts.faults}>
      <h3 class="frame-label">{texts.faults}</h3>
      <ul class="fault-effects">
        {listed.toReversed().map(fault => {
          const { counts, outcome } = describeLiveEffect(cluster, fault, nowMs)
          return (
            <li key={fault.fact} data-fault={fault.type} class={fault.endedMs === null ? undefined : 'is-over'}>
              <Icon name={faultIcon(fault.type)} sizePx={16} />
              <p>
                <b>{toStageFault(fault, cluster.nodes).label}</b>
                {fault.endedMs !== null && <span> {texts.ended({ atMs: fault.endedMs })}</span>}
              </p>{' '}
              <p>
                {counts} {outcome && <strong data-outcome={outcome.kind}>{outcome.text}</strong>}
              </p>
            </li>
          )
        })}
      </ul>
    </div>
  )
}
