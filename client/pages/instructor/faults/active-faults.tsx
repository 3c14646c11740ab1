import { Button, FaultChip } from '../../../components/index.ts'
import { describeFaultStats, describeFaultState } from '../../../model/cluster/fault-effects.ts'
import { formatOffset } from '../../../model/cluster/format-metric.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { summarizeParams } from '../../../model/faults/form.ts'
import { faultIcon } from '../../../components/fault-icons.ts'
import { texts } from '#text/instructor-view'
import { faultName, faults, targetClusters, targetsAllClusters } from './fault-commands.ts'
import { TargetSelect } from './more-faults.tsx'
import { subscribeToFacts, subscribeToTicks } from '../state/session.ts'
import type { InstructorSession } from '../state/session.ts'

/**
 * Lists the active faults of the selected cluster, each with a button to heal it, and counts those of the other
 * clusters.
 */
export function ActiveFaults({ session }: { session: InstructorSession }) {
  const classView = session.classView.value
  subscribeToTicks(session)
  subscribeToFacts(session)
  const nowMs = performance.now()
  const entries = (classView?.clusters ?? []).map((cluster, index) => {
    const atMs = cluster.clock.at(nowMs)
    return {
      cluster,
      atMs,
      isSelected: index === session.selected.value,
      faults: cluster.observer.faultsAt(atMs).toReversed(),
    }
  })
  const selected = entries.find(entry => entry.isSelected)
  const otherEntries = entries.filter(entry => !entry.isSelected && entry.faults.length > 0)
  const total = entries.reduce((sum, entry) => sum + entry.faults.length, 0)
  const heal = (cluster: number, id: string): void => {
    void session.command({ kind: 'heal', cluster, id })
  }
  const othersText = texts.faults.elsewhere({
    where: otherEntries.map(entry => `${entry.cluster.name} ${entry.faults.length}`).join(', '),
  })
  return (
    <div class="active-faults">
      <div class="active-faults-head">
        <h2 class="frame-label">{total === 0 ? texts.faults.none : texts.faults.active({ count: total })}</h2>
        {entries.length > 1 && <TargetSelect session={session} />}
      </div>
      <div class="fault-list">
        {selected?.faults.map(fault => {
          const type = faults[fault.type]
          return (
            <FaultChip
              key={fault.id}
              icon={faultIcon(fault.type)}
              title={faultName(fault.type)}
              detail={[
                type === undefined ? null : summarizeParams(type, fault.params, selected.cluster.nodes),
                describeFaultState(fault, selected.atMs, selected.cluster.observer.skewMs),
                describeFaultStats(fault, selected.cluster.observer.statsOf(fault)),
              ]
                .filter(part => part !== null && part !== '')
                .join('; ')}
              secondsLeft={fault.endsAtMs === null ? null : (fault.endsAtMs - selected.atMs) / 1_000}
              secondsTotal={fault.endsAtMs === null ? null : (fault.endsAtMs - fault.startedMs) / 1_000}
              onStop={() => heal(selected.cluster.cluster, fault.id)}
            />
          )
        })}
      </div>
      {selected !== undefined && (
        <SkewedClocksNotice session={session} cluster={selected.cluster} atMs={selected.atMs} />
      )}
      {otherEntries.length > 0 && <p class="quiet">{othersText}</p>}
    </div>
  )
}

/** Ends the newest fault of each target cluster. Absent if there is none. */
export function UndoFaultButton({ session }: { session: InstructorSession }) {
  subscribeToTicks(session)
  subscribeToFacts(session)
  const newest = targetClusters(session).flatMap(({ cluster, observer, clock }) =>
    observer
      .faultsAt(clock.at(performance.now()))
      .slice(-1)
      .map(({ id }) => ({ cluster, id })),
  )
  if (newest.length === 0) return null
  const undo = (): void => {
    for (const fault of newest) void session.command({ kind: 'heal', ...fault })
  }
  return (
    <Button icon="undo" onClick={undo}>
      {texts.faults.undo}
    </Button>
  )
}

/** Offers to reset the clocks that remain skewed after all faults have ended. Healing a fault does not reset them. */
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
          void session.command({ kind: 'set-clocks', cluster: targetsAllClusters.value ? null : cluster.cluster })
        }}
      >
        {texts.faults.setClocks}
      </Button>
    </div>
  )
}
