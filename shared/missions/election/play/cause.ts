// The class's debrief of a violation in `election`: each node's term and role, with its vote or with its lease.

import type { PlayText } from '#text/missions/election'
import type { RaftText } from '#text/missions/kit'
import type { Fact } from '../../../sim/model/facts.ts'
import type { CauseCell, CauseScene, TracedCause } from '../../../sim/model/view/cause.ts'
import { findFault, otherNodeOf, selfAt } from '../../kit/cause-facts.ts'
import type { CausePictures } from '../../kit/mistakes.ts'
import { messageOf } from '../../kit/protocol.ts'
import { explainSecondVote, twoLeadersScene, voteOutcome, voteRows } from '../../kit/raft-cause.ts'
import { hasWonElection, holdsLease, isLeader, leaseExpiresAtMs, voteDelayEndsAtMs } from '../protocol.ts'
import type { Mistake } from '../protocol.ts'
import type { Action, ElectionTypes, Self } from '../state.ts'

type CauseText = PlayText['cause'] & { raft: RaftText }
type Cause = TracedCause<ElectionTypes, Mistake>
type Scene = CauseScene<ElectionTypes>
type Pictures = CausePictures<ElectionTypes>
type ElectionFact = Fact<ElectionTypes>

const OUTAGES = ['partition', 'pause', 'crash', 'power-cut']

/** Shows a leader's lease, and for any other node the time since the heartbeat or restart that delays its vote. */
function timingCell(self: Self, t: CauseText): CauseCell {
  if (holdsLease(self)) {
    const note = t.left({ ms: (leaseExpiresAtMs(self) ?? 0) - self.clockMs })
    return { label: t.lease, note, fill: 'solid' }
  }
  if (isLeader(self)) return { label: t.lease, note: leaseExpiresAtMs(self) === null ? t.noneYet : t.expired }
  const sinceMs = voteDelayEndsAtMs(self) - self.timings.voteDelayMs
  if (sinceMs === -Infinity) return { label: '' }
  return { label: self.memory.leader === null ? t.restart : t.heartbeat, note: t.ago({ ms: self.clockMs - sinceMs }) }
}

const timingRows = (t: CauseText): Pick<Pictures, 'rowsOf'> => ({
  rowsOf: ({ nodes }) =>
    nodes.map(({ self, state }) => ({
      node: self.id,
      isLeader: isLeader(self),
      cells:
        state === 'crashed'
          ? [{ label: t.raft.term({ term: self.disk.term }) }, { label: '' }]
          : [
              { label: t.raft.term({ term: self.disk.term }), note: t.raft.roles[self.memory.role] },
              timingCell(self, t),
            ],
    })),
})

/** Returns the scene in which a node became the leader of a term, joined to the nodes whose votes it had counted. */
function electedScene(cause: Cause, fact: ElectionFact, t: CauseText): Scene | undefined {
  const self = selfAt(cause, fact, fact.node)
  if (self === undefined) return undefined
  const { id, disk, memory } = self
  return {
    fact,
    title: t.raft.becomesLeader({ node: id }),
    outcome: { node: id, sources: memory.votes, heading: t.raft.leaderOf, value: t.raft.term({ term: disk.term }) },
    ...(hasWonElection(self) && {
      evidence: { nodes: memory.votes, text: t.raft.hadMajority({ node: id }), isCorrect: true },
    }),
  }
}

/** Returns the latest election of a node other than the culprit before the violation. */
function rivalElection(cause: Cause, t: CauseText): Scene | undefined {
  const fact = cause.facts
    .slice(0, cause.violation.n)
    .findLast(other => other.kind === 'acted' && other.action.kind === 'become-leader' && other.node !== cause.node)
  return fact && electedScene(cause, fact, t)
}

function servedScene(cause: Cause, fact: ElectionFact | undefined, t: CauseText): Scene | undefined {
  if (fact?.kind !== 'replied') return undefined
  const { node, client, reply, n } = fact
  const self = selfAt(cause, fact, node)
  const isWrong = cause.violation.invariant === 'no-stale-serve' && n === cause.witness.at(-1)?.n
  return {
    fact,
    title: t.serves({ node }),
    outcome: {
      node,
      sources: [node],
      heading: t.raft.client({ number: client + 1 }),
      value: t.raft.term({ term: reply.term }),
      isWrong,
    },
    ...(self &&
      holdsLease(self) && { evidence: { nodes: [node], column: 1, text: t.hadLease({ node }), isCorrect: true } }),
  }
}

/** Returns the scene of the message that shows a node's term or vote to have changed when it must not. */
function contradictionScene({ violation, witness, node }: Cause, t: CauseText): Scene | undefined {
  const { invariant, values } = violation
  if (values['node'] !== node) return undefined
  const fact = witness.at(-1) ?? violation
  const term = Number(values['term'])
  if (invariant === 'one-vote') {
    const second = String(values['second'])
    const outcome = { ...voteOutcome(node, second, term, t.raft), isWrong: true }
    return {
      fact,
      title: t.raft.votes({ node }),
      outcome,
    }
  }
  if (invariant !== 'term-monotonic') return undefined
  return {
    fact,
    title: t.sends({ node }),
    outcome: { node, sources: [node], heading: t.messageOf, value: t.raft.term({ term }), isWrong: true },
  }
}

function symptomOf(
  { violation: { invariant, values }, facts, mistake }: Cause,
  t: CauseText,
): Pick<Pictures, 'symptom' | 'invariant'> {
  if (invariant === 'election-safety') return t.raft.symptoms.twoLeaders
  if (invariant === 'no-stale-serve') return t.symptoms.staleServe
  if (mistake.code === 'notLeader') return t.symptoms.unelectedServe
  if (invariant === 'term-monotonic') return t.symptoms.termWentBack
  const hadTwoLeaders = facts.some(
    fact => fact.kind === 'violated' && fact.invariant === 'election-safety' && fact.values['term'] === values['term'],
  )
  return hadTwoLeaders ? t.raft.symptoms.twoLeaders : t.raft.symptoms.riskOfTwoLeaders
}

/** What differs between the mistakes. `wrong` names the nodes and the cell to mark in the decision's picture. */
interface Story extends Pick<Pictures, 'rowsOf' | 'columns'> {
  decision: Scene | undefined
  wrong: { nodes: readonly string[]; column: number }
  context: Pictures['fault'] | undefined
  effect: Scene | undefined
}

function leadStory(cause: Cause, self: Self, t: CauseText): Story {
  const { node, decision, violation, witness, facts } = cause
  const { disk, memory } = self
  const start = facts
    .slice(0, decision.n)
    .findLast(fact => fact.kind === 'sent' && fact.node === node && fact.body.kind === 'request-vote')
  const candidacy = start && {
    fact: start,
    title: t.asksForVotes({ node }),
  }
  const hasRival = violation.invariant === 'election-safety'
  return {
    columns: [t.raft.stateColumn, t.raft.voteColumn],
    rowsOf: voteRows(node, disk.term, t.raft),
    decision: electedScene(cause, decision, t),
    wrong: { nodes: memory.votes, column: 1 },
    context: hasRival ? rivalElection(cause, t) : (findFault(facts, OUTAGES, decision, decision) ?? candidacy),
    effect: hasRival
      ? twoLeadersScene(cause, t.raft)
      : {
          fact: witness.at(-1) ?? violation,
          title: t.leads({ node }),
        },
  }
}

function serveStory(cause: Cause, t: CauseText): Story {
  const { node, decision, violation, witness, facts } = cause
  const request = 'request' in decision ? decision.request : null
  const own = facts.find(fact => fact.kind === 'replied' && fact.request === request)
  const arrival = facts.findLast(fact => fact.kind === 'requested' && fact.request === request)
  const asked = arrival && { fact: arrival, title: t.requestArrives({ node }) }
  const served = servedScene(cause, own, t)
  const effects: { [invariant: string]: () => Scene | undefined } = {
    'no-stale-serve': () => {
      // The node that served in the later term may have broken a rule too, and must then stay out of the pictures.
      const later = servedScene(cause, witness[0], t)
      return later?.evidence === undefined ? rivalElection(cause, t) : later
    },
    'election-safety': () => twoLeadersScene(cause, t.raft),
    'quorum-to-lead': () => ({
      fact: violation,
      title: t.clientRelies,
      ...(served?.outcome && { outcome: { ...served.outcome, isWrong: true } }),
    }),
  }
  const rival = violation.invariant === 'election-safety' ? rivalElection(cause, t) : undefined
  return {
    ...timingRows(t),
    // The reply may wait for an fsync, during which the node's state can change.
    decision: served && { ...served, fact: decision },
    wrong: { nodes: [node], column: cause.mistake.code === 'noLease' ? 1 : 0 },
    context: rival ?? findFault(facts, OUTAGES, witness[0] ?? decision, decision) ?? asked,
    effect: effects[violation.invariant]?.(),
  }
}

/** Tells of a vote that let a new leader serve while the old one still did. */
function voteStory(cause: Cause, candidate: string, t: CauseText): Story {
  const { node, decision, violation, witness } = cause
  const outcome = { node, sources: [node], heading: t.sendsOut, value: t.raft.forNode({ node: candidate }) }
  return {
    ...timingRows(t),
    decision: { fact: decision, title: t.raft.votes({ node }), outcome },
    wrong: { nodes: [node], column: 1 },
    context: servedScene(cause, witness[0], t),
    effect: violation.invariant === 'no-stale-serve' ? servedScene(cause, witness.at(-1), t) : undefined,
  }
}

/** Returns the story for a kind of action, which serves every mistake that has none of its own. */
function storyOfAction(cause: Cause, self: Self, action: Action, t: CauseText): Story | undefined {
  switch (action.kind) {
    case 'become-leader':
      return leadStory(cause, self, t)
    case 'serve':
      return serveStory(cause, t)
    case 'start-election':
      return voteStory(cause, self.id, t)
    case 'grant-vote':
      return voteStory(cause, messageOf(self, action.message).from, t)
    default:
      return undefined
  }
}

function storyOf(cause: Cause, self: Self, action: Action, t: CauseText): Story | undefined {
  const { node, decision, mistake, violation, facts } = cause
  const votes = { columns: [t.raft.stateColumn, t.raft.voteColumn], wrong: { nodes: [node], column: 0 } }
  const deciding = (title: string, outcome: NonNullable<Scene['outcome']>) => ({ fact: decision, title, outcome })
  switch (mistake.code) {
    case 'staleVote': {
      const { candidate, term, currentTerm } = mistake.values
      const reached = facts.find(fact => fact.kind === 'stored' && fact.node === node && fact.disk.term === currentTerm)
      return {
        ...votes,
        rowsOf: voteRows(candidate, term, t.raft),
        decision: deciding(t.raft.answersCandidate({ node }), voteOutcome(node, candidate, term, t.raft)),
        context: reached && {
          fact: reached,
          title: t.entersTerm({ node, term: currentTerm }),
        },
        effect:
          violation.invariant === 'election-safety' ? twoLeadersScene(cause, t.raft) : contradictionScene(cause, t),
      }
    }
    case 'notPersisted':
      return {
        ...votes,
        rowsOf: voteRows(node, mistake.values.term, t.raft),
        decision: deciding(t.entersTerm({ node, term: mistake.values.term }), {
          node,
          sources: [node],
          heading: t.keptIn,
          value: t.memory,
        }),
        context: findFault(facts, ['power-cut'], decision, violation),
        effect: contradictionScene(cause, t),
      }
    default:
      return storyOfAction(cause, self, action, t)
  }
}

export function explainCause(cause: Cause, t: CauseText): Pictures | null {
  const { node, decision, mistake, witness } = cause
  const self = selfAt(cause, decision, node)
  if (decision.kind !== 'acted' || self === undefined) return null
  if (mistake.code === 'secondVote') return explainSecondVote(cause, mistake.values, t.raft)
  const story = storyOf(cause, self, decision.action, t)
  if (story?.decision === undefined || story.effect === undefined) return null
  const candidate = 'candidate' in mistake.values ? mistake.values.candidate : null
  return {
    ...symptomOf(cause, t),
    otherNode: otherNodeOf(
      self,
      story.effect.outcome?.node,
      ...witness.map(fact => fact.node),
      candidate,
      self.memory.leader?.id,
    ),
    columns: story.columns ?? [],
    rowsOf: story.rowsOf,
    decision: { ...story.decision, evidence: story.wrong },
    ...(story.context && { fault: story.context }),
    effect: story.effect,
  }
}
