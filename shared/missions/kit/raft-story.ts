// The elections in the story of a round, shared by the missions that elect a leader as in Raft.

import type { RaftText } from '#text/missions/kit'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { FactNo, MissionTypes, NodeId, Self } from '../../sim/model/types.ts'
import type { LaneState } from '../../sim/model/view/sequence.ts'
import type { Statement } from '../../sim/model/view/story.ts'
import type { IncidentContext } from '../../sim/model/incident.ts'
import { factsOfMessage, indexFacts } from './fact-index.ts'
import { firstPerLink, historyEndOf, sentIn } from './incident-messages.ts'
import type { RaftRole } from './raft.ts'

type Text = RaftText['story']

/** The mission types that terms and votes need. */
interface Voting extends MissionTypes {
  disk: { term: number; votedFor: NodeId | null }
  memory: { role: RaftRole }
  message: { kind: string; term: number; granted?: boolean }
}

/** Returns whom a fact gives a vote in `term`, if anyone. A RequestVote is the candidate's vote for itself. */
function votedFor(fact: Fact<Voting>, term: number): NodeId | undefined {
  if (fact.kind !== 'sent' || fact.body.term !== term) return undefined
  if (fact.body.kind === 'request-vote') return fact.node
  return fact.body.granted === true ? fact.to : undefined
}

/** A candidate's becoming the leader, with or without a majority. */
interface Election<S extends Voting> {
  leader: NodeId
  term: number
  /** Sorted, and including the leader. */
  voters: NodeId[]
  isMinority: boolean
  /** A voter whose first vote of the term went to another node. */
  doubleVoter: NodeId | null
  /** The arrival of each vote, and then the action. */
  facts: Fact<S>[]
}

/** Returns every time that a candidate became the leader, in order. */
export function listElections<S extends Voting>(facts: readonly Fact<S>[]): Election<S>[] {
  const candidacies = new Map<NodeId | null, Election<S>>()
  const elections: Election<S>[] = []
  const nodes = new Set<NodeId>()
  const firstVotes = new Map<string, NodeId>()
  const flawsOf = ({ leader, term, voters }: Election<S>) => ({
    isMinority: 2 * voters.length <= nodes.size,
    doubleVoter: voters.find(voter => firstVotes.get(`${voter} ${term}`) !== leader) ?? null,
  })
  for (const fact of facts) {
    if (fact.kind === 'sent') {
      nodes.add(fact.node).add(fact.to)
      const key = `${fact.node} ${fact.body.term}`
      const candidate = firstVotes.get(key) ?? votedFor(fact, fact.body.term)
      if (candidate !== undefined) firstVotes.set(key, candidate)
    }
    const own = candidacies.get(fact.node)
    if (fact.kind === 'sent' && fact.body.term !== own?.term) {
      const { node, body } = fact
      if (body.kind === 'request-vote')
        candidacies.set(node, {
          leader: node,
          term: body.term,
          voters: [node],
          isMinority: true,
          doubleVoter: null,
          facts: [],
        })
      else if (body.term > (own?.term ?? 0)) candidacies.delete(node)
    }
    if (own === undefined) continue
    if (fact.kind === 'delivered' && isNewVote(own, fact)) {
      own.voters.push(fact.from)
      own.facts.push(fact)
    }
    if (fact.kind === 'acted' && fact.action.kind === 'become-leader') {
      elections.push({ ...own, voters: own.voters.toSorted(), ...flawsOf(own), facts: [...own.facts, fact] })
      candidacies.delete(fact.node)
    }
  }
  return elections
}

const electionsByRound = new WeakMap<readonly Fact[], { factCount: number; elections: Election<Voting>[] }>()

/** Returns the elections in the history of an incident. All incidents of a round share one pass over its facts. */
export function electionsUntil<S extends Voting>(incident: IncidentContext<S>): Election<S>[] {
  const { facts } = incident
  const cached = electionsByRound.get(facts)
  // The cached elections hold only members of `facts`.
  const elections = cached?.factCount === facts.length ? (cached.elections as Election<S>[]) : listElections(facts)
  electionsByRound.set(facts, { factCount: facts.length, elections })
  const end = historyEndOf(incident)
  return elections.filter(election => election.facts.every(({ n }) => n < end))
}

const isNewVote = ({ term, voters }: Election<Voting>, { from, body }: FactOf<'delivered', Voting>): boolean =>
  body.granted === true && body.term === term && !voters.includes(from)

/** Looks up the messages that were sent in a term. */
export const sentInTerm = indexFacts<Fact<Voting>>(fact => (fact.kind === 'sent' ? fact.body.term : null))

/**
 * Returns the RequestVotes and votes of a term that a node sent or was sent before the fact numbered `end`, without
 * most retransmissions.
 */
export function votingOf<S extends Voting>(facts: readonly Fact<S>[], node: NodeId | null, term: number, end?: FactNo) {
  const own = sentIn(sentInTerm(facts, term, end)).filter(sent => sent.node === node || sent.to === node)
  const isAnswered = ({ message }: FactOf<'sent'>): boolean =>
    factsOfMessage(facts, message, end).some(({ kind }) => kind === 'acted')
  const requests = own.filter(({ body }) => body.kind === 'request-vote')
  return [
    ...firstPerLink([...requests.filter(isAnswered), ...requests]),
    ...[true, false].flatMap(granted => firstPerLink(own.filter(({ body }) => body.granted === granted))),
  ]
}

/** Labels a lane with the node's role and term. With `showsVote`, a follower's vote replaces its role. */
export function roleState({ id, disk, memory: { role } }: Self<Voting>, showsVote: boolean, t: Text): LaneState {
  const { term, votedFor: candidate } = disk
  if (showsVote && role === 'follower' && candidate !== null && candidate !== id)
    return { label: t.states.voted({ term, candidate }), tone: 'idle' }
  const tones = { follower: 'idle', candidate: 'active', leader: 'strong' } as const
  return { label: t.states[role]({ term }), tone: tones[role] }
}

/** Says who became the leader, and with whose votes. */
export const describeElection = <S extends Voting>(election: Election<S>, t: Text): Statement<S> => ({
  text: t.elected({ ...election, count: election.voters.length }),
  facts: election.facts,
})

/** Says what a node knew of terms and votes when a RequestVote arrived. */
export function describeVoter({ id: node, disk }: Self<Voting>, candidate: NodeId, term: number, t: Text): string {
  const choice = disk.term === term ? disk.votedFor : null
  if (choice === null || choice === candidate) return t.asked({ node, candidate, term, currentTerm: disk.term })
  return t.hadVoted({ node, candidate, term, choice, isOwnVote: choice === node })
}

/** Says how a term went in a fork, if the violation is about its votes or its leader. Otherwise returns null. */
export function describeTermInFork<S extends Voting>(
  { violation }: IncidentContext<S>,
  fork: readonly Fact<S>[],
  t: Text,
): Statement<S> | null {
  const node = String(violation?.values['node'])
  const term = Number(violation?.values['term'])
  if (violation?.invariant === 'one-vote') {
    const facts = votingOf(fork, node, term).filter(fact => fact.node === node)
    const [candidate, ...others] = new Set(facts.flatMap(fact => votedFor(fact, term) ?? []))
    return candidate === undefined || others.length > 0 ? null : { text: t.onlyVote({ node, candidate, term }), facts }
  }
  if (violation?.invariant !== 'election-safety' && violation?.invariant !== 'quorum-to-lead') return null
  const [election, rival] = listElections(fork).filter(other => other.term === term)
  if (rival !== undefined) return null
  if (election?.leader === node) return { text: t.wouldWin(election), facts: election.facts }
  return { text: t.wouldLead({ term, leader: election?.leader ?? null }), facts: election?.facts ?? [] }
}
