import { linkEffectOf } from '../../faults/effects.ts'
import type { FaultRef } from '../../faults/effects.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { LinkEffect } from '../../sim/model/fault.ts'
import type { NodeId } from '../../sim/model/types.ts'

/** Tracks the effects of active faults on a cluster's links. */
export function watchLinks(ids: readonly NodeId[]): {
  /** Returns true if the fact may have changed a link. */
  onFact(fact: Fact): boolean
  effects(from: NodeId, to: NodeId): LinkEffect[]
} {
  const activeFaults = new Map<string, { fault: FaultRef; phase: number }>()
  return {
    onFact(fact) {
      if (fact.kind === 'fault-ended') return activeFaults.delete(fact.fault)
      if (fact.kind !== 'fault-started' && fact.kind !== 'fault-toggled') return false
      activeFaults.set(fact.fault, { fault: fact, phase: fact.kind === 'fault-toggled' ? fact.phase : 0 })
      return true
    },
    effects: (from, to) =>
      [...activeFaults.values()].flatMap(({ fault, phase }) => linkEffectOf(fault, from, to, { ids, phase }) ?? []),
  }
}
