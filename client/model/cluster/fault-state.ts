import type { ExposedCounts, FaultEffects } from '#shared/analysis/fault-effects.ts'
import { describeFaultEffect } from '#shared/describe/fault-effects.ts'
import type { FaultEffectText } from '#shared/describe/fault-effects.ts'
import { messageName } from '#shared/describe/facts.ts'
import { clockEffectOf } from '#shared/faults/effects.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { texts } from '#text/instructor-view'
import { formatOffset } from './format-metric.ts'
import type { ManualDrop } from './instructor-model.ts'
import type { ObservedFault } from './observed-faults.ts'
import type { ClusterObserver } from './observer.ts'

/**
 * Describes whether an intermittent fault is currently on, and how far the fault has skewed each clock. Returns null if
 * neither applies.
 */
export function describeFaultState(
  fault: ObservedFault,
  nowMs: SimMs,
  skewMs: (node: NodeId, nowMs: SimMs) => number,
): string | null {
  const phase = fault.phaseChanges.findLast(change => change.atMs <= nowMs)?.phase ?? 0
  const isIntermittent = fault.phaseChanges.length > 1
  const skewedNodes = fault.nodes.filter(node => clockEffectOf(fault, node, { ids: fault.nodes, phase: 0 }) !== null)
  const state = !isIntermittent
    ? null
    : skewedNodes.length > 0
      ? phase % 2 === 0
        ? texts.done.ahead
        : texts.done.back
      : phase % 2 === 0
        ? texts.done.cut
        : texts.done.open
  const skewText = skewedNodes
    .map(node => texts.done.bentBy({ node, offset: formatOffset(skewMs(node, nowMs)) }))
    .join(', ')
  return [state, skewText === '' ? null : skewText].filter(part => part !== null).join('; ') || null
}

/** Says how far a node's clock is from true time. Returns null unless a fault has skewed it. */
export const describeSkew = (observer: ClusterObserver, node: NodeId, nowMs: SimMs): string | null =>
  observer.skewMs(node, nowMs) === 0
    ? null
    : texts.stage.clock({ offset: formatOffset(observer.offsetMs(node, nowMs)) })

/** Returns a heading and a sentence for a message that was dropped by hand. */
export function describeDrop({ atMs, message }: ManualDrop, mission: Mission): { label: string; sentence: string } {
  const values = { atMs, name: messageName(mission, message.body), from: message.node, to: message.to }
  return { label: texts.drop.label(values), sentence: texts.drop.sentence(values) }
}

/** Describes what a fault did in a live cluster. */
export const describeEffectOf = (
  { faultEffects, exposed }: { faultEffects: FaultEffects; exposed: ExposedCounts },
  { fact, nodes }: ObservedFault,
): FaultEffectText =>
  describeFaultEffect(faultEffects.countsOf(fact), { exposed: exposed[fact] ?? 0, actsOnNodes: nodes.length > 0 })
