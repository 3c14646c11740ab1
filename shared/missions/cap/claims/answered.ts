import type { FactOf } from '../../../sim/model/facts.ts'
import type { FactNo, NodeId, SimMs } from '../../../sim/model/types.ts'
import type { Reply } from '../types.ts'

/** For each node, the latest entry of its list of which it has told a customer. Earlier ones travel with that one. */
export interface Answered {
  [node: NodeId]: { entry: number; fact: FactNo; atMs: SimMs }
}

/** Notes an answer, if it is of one of these kinds. */
export function noteAnswer(answered: Answered, fact: FactOf<'replied'>, kinds: readonly Reply['kind'][]): void {
  const reply = fact.reply as Reply
  if ('entry' in reply && kinds.includes(reply.kind))
    answered[fact.node] = { entry: reply.entry, fact: fact.n, atMs: fact.atMs }
}
