import { fail } from '../../../sim/model/assert.ts'
import type { GlobalNodeState, GlobalState } from '../../../sim/model/view/screen.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { running } from '../state.ts'
import type { Lease, Self } from '../types.ts'

/** What is the case at the lock, at the file and at the workers, for bets and for hindsight. */

export type Cluster = GlobalState<Lease>

export const keeperOf = ({ nodes }: Cluster, role: 'lock' | 'file'): Self =>
  nodes.find(({ self }) => self.role === role)?.self ?? fail(`a cluster has a ${role}`)

/** Whose lease runs by the lock's clock. */
export const holderIn = (truth: Cluster): NodeId | null => running(keeperOf(truth, 'lock'))?.node ?? null

/** The workers whose memory says that the lock is theirs. */
export const believersIn = ({ nodes }: Cluster): GlobalNodeState<Lease>[] =>
  nodes.filter(({ self, state }) => state !== 'crashed' && self.memory.held !== null)
