// Finds the elections that a node won, and those that its vote helped a peer to win.

import type { Fact } from '../../sim/model/facts.ts'
import { majorityOf } from '../../sim/model/types.ts'
import type { MissionTypes, NodeId } from '../../sim/model/types.ts'
import { isPress } from '../../sim/model/view/contribution.ts'
import type { Contribution, MissionTrace } from '../../sim/model/view/contribution.ts'
import type { RequestVote, Vote } from './raft.ts'

/** The mission types that the finder needs. It ignores a mission's other messages. */
interface Voting extends MissionTypes {
  message: RequestVote | Vote | { kind: string; term: number; granted?: undefined }
}

interface ElectionText {
  elected(values: { voters: readonly NodeId[]; term: number }): string
  voted(values: { leader: NodeId; term: number; isPress: boolean }): string
}

/** The granted votes that a candidate has counted since it started its election, by voter. */
interface Tally {
  term: number
  votes: Map<NodeId, Fact<Voting>>
}

/** Returns whether an action's fact records a mistake, as those of both Raft missions do. */
export const recordsMistake = (fact: Fact): boolean => fact.kind === 'acted' && 'mistake' in fact.action

/** Returns a node's contributions to elections. `countsVote` says whether a candidate counts a vote at a fact. */
export function findElectionContributions(
  trace: MissionTrace<Voting>,
  node: NodeId,
  countsVote: (fact: Fact) => boolean,
  t: ElectionText,
): Contribution[] {
  const found: Contribution[] = []
  const tallies = new Map<NodeId | null, Tally>()
  /** By term. Only the node's first vote earns credit, even if a crash made it forget that one. */
  const firstVotes = new Map<number, { candidate: NodeId; action: Fact }>()

  function onElected(elected: Fact, leader: NodeId, { term, votes }: Tally): void {
    const first = firstVotes.get(term)
    if (first?.candidate !== leader || recordsMistake(first.action)) return
    if (1 + votes.size < majorityOf(trace.nodes.length)) return
    const { atMs } = elected
    const counted = votes.get(node)
    if (leader === node) {
      const voters = [...votes.keys()].toSorted()
      const witness = [first.action, ...votes.values(), elected]
      const describe = (): string => t.elected({ voters, term })
      found.push({ kind: 'elected', atMs, peers: voters, witness, priority: 1, describe })
    } else if (counted !== undefined) {
      // The counted vote may repeat a first one that was lost.
      const witness = [...new Set([first.action, trace.messageOf(counted)?.action ?? first.action]), counted, elected]
      const describe = (): string => t.voted({ leader, term, isPress: isPress(first.action) })
      found.push({ kind: 'voted', atMs, peers: [leader], witness, priority: 0, describe })
    }
  }

  for (const fact of trace.facts) {
    const tally = tallies.get(fact.node)
    if (fact.kind === 'acted' && fact.action.kind === 'start-election') tallies.delete(fact.node)
    if (fact.kind === 'acted' && fact.action.kind === 'become-leader' && tally && !recordsMistake(fact))
      onElected(fact, fact.node, tally)
    const message = trace.messageOf(fact)
    if (message === undefined) continue
    const { node: sender, to, body } = message.sent
    const isGranted = 'granted' in body && body.granted === true
    const isOwnVote = fact.kind === 'sent' && sender === node && (isGranted || body.kind === 'request-vote')
    if (isOwnVote && !firstVotes.has(body.term))
      firstVotes.set(body.term, { candidate: isGranted ? to : node, action: message.action })
    if (!isGranted || !countsVote(fact)) continue
    // Votes of earlier terms may still arrive. A winner's own term is the highest among its votes.
    if (tally === undefined || body.term > tally.term)
      tallies.set(to, { term: body.term, votes: new Map([[sender, fact]]) })
    else if (body.term === tally.term && !tally.votes.has(sender)) tally.votes.set(sender, fact)
  }
  return found
}
