import { isManualFault, isPlannedAdversary } from '#shared/chaos/manual-faults.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { texts as all } from '#text/instructor-view'
import { faultIcon } from '../../../components/fault-icons.ts'
import { Icon } from '../../../components/index.ts'
import { describeDrop, describeEffectOf } from '../../../model/cluster/fault-state.ts'
import type { ManualDrop, ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import type { ObservedFault } from '../../../model/cluster/observed-faults.ts'
import { toStageFault } from '../../../model/cluster/stage-fault.ts'

const texts = all.safety

/** Much harm shows only after a fault has ended, so its row stays among the current ones for this long. */
const RECENT_MS = 30_000

/** A fault, or a message that was dropped by hand. */
type Row = ObservedFault | ManualDrop

const endOf = (row: Row): SimMs | null => ('message' in row ? row.atMs : row.endedMs)

const isRecent = (row: Row, nowMs: SimMs): boolean => nowMs < (endOf(row) ?? Infinity) + RECENT_MS

/**
 * Divides a cluster's faults into the current ones, which are running or have just ended, and the earlier ones. Each
 * list has the running ones first, then the newest. A plan's adversary is listed only if it had a part in a harm.
 */
export function listFaults(cluster: ObservedCluster, nowMs: SimMs): Record<'current' | 'earlier', Row[]> {
  const faults = cluster.observer.faults.filter(fault => !isPlannedAdversary(fault) || fault.fact in cluster.exposed)
  const rows = [...faults, ...cluster.drops].toSorted(
    (a, b) => Number(endOf(a) !== null) - Number(endOf(b) !== null) || b.fact - a.fact,
  )
  return {
    current: rows.filter(row => isRecent(row, nowMs)),
    earlier: rows.filter(row => !isRecent(row, nowMs)),
  }
}

interface FaultEffectListProps {
  title: string
  faults: readonly Row[]
  cluster: ObservedCluster
  mission: Mission
}

/** Lists faults with what each has done. */
export function FaultEffectList({ title, faults, cluster, mission }: FaultEffectListProps) {
  if (faults.length === 0) return null
  return (
    <div role="group" aria-label={title}>
      <h3 class="frame-label">{title}</h3>
      <ul class="fault-effects">
        {faults.map(row =>
          'message' in row ? (
            <li key={row.fact} class="is-over">
              <Icon name={faultIcon('loss')} sizePx={16} />
              <p>{describeDrop(row, mission).sentence}</p>
            </li>
          ) : (
            <FaultRow key={row.fact} fault={row} cluster={cluster} />
          ),
        )}
      </ul>
    </div>
  )
}

function FaultRow({ fault, cluster }: { fault: ObservedFault; cluster: ObservedCluster }) {
  const { counts, harm } = describeEffectOf(cluster, fault)
  const { id, endedMs } = fault
  const notes = [!isManualFault(id) && texts.planned, endedMs !== null && texts.ended({ atMs: endedMs })]
  return (
    <li data-fault={fault.type} class={endedMs === null ? undefined : 'is-over'}>
      <Icon name={faultIcon(fault.type)} sizePx={16} />
      <p>
        <b>{toStageFault(fault, cluster.nodes).label}</b> {notes.filter(Boolean).join(', ')}
      </p>{' '}
      <p>
        {counts} {harm !== null && <strong>{harm}</strong>}
      </p>
    </li>
  )
}
