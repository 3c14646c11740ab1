import type { PlayText } from '#text/missions/replicated-log'
import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Contribution, MissionTrace } from '../../../sim/model/view/contribution.ts'
import { findElectionContributions } from '../../kit/raft-contributions.ts'
import type { ReplicatedLogTypes } from '../state.ts'

/** A candidate counts a vote on its arrival: see `onDelivery`. */
const countsVote = ({ kind }: Fact): boolean => kind === 'delivered'

/** Returns the elections that a node won, or helped a peer to win. */
export const findContributions = (trace: MissionTrace<ReplicatedLogTypes>, node: NodeId, t: PlayText): Contribution[] =>
  findElectionContributions(trace, node, countsVote, t.contributions)
