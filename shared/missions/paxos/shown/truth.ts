import { nodesWhere } from '../../from-above.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { majorityOf, notesOf, slotOf } from '../state.ts'
import type { Gate, Paxos } from '../types.ts'

/** What is the case on all disks, for bets and for hindsight. */

export type Cluster = GlobalState<Paxos>

/** Who has accepted a gate for a flight: this one, or without it any. */
export const holders = (truth: Cluster, flight: number, gate?: Gate): NodeId[] =>
  nodesWhere(truth, ({ self }) => {
    const { accepted } = slotOf(self.disk, flight)
    return accepted !== null && accepted.gate === (gate ?? accepted.gate)
  })

/**
 * A gate that is certainly chosen: a majority holds it under one number, or a node has seen that. Null does not say
 * that none is, for later numbers may have covered the tracks.
 */
export function surelyChosen({ nodes }: Cluster, flight: number): Gate | null {
  const held = nodes.map(({ self }) => slotOf(self.disk, flight).accepted)
  for (const [at, { self, state }] of nodes.entries()) {
    const known = state === 'crashed' ? null : notesOf(self, flight).chosen
    const own = held[at] ?? null
    if (known !== null) return known.gate
    if (own !== null && held.filter(one => one?.number === own.number).length >= majorityOf(self)) return own.gate
  }
  return null
}

export const highestPromise = ({ nodes }: Cluster, flight: number): number =>
  Math.max(...nodes.map(({ self }) => slotOf(self.disk, flight).promised))
