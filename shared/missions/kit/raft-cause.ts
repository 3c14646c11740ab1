// The class's debrief of a wrong vote, shared by the missions that elect a leader as in Raft.

import type { RaftText } from '#text/missions/kit'
import { linesOf } from '../../i18n/message.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { MissionTypes, NodeId } from '../../sim/model/types.ts'
import type { CauseRow, CauseScene, TracedCause } from '../../sim/model/view/cause.ts'
import type { GlobalState } from '../../sim/model/view/screen.ts'
import type { CausePictures } from './mistakes.ts'
import type { RaftRole } from './raft.ts'

/** The mission types that terms and votes need. */
export interface Voting extends MissionTypes {
  disk: { term: number; votedFor: NodeId | null }
  memory: { role: RaftRole }
  message: { kind: string; term: number; granted?: boolean }
}

/** Returns each node's role, term and vote. The votes for `candidate` in `term` are solid. */
export const voteRows =
  (candidate: NodeId, term: number, t: RaftText) =>
  ({ nodes }: GlobalState<Voting>): CauseRow[] =>
    nodes.map(({ self: { id, disk, memory }, state }) => ({
      node: id,
      isLeader: memory.role === 'leader',
      cells: [
        { label: t.term({ term: disk.term }), ...(state !== 'crashed' && { note: t.roles[memory.role] }) },
        {
          label: disk.votedFor === null ? '' : t.forNode({ node: disk.votedFor }),
          fill: disk.votedFor === candidate && disk.term === term ? 'solid' : 'outlined',
        },
      ],
    }))

/** Returns the outcome of a vote. */
export const voteOutcome = (node: NodeId, candidate: NodeId, term: number, t: RaftText) => ({
  node,
  sources: [node],
  heading: t.term({ term }),
  value: t.forNode({ node: candidate }),
})

/** Returns whom a fact gives a vote in `term`, if anyone. A RequestVote is the candidate's vote for itself. */
export function votedFor(fact: Fact<Voting>, term: number): NodeId | undefined {
  if (fact.kind !== 'sent' || fact.body.term !== term) return undefined
  if (fact.body.kind === 'request-vote') return fact.node
  return fact.body.granted === true ? fact.to : undefined
}

/** Returns the scene in which a second node acts as the leader of a term. */
export function twoLeadersScene<S extends MissionTypes>({ violation }: TracedCause<S>, t: RaftText): CauseScene<S> {
  const first = String(violation.values['first'])
  const second = String(violation.values['second'])
  const term = Number(violation.values['term'])
  const note = linesOf(t.actedAsLeader({ term }))
  return {
    fact: violation,
    title: t.twoLeaders,
    notes: { [first]: note, [second]: note },
  }
}

/** Explains a vote for `candidate` by a node that had already voted for another in `term`. */
export function explainSecondVote<S extends Voting>(
  cause: TracedCause<S>,
  { candidate, term }: { candidate: NodeId; term: number },
  t: RaftText,
): CausePictures<S> | null {
  const { node, decision, facts, violation } = cause
  const first = facts.find(fact => fact.node === node && (votedFor(fact, term) ?? candidate) !== candidate)
  const firstChoice = first && votedFor(first, term)
  if (first === undefined || firstChoice === undefined) return null
  const received = facts.find(
    fact =>
      fact.kind === 'delivered' &&
      fact.node === candidate &&
      fact.from === node &&
      fact.body.term === term &&
      fact.body.granted === true,
  )
  const hasTwoLeaders = violation.invariant === 'election-safety' && violation.values['term'] === term
  const effect: CauseScene<S> = {
    fact: received ?? violation,
    title: received === undefined ? t.voteInTransit : t.receivesVote({ node: candidate }),
    notes:
      received === undefined
        ? { [node]: linesOf(t.sendsVote({ to: candidate })) }
        : { [candidate]: linesOf(t.getsVote({ from: node })) },
  }
  return {
    ...(hasTwoLeaders ? t.symptoms.twoLeaders : t.symptoms.riskOfTwoLeaders),
    otherNode: candidate,
    columns: [t.stateColumn, t.voteColumn],
    rowsOf: voteRows(candidate, term, t),
    fault: {
      fact: first,
      title: t.votes({ node }),
      outcome: voteOutcome(node, firstChoice, term, t),
    },
    decision: {
      fact: decision,
      title: t.answersCandidate({ node }),
      outcome: voteOutcome(node, candidate, term, t),
      evidence: { nodes: [node], column: 1 },
    },
    effect: hasTwoLeaders ? twoLeadersScene(cause, t) : effect,
  }
}
