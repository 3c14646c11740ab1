// The story of a round of `paxos`: what each acceptor has promised and accepted for one flight, and what a proposer
// has heard of that.

import type { PlayText, StoryText } from '#text/missions/paxos'
import { formatByKind } from '../../../i18n/message.ts'
import type { MissionStory, Safeguard, SequenceLabels, Statement } from '../../../sim/model/view/story.ts'
import { replyTo, findTrigger, historyOf } from '../../kit/incident-messages.ts'
import { safeguard } from '../../kit/play.ts'
import { decisionIn, flightOf, listChoices, messagesOf, proofOf, relevantChoices } from '../blame.ts'
import type { PaxosFact, PaxosIncident } from '../blame.ts'
import { acceptorState, ballotOf, clusterSize, highestReport, instanceOf, reportsOf } from '../protocol.ts'
import { GATES } from '../state.ts'
import type { PaxosFactTypes, Self } from '../state.ts'
import { argumentsOf } from './describe.ts'

type Text = StoryText & Pick<PlayText, 'gates'>
type PaxosStatement = Statement<PaxosFactTypes>

/** One for each gate, in the order in which they were chosen or else proposed. */
const VALUE_TONES = ['active', 'rival', 'strong'] as const

function createLabels(incident: PaxosIncident, t: Text): SequenceLabels<PaxosFactTypes> {
  const flight = flightOf(incident)
  const history = historyOf(incident)
  const proposals = messagesOf(history, flight).flatMap(({ body }) => (body.kind === 'accept' ? body : []))
  const ranked = [...listChoices(history, flight), ...proposals].map(({ value }) => value)
  const values = [...new Set([...ranked, ...GATES])]
  // Promises change often, and a proposer's are visible as messages.
  const showsPromises = findTrigger(incident) !== undefined
  return {
    state({ disk }) {
      const { promisedBallot, accepted } = acceptorState(disk, flight)
      const ballot = showsPromises ? promisedBallot : ballotOf(accepted)
      if (accepted === null) return { label: t.states.empty({ ballot }), tone: 'idle' }
      const label = accepted.ballot === ballot ? t.states.accepted : t.states.promised
      const tone = VALUE_TONES[values.indexOf(accepted.value)] ?? 'idle'
      return { label: label({ ballot, value: t.gates[accepted.value] }), tone }
    },
    message: body => formatByKind(t.messages, argumentsOf(body, t.gates)),
    request: ({ requestedValue }) => t.request({ value: t.gates[requestedValue] }),
    reply: ({ value }) => t.gates[value],
  }
}

function describeKnowledge(self: Self, incident: PaxosIncident, { knowledge: t, gates }: Text): string {
  const flight = flightOf(incident)
  const { attempt } = instanceOf(self, flight)
  const values = { node: self.id, nodes: clusterSize(self), promised: acceptorState(self.disk, flight).promisedBallot }
  const { node: from = '', body } = findTrigger(incident) ?? {}
  if (body?.kind === 'prepare' || body?.kind === 'accept') return t.acceptor({ ...values, ...body, from })
  if (attempt === null) return t.noBallot(values)
  const { ballot, value, promises, acceptedBy } = attempt
  const acceptors = (value === null ? Object.keys(promises) : acceptedBy).toSorted()
  const progress = { ...values, ballot, acceptors, count: acceptors.length }
  if (value !== null) return t.acceptances({ ...progress, value: gates[value] })
  const report = highestReport(reportsOf(self, flight))
  const reporter = acceptors.findLast(id => ballotOf(promises[id] ?? null) === ballotOf(report)) ?? self.id
  return t.promises({
    ...progress,
    reporter,
    reportedValue: report && gates[report.value],
    reportedBallot: ballotOf(report),
  })
}

/** Says so if a proposal with too few promises also ignored a report. Its mistake names only the first. */
function describeIgnoredReport({ facts, node, decision, mistake }: PaxosIncident, t: Text): PaxosStatement[] {
  const move = decisionIn(decision)
  if (mistake?.code !== 'tooFewPromises' || move?.kind !== 'propose') return []
  const reported = move.highestReport?.value ?? move.value
  const accept = messagesOf(facts, move.flight)
    .filter(({ n }) => n >= decision.n)
    .find(sent => sent.node === node && sent.body.kind === 'accept')
  if (reported === move.value || accept === undefined) return []
  const text = t.ignoredReport({ node: accept.node, value: t.gates[move.value], reported: t.gates[reported] })
  return [{ text, facts: [accept] }]
}

/** Says which values were chosen, except for one whose choice is itself the harm. */
const describeChoices = (incident: PaxosIncident, t: Text): PaxosStatement[] =>
  relevantChoices(incident)
    .filter(({ write }) => write.n !== incident.witness.at(-1)?.n)
    .map(choice => ({
      text: t.chosen({ ...choice, value: t.gates[choice.value] }),
      facts: proofOf(incident.facts, flightOf(incident), choice),
    }))

/** Marks the node's own reply as the wrong one, although the other client may have been answered later. */
function findHarm({ witness, decision }: PaxosIncident) {
  const replies = witness.filter(fact => fact.kind === 'replied')
  const wrong = replyTo(replies, decision) ?? replies.at(-1)
  const other = replies.find(reply => reply !== wrong)
  if (wrong === undefined || other === undefined) return null
  const values = { node: wrong.node, value: wrong.reply.value, otherNode: other.node, otherValue: other.reply.value }
  return { code: 'twoReplies', values, facts: [other, wrong] }
}

/** Says what the node sends in a fork in place of its wrong Accept or acceptance. */
function describeMoveInFork(incident: PaxosIncident, changed: readonly PaxosFact[], t: Text): PaxosStatement | null {
  const move = decisionIn(incident.decision)
  const messages = messagesOf(changed, flightOf(incident))
  const own = messages.filter(({ node }) => node === incident.node)
  if (move?.kind === 'accept') {
    const nack = own.findLast(({ body }) => body.kind === 'nack' && body.ballot === move.ballot)
    return nack?.body.kind === 'nack' ? { text: t.wouldReject(nack.body), facts: [nack] } : null
  }
  if (move?.kind !== 'propose') return null
  const { body, atMs = 0 } = own.find(sent => sent.body.kind === 'accept') ?? {}
  if (body?.kind !== 'accept') return { text: t.wouldNotPropose({ value: t.gates[move.value] }), facts: [] }
  const values = { value: t.gates[body.value], actual: t.gates[move.value], isSame: body.value === move.value }
  const facts = messages.filter(
    sent => sent.body.ballot === body.ballot && sent.body.kind !== 'prepare' && sent.atMs <= atMs,
  )
  return { text: t.wouldPropose(values), facts }
}

/** Says what the harmed client is told in a fork, or else what the node sends or what is chosen. */
function describeAlternative(
  incident: PaxosIncident,
  fork: readonly PaxosFact[],
  firstChanged: number,
  t: Text,
): PaxosStatement | null {
  const { decision, witness } = incident
  const flight = flightOf(incident)
  const changed = fork.slice(firstChanged)
  const choices = listChoices(fork, flight)
  const told = replyTo(changed, replyTo(witness, decision) ?? witness.at(-1))
  const basis =
    told?.reply.flight === flight && choices.find(({ value, write }) => value === told.reply.value && write.n < told.n)
  if (basis) {
    const text = t.wouldBeTold({ value: t.gates[basis.value], client: told.client + 1 })
    const move = describeMoveInFork(incident, changed, t)?.facts ?? []
    return {
      text,
      facts: [...(basis.write.n < firstChanged && move.length > 0 ? move : proofOf(fork, flight, basis)), told],
    }
  }
  if (decisionIn(decision)?.kind === 'reply') return told === undefined ? { text: t.wouldWait, facts: [] } : null
  const [choice, ...others] = choices
  const instead = describeMoveInFork(incident, changed, t)
  if (instead !== null || choice === undefined || others.length > 0) return instead
  return { text: t.onlyChosen({ value: t.gates[choice.value] }), facts: proofOf(fork, flight, choice) }
}

function safeguardOf({ id: node }: Self, fact: PaxosFact, { safeguards, gates }: Text): Safeguard | null {
  const move = decisionIn(fact)
  const { promise, adopt, majority } = safeguards
  if (move?.kind === 'reject' && move.ballot < move.promisedBallot) return safeguard(promise, { ...move, node }, 1)
  if (move?.kind === 'propose' && move.value !== move.requestedValue && move.value === move.highestReport?.value)
    return safeguard(adopt, { node, value: gates[move.value], requested: gates[move.requestedValue] }, 2)
  if (move?.kind !== 'reply' || move.acceptCount < move.majority) return null
  return safeguard(majority, { node, value: gates[move.value] })
}

export const createStory = (t: Text): MissionStory<PaxosFactTypes> => ({
  labels: incident => createLabels(incident, t),
  describeKnowledge: (self, incident) => describeKnowledge(self, incident, t),
  describeContext: incident => [...describeIgnoredReport(incident, t), ...describeChoices(incident, t)],
  findHarm,
  describeAlternative: (incident, fork, firstChanged) => describeAlternative(incident, fork, firstChanged, t),
  safeguardOf: (self, fact) => safeguardOf(self, fact, t),
})
