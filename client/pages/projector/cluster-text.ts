// The sentences around a projected cluster.

import { describeFact, describeGeneric, describeViolation } from '#shared/describe/facts.ts'
import { describeFaultEffect } from '#shared/describe/fault-effects.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { texts as viewTexts } from '#text/instructor-view'
import { texts as all } from '#text/projector'
import { describeDrop } from '../../model/cluster/fault-state.ts'
import type { ClusterObserver } from '../../model/cluster/observer.ts'
import type { ClusterState, ProjectedViolation } from '../../model/cluster/projected-cluster.ts'
import { toStageFault } from '../../model/cluster/stage-fault.ts'

const texts = all.cluster

interface Subject {
  mission: Mission
  observer: ClusterObserver
  nodes: readonly NodeId[]
}

/**
 * Explains the first violation, or else reports on the latest faults. In a class, those would be taken for the cause
 * of a student's mistake, so only a fault that the incident cites stands beside a violation.
 */
export function describeSituation(subject: Subject, state: ClusterState): string {
  const { mission } = subject
  const [violation] = state.safety.violations
  const [period, ...effects] = describeLatestFault(subject, state)
  const drop = state.latestDrop && describeDrop(state.latestDrop, mission).sentence
  if (violation === undefined) return [period, ...effects, drop].filter(Boolean).join(' ')
  const background = state.caption.isClassRound
    ? [violation.isDeparture && texts.departure, describeCitedFault(subject, violation)]
    : [period, drop]
  return [stateViolation(mission, violation), ...background].filter(Boolean).join(' ')
}

/** Returns the heading for the latest drop by hand. Beside a class's violation, the incident must cite the drop. */
export function labelOfDrop(mission: Mission, { latestDrop, safety, caption }: ClusterState): string | null {
  if (latestDrop === null) return null
  const [violation] = safety.violations
  const isCited = typeof violation?.fault === 'object' && violation.fault?.fact === latestDrop.fact
  return !caption.isClassRound || violation === undefined || isCited ? describeDrop(latestDrop, mission).label : null
}

/** Says what happened last. In a class round, a message has only the name that the legend gives it. */
export function describeLastEvent(mission: Mission, state: ClusterState): string | null {
  const { lastEvent, latestDrop, caption, safety } = state
  // The class would take a node that is named beside a violation for its culprit.
  if (caption.isClassRound && safety.violations.length > 0) return null
  if (lastEvent === null || lastEvent.n === latestDrop?.fact) return null
  const describe = caption.isClassRound ? describeGeneric : describeFact
  return viewTexts.stage.lastEvent({ sentence: describe(lastEvent, mission) })
}

/** States a violation by its fact or, in a class round, by the invariant's rule. */
function stateViolation(mission: Mission, { invariant, fact }: ProjectedViolation): string {
  if (fact !== undefined) return texts.at({ atMs: fact.atMs, sentence: describeViolation(fact, mission) })
  return texts.rule({ statement: mission.scoring.invariants[invariant]?.statement ?? '' })
}

function describeCitedFault({ mission, observer, nodes }: Subject, violation: ProjectedViolation): string | null {
  const cited = violation.fault
  if (cited === null) return null
  if (typeof cited === 'object') return describeDrop(cited, mission).sentence
  const fault = observer.faults.find(({ fact }) => fact === cited)
  return fault === undefined ? null : texts.citedFault({ label: toStageFault(fault, nodes).label })
}

/** Says when the latest fault ran and what happened during it, unless it was over before the latest drop. */
function describeLatestFault({ observer, nodes }: Subject, { latestFault, latestDrop }: ClusterState): string[] {
  const fault = observer.faults.find(({ fact }) => fact === latestFault?.start)
  if (fault === undefined || latestFault === null) return []
  const { startedMs, endedMs } = fault
  if (latestDrop !== null && endedMs !== null && endedMs <= latestDrop.atMs) return []
  const { counts } = latestFault
  const { label } = toStageFault(fault, nodes)
  const withoutRequests = { ...counts, requests: { open: 0, answered: 0, served: 0 } }
  return [
    endedMs === null ? texts.since({ label, startedMs }) : texts.ended({ label, startedMs, endedMs }),
    describeFaultEffect(withoutRequests, { exposed: 0, actsOnNodes: fault.nodes.length > 0 }).counts,
    counts.requests.open > 0 ? texts.served(counts.requests) : '',
  ]
}
