import type { Fact, FactOf } from '../sim/model/facts.ts'

/** The start or end of a fault, named as Jepsen's nemesis would: `start-partition`, `stop-partition`. */
export interface FaultEvent {
  f: string
  fact: FactOf<'fault-started' | 'fault-ended'>
}

/**
 * Returns the event for the start or end of a fault, or null for other facts. The phases of an intermittent fault are
 * not events: the fault counts as active until it ends.
 */
export function faultEventOf(fact: Fact): FaultEvent | null {
  if (fact.kind === 'fault-started') return { f: `start-${fact.type}`, fact }
  return fact.kind === 'fault-ended' ? { f: `stop-${fact.type}`, fact } : null
}
