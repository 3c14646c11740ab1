import type { PlayText } from '#text/missions/election'
import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Contribution, MissionTrace } from '../../../sim/model/view/contribution.ts'
import { findElectionContributions, recordsMistake } from '../../kit/raft-contributions.ts'
import type { ElectionTypes } from '../state.ts'

/** Counting is an action here, and at the lowest help levels a student can count an invalid vote. */
const countsVote = (fact: Fact): boolean =>
  fact.kind === 'acted' && fact.action.kind === 'count-vote' && !recordsMistake(fact)

/** Returns the elections that a node won, or helped a peer to win. */
export const findContributions = (trace: MissionTrace<ElectionTypes>, node: NodeId, t: PlayText): Contribution[] =>
  findElectionContributions(trace, node, countsVote, t.contributions)
