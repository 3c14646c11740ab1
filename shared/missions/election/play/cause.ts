// The class's debrief of a violation in `election`: each node's term and role, with its vote or with its lease.

import { formatSeconds } from '../../../i18n/format.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { CauseCell, CauseExplanation, CauseScene, TracedCause } from '../../../sim/model/view/cause.ts'
import { findFault, otherNodeOf, selfAt } from '../../kit/cause-facts.ts'
import { majority } from '../../kit/protocol.ts'
import { explainSecondVote, twoLeadersScene, voteOutcome, voteRows } from '../../kit/raft-cause.ts'
import { hasWonElection, holdsLease, isLeader, leaseExpiresAtMs, voteDelayEndsAtMs } from '../protocol.ts'
import type { ElectionTypes, Mistake, Self } from '../state.ts'
import type { CauseText } from './cause-en.ts'

type Cause = TracedCause<ElectionTypes>
type Scene = CauseScene<ElectionTypes>
type Explanation = CauseExplanation<ElectionTypes>
type ElectionFact = Fact<ElectionTypes>

const OUTAGES = ['partition', 'pause', 'crash', 'power-cut']

const seconds = (ms: number): string => formatSeconds(ms, 'whole')

/** Shows a leader's lease, and for any other node the time since the heartbeat or restart that delays its vote. */
function timingCell(self: Self, t: CauseText): CauseCell {
  if (holdsLease(self)) {
    const note = t.left(formatSeconds((leaseExpiresAtMs(self) ?? 0) - self.clockMs, 'left'))
    return { label: t.lease, note, fill: 'solid' }
  }
  if (isLeader(self)) return { label: t.lease, note: leaseExpiresAtMs(self) === null ? t.noneYet : t.expired }
  const sinceMs = voteDelayEndsAtMs(self) - self.timings.voteDelayMs
  if (sinceMs === -Infinity) return { label: '' }
  return { label: self.memory.leader === null ? t.restart : t.heartbeat, note: t.ago(seconds(self.clockMs - sinceMs)) }
}

const timingRows = (t: CauseText): Pick<Explanation, 'rowsOf'> => ({
  rowsOf: ({ nodes }) =>
    nodes.map(({ self, state }) => ({
      node: self.id,
      isLeader: isLeader(self),
      cells:
        state === 'crashed'
          ? [{ label: t.term(self.disk.term) }, { label: '' }]
          : [{ label: t.term(self.disk.term), note: t.roles[self.memory.role] }, timingCell(self, t)],
    })),
})

/** Returns the scene in which a node became the leader of a term, joined to the nodes whose votes it had counted. */
function electedScene(cause: Cause, fact: ElectionFact, t: CauseText): Scene | undefined {
  const self = selfAt(cause, fact, fact.node)
  if (self === undefined) return undefined
  const { id, disk, memory } = self
  return {
    fact,
    title: t.becomesLeader(id),
    sentence: t.elected(id, disk.term, memory.votes.length, self.peers.length + 1),
    outcome: { node: id, sources: memory.votes, heading: t.leaderOf, value: t.term(disk.term) },
    ...(hasWonElection(self) && { evidence: { nodes: memory.votes, text: t.hadMajority(id), isCorrect: true } }),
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
    title: t.serves(node),
    sentence: (isWrong ? t.servedStale : t.served)(node, client + 1, reply.term),
    outcome: { node, sources: [node], heading: t.client(client + 1), value: t.term(reply.term), isWrong },
    ...(self &&
      holdsLease(self) && { evidence: { nodes: [node], column: 1, text: t.hadLease(node), isCorrect: true } }),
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
    const outcome = { ...voteOutcome(node, second, term, t), isWrong: true }
    return { fact, title: t.votes(node), sentence: t.votedForBoth(String(values['first']), second, term), outcome }
  }
  if (invariant !== 'term-monotonic') return undefined
  return {
    fact,
    title: t.sends(node),
    sentence: t.wentBack(node, term, Number(values['highestTerm'])),
    outcome: { node, sources: [node], heading: t.messageOf, value: t.term(term), isWrong: true },
  }
}

function symptomOf({ violation: { invariant, values }, facts }: Cause, { code }: Mistake): keyof CauseText['symptoms'] {
  if (invariant === 'election-safety') return 'twoLeaders'
  if (invariant === 'no-stale-serve') return 'staleServe'
  if (code === 'not-leader') return 'unelectedServe'
  if (invariant === 'term-monotonic') return 'termWentBack'
  const hadTwoLeaders = facts.some(
    fact => fact.kind === 'violated' && fact.invariant === 'election-safety' && fact.values['term'] === values['term'],
  )
  return hadTwoLeaders ? 'twoLeaders' : 'riskOfTwoLeaders'
}

/** What differs between the mistakes. `wrong` names the nodes and the cell to mark in the decision's picture. */
interface Story extends Pick<Explanation, 'rowsOf' | 'columns'> {
  text: ReturnType<CauseText['secondVote']>
  decision: Scene | undefined
  wrong: { nodes: readonly string[]; column: number }
  context: Explanation['fault'] | undefined
  effect: Scene | undefined
}

function leadStory(cause: Cause, self: Self, t: CauseText): Story {
  const { node, decision, violation, witness, facts } = cause
  const { disk, memory } = self
  const start = facts
    .slice(0, decision.n)
    .findLast(fact => fact.kind === 'sent' && fact.node === node && fact.body.kind === 'request-vote')
  const candidacy = start && { fact: start, title: t.asksForVotes(node), sentence: t.asked(node, disk.term) }
  const hasRival = violation.invariant === 'election-safety'
  return {
    text: t.noMajority(node, memory.votes.length, majority(self), self.peers.length + 1),
    columns: [t.stateColumn, t.voteColumn],
    rowsOf: voteRows(node, disk.term, t),
    decision: electedScene(cause, decision, t),
    wrong: { nodes: memory.votes, column: 1 },
    context: hasRival ? rivalElection(cause, t) : (findFault(facts, OUTAGES, decision, decision) ?? candidacy),
    effect: hasRival
      ? twoLeadersScene(cause, t)
      : { fact: witness.at(-1) ?? violation, title: t.leads(node), sentence: t.ledUnelected(node, disk.term) },
  }
}

function serveStory(cause: Cause, { code }: Mistake, t: CauseText): Story {
  const { node, decision, violation, witness, facts } = cause
  const request = 'request' in decision ? decision.request : null
  const own = facts.find(fact => fact.kind === 'replied' && fact.request === request)
  const arrival = facts.findLast(fact => fact.kind === 'requested' && fact.request === request)
  const asked = arrival && { fact: arrival, title: t.requestArrives(node), sentence: t.clientAsked(node) }
  const served = servedScene(cause, own, t)
  const effects: { [invariant: string]: () => Scene | undefined } = {
    'no-stale-serve': () => {
      // The node that served in the later term may have broken a rule too, and must then stay out of the pictures.
      const later = servedScene(cause, witness[0], t)
      return later?.evidence === undefined ? rivalElection(cause, t) : later
    },
    'election-safety': () => twoLeadersScene(cause, t),
    'quorum-to-lead': () => ({
      fact: violation,
      title: t.clientRelies,
      sentence: t.ledUnelected(node, Number(violation.values['term'])),
      ...(served?.outcome && { outcome: { ...served.outcome, isWrong: true } }),
    }),
  }
  const rival = violation.invariant === 'election-safety' ? rivalElection(cause, t) : undefined
  return {
    text: code === 'no-lease' ? t.noLease(node) : t.notLeader(node),
    ...timingRows(t),
    // The reply may wait for an fsync, during which the node's state can change.
    decision: served && { ...served, fact: decision },
    wrong: { nodes: [node], column: code === 'no-lease' ? 1 : 0 },
    context: rival ?? findFault(facts, OUTAGES, witness[0] ?? decision, decision) ?? asked,
    effect: effects[violation.invariant]?.(),
  }
}

function storyOf(cause: Cause, self: Self, mistake: Mistake, t: CauseText): Story | undefined {
  const { node, decision, violation, witness, facts } = cause
  const votes = { columns: [t.stateColumn, t.voteColumn], wrong: { nodes: [node], column: 0 } }
  const deciding = (title: string, outcome: NonNullable<Scene['outcome']>) => ({
    fact: decision,
    title,
    sentence: '',
    outcome,
  })
  switch (mistake.code) {
    case 'no-majority':
      return leadStory(cause, self, t)
    case 'no-lease':
    case 'not-leader':
      return serveStory(cause, mistake, t)
    case 'early-vote': {
      const { candidate, waitedMs, delayMs } = mistake
      const outcome = { node, sources: [node], heading: t.sendsOut, value: t.forNode(candidate) }
      return {
        text: t.earlyVote(node, seconds(waitedMs), seconds(delayMs), mistake.after === 'restart'),
        ...timingRows(t),
        decision: deciding(t.votes(node), outcome),
        wrong: { nodes: [node], column: 1 },
        context: servedScene(cause, witness[0], t),
        effect: violation.invariant === 'no-stale-serve' ? servedScene(cause, witness.at(-1), t) : undefined,
      }
    }
    case 'old-term': {
      const { candidate, term, currentTerm } = mistake
      const reached = facts.find(fact => fact.kind === 'stored' && fact.node === node && fact.disk.term === currentTerm)
      return {
        ...votes,
        text: t.oldTerm(node, term, currentTerm),
        rowsOf: voteRows(candidate, term, t),
        decision: deciding(t.answersCandidate(node), voteOutcome(node, candidate, term, t)),
        context: reached && {
          fact: reached,
          title: t.entersTerm(node, currentTerm),
          sentence: t.entered(node, currentTerm),
        },
        effect: violation.invariant === 'election-safety' ? twoLeadersScene(cause, t) : contradictionScene(cause, t),
      }
    }
    case 'not-persisted':
      return {
        ...votes,
        text: t.notPersisted(node, mistake.term),
        rowsOf: voteRows(node, mistake.term, t),
        decision: deciding(t.entersTerm(node, mistake.term), {
          node,
          sources: [node],
          heading: t.keptIn,
          value: t.memory,
        }),
        context: findFault(facts, ['power-cut'], decision, violation),
        effect: contradictionScene(cause, t),
      }
    default:
      return undefined
  }
}

export function explainCause(cause: Cause, t: CauseText): Explanation | null {
  const { node, decision, witness } = cause
  const mistake = decision.kind === 'acted' ? decision.action.mistake : undefined
  const self = selfAt(cause, decision, node)
  if (mistake === undefined || self === undefined) return null
  if (mistake.code === 'second-vote') return explainSecondVote(cause, mistake, t)
  const story = storyOf(cause, self, mistake, t)
  if (story?.decision === undefined || story.effect === undefined) return null
  const { evidence, sentence, ...text } = story.text
  const candidate = 'candidate' in mistake ? mistake.candidate : null
  return {
    ...t.symptoms[symptomOf(cause, mistake)],
    ...text,
    otherNode: otherNodeOf(
      self,
      story.effect.outcome?.node,
      ...witness.map(fact => fact.node),
      candidate,
      self.memory.leader?.id,
    ),
    columns: story.columns ?? [],
    rowsOf: story.rowsOf,
    decision: { ...story.decision, sentence, evidence: { ...story.wrong, text: evidence, isCorrect: false } },
    ...(story.context && { fault: story.context }),
    effect: story.effect,
  }
}
