import type { FactOf } from '../../sim/model/facts.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { StudentRound } from './worksheet.ts'

/** The period of a partition. `unreachable` lists the nodes that the student's node could not reach. */
export interface PartitionPeriod {
  fromMs: SimMs
  untilMs: SimMs
  unreachable: NodeId[]
}

/**
 * Returns the partitions that affected the student's node, in order. One that never healed lasts until the last fact.
 */
export function partitionsOf({ header, facts, node }: StudentRound): PartitionPeriod[] {
  const endsMs = new Map(facts.flatMap(fact => (fact.kind === 'fault-ended' ? [[fact.because[0], fact.atMs]] : [])))
  return facts
    .filter((fact): fact is FactOf<'fault-started'> => fact.kind === 'fault-started' && fact.type === 'partition')
    .map(({ n, atMs, links }) => ({
      fromMs: atMs,
      untilMs: endsMs.get(n) ?? facts.at(-1)?.atMs ?? atMs,
      unreachable: header.nodes.filter(peer => links.some(([from, to]) => from === node && to === peer)),
    }))
    .filter(({ unreachable }) => unreachable.length > 0)
}
