// The story of a round of `heartbeat`: what one node believes about one peer, and where one client's job runs.

import type { StoryText } from '#text/missions/heartbeat'
import { formatByKind } from '../../../i18n/message.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { LaneState } from '../../../sim/model/view/sequence.ts'
import type { MissionStory, Safeguard, Statement } from '../../../sim/model/view/story.ts'
import { arrivalOfRequest, sendingOf } from '../../kit/incident-messages.ts'
import { BLANK_LANE, safeguard } from '../../kit/play.ts'
import {
  findRefutedSuspicion,
  isBeliefChange,
  isHeartbeatArrival,
  jobMessagesOf,
  focusOf,
  takesJobs,
} from '../blame.ts'
import type { HeartbeatFact, HeartbeatIncident, Focus } from '../blame.ts'
import { runningAt } from '../jobs.ts'
import { peerState, silenceLimitMs, silenceMs, silenceWhenSuspectedMs, suspects } from '../protocol.ts'
import { hasQuorum, isUnconfirmed, othersSuspecting } from '../quorum.ts'
import { isNewerHeartbeat } from '../state.ts'
import type { HeartbeatTypes, Self } from '../state.ts'
import { wholeSeconds } from './cards.ts'

type HeartbeatStatement = Statement<HeartbeatTypes>

const assignmentFor = ({ memory }: Self, { request }: Focus) =>
  memory.assignments.find(({ job }) => job === request?.operation.job)

function stateOf(self: Self, focus: Focus, t: StoryText['states']): LaneState {
  const { node, peer, request } = focus
  const work = self.memory.work.find(({ job }) => job === request?.operation.job)
  if (work !== undefined) return { label: t.runs(work), tone: 'active' }
  if (self.id !== node) return { label: self.id === peer ? t.alive : '', tone: 'idle' }
  if (peer === null) return BLANK_LANE
  if (isUnconfirmed(self, peer)) return { label: t.unconfirmed({ peer }), tone: 'active' }
  return suspects(self, peer)
    ? { label: t.suspects({ peer, seconds: wholeSeconds(silenceWhenSuspectedMs(self, peer)) }), tone: 'strong' }
    : { label: t.trusts({ peer }), tone: 'idle' }
}

function describeKnowledge(self: Self, incident: HeartbeatIncident, t: StoryText['knowledge']): string {
  const focus = focusOf(incident)
  const { node, peer, request } = focus
  if (incident.mistake?.code === 'shortTimeout') return t.gaps({ node, ...self.timings })
  if (peer === null) {
    if (request === undefined) return t.routine({ node })
    const assignment = assignmentFor(self, focus)
    if (assignment === undefined) return t.unsent({ node, ...request.operation })
    return t.job({ node, ...assignment })
  }
  const body = sendingOf(incident.facts, incident.decision)?.body
  const newest = suspects(self, peer) ? peerState(self, peer).whenSuspected?.newest : null
  if (body?.kind === 'heartbeat' && newest && !isNewerHeartbeat(body, newest))
    return body.generation === newest.generation
      ? t.oldHeartbeat({ node, peer, seq: body.seq, knownSeq: newest.seq })
      : t.heartbeatBeforeRestart({ node, peer, seq: body.seq })
  const suspicion = findRefutedSuspicion(incident, focus)
  if (suspicion !== undefined) {
    const latestFirst = incident.facts.slice(suspicion.n, incident.decision.n + 1).toReversed()
    const arrival = [...incident.witness, ...latestFirst].find(fact => isHeartbeatArrival(fact, focus))
    return t.newHeartbeat({ node, peer, suspectedMs: suspicion.atMs, atMs: (arrival ?? incident.decision).atMs })
  }
  // A stage opens in the middle of a silence.
  const isOpening = silenceMs(self, peer) > incident.decision.atMs
  const silence = t.silence({
    node,
    peer,
    isOpening,
    seconds: wholeSeconds(silenceMs(self, peer)),
    limitMs: silenceLimitMs(self, peer),
  })
  return othersSuspecting(self, peer).length === 0 ? silence : `${silence} ${t.secondOpinion({ peer })}`
}

function describeContext(incident: HeartbeatIncident, t: StoryText): HeartbeatStatement[] {
  const { facts, decision, complaint } = incident
  const focus = focusOf(incident)
  const { peer, request } = focus
  const sent = jobMessagesOf(facts, focus, complaint ?? decision).findLast(
    ({ body, to }) => body.kind === 'job' && to === (peer ?? to),
  )
  if (request === undefined || sent === undefined) return []
  return [{ text: t.dispatched({ ...sent, ...request.operation, client: request.client + 1 }), facts: [request, sent] }]
}

/** Returns the peer's next heartbeat to arrive after fact `n`, unless either node crashes first. */
function nextHeartbeat(facts: readonly HeartbeatFact[], n: number, focus: Focus): HeartbeatFact | undefined {
  const isOutage = ({ kind, node }: HeartbeatFact): boolean =>
    (kind === 'crashed' || kind === 'restarted') && (node === focus.node || node === focus.peer)
  const next = facts.slice(n).find(fact => isOutage(fact) || isHeartbeatArrival(fact, focus))
  return next?.kind === 'delivered' ? next : undefined
}

/** Finds the restart of a peer whose crash went undetected. Its lane shows it running, and it may even run a job. */
function findUnnoticedRestart({ facts, witness }: HeartbeatIncident, { n, values }: FactOf<'violated'>) {
  const crash = witness.find(({ kind }) => kind === 'crashed')
  const restart = facts.slice(crash?.n ?? n, n).find(fact => fact.kind === 'restarted' && fact.node === crash?.node)
  if (restart === undefined) return null
  return { code: 'unnoticedRestart', values: { ...values, restartedAtMs: restart.atMs }, facts: [] }
}

/** Finds the job that a premature suspicion restarted, if the suspicion was false. */
function findNeedlessRestart(incident: HeartbeatIncident) {
  const { facts, violation } = incident
  const focus = focusOf(incident)
  const { node, peer, request } = focus
  if (violation?.invariant !== 'suspicion-earned' || peer === null) return null
  const power = facts
    .slice(0, violation.n)
    .findLast(fact => fact.node === peer && ['crashed', 'restarted'].includes(fact.kind))
  if (power?.kind === 'crashed') return null
  const restart = jobMessagesOf(facts, focus, violation).find(fact => fact.node === node && fact.n > violation.n)
  if (request === undefined || restart === undefined) return null
  return {
    code: 'restartedInVain',
    values: { node, peer, job: request.operation.job, worker: restart.to },
    facts: [restart],
  }
}

/** Returns whether the peer has lost its jobs under the node's latest suspicion, as of the instant of fact `n`. */
function isTakenAway(facts: readonly HeartbeatFact[], n: number, focus: Focus): boolean {
  const latest = facts
    .filter(({ atMs }) => atMs <= (facts[n]?.atMs ?? Infinity))
    .findLast(fact => isBeliefChange(fact, 'suspect', focus) || isBeliefChange(fact, 'confirm', focus))
  return latest === undefined || takesJobs(latest, focus)
}

const isAfterTimeout = (suspicion: HeartbeatFact): boolean =>
  suspicion.kind === 'acted' &&
  'silenceMs' in suspicion.action &&
  'silenceMinMs' in suspicion.action &&
  Number(suspicion.action.silenceMs) >= Number(suspicion.action.silenceMinMs)

function describeAlternative(
  incident: HeartbeatIncident,
  fork: readonly HeartbeatFact[],
  firstChanged: number,
  t: StoryText['alternatives'],
): HeartbeatStatement | null {
  const focus = focusOf(incident)
  const { node, peer, request } = focus
  const sequel = fork.slice(firstChanged)
  const invariant = incident.violation?.invariant
  const code = incident.mistake?.code
  const wasTooTrusting = code === 'missedSuspicion' || code === 'staleTrust'
  const reply = sequel
    .filter(fact => fact.kind === 'replied')
    .find(fact => fact.request === request?.request && fact.node === node)
  const messages = jobMessagesOf(
    fork,
    { ...focus, request: arrivalOfRequest<HeartbeatTypes>(fork, reply) },
    reply ?? null,
  )
  const attempts = messages.filter(({ body }) => body.kind === 'job')
  const worker = attempts.at(-1)?.to
  if (request && reply && worker && messages.some(sent => sent.node === worker)) {
    const values = { ...request.operation, client: request.client + 1, worker, ms: reply.tookMs }
    const facts = [...messages, reply]
    if (peer === null) return { text: t.finished(values), facts }
    if (wasTooTrusting && worker !== peer) return { text: t.servedElsewhere(values), facts }
    if (!wasTooTrusting && attempts.length === 1) return { text: t.ranOnce(values), facts }
  }
  if (peer === null) return null
  const job = sequel.find(
    fact => fact.kind === 'sent' && fact.body.kind === 'job' && fact.node === node && fact.to === peer,
  )
  if (wasTooTrusting) {
    if (!isTakenAway(fork, firstChanged, focus)) return { text: t.unconfirmed({ peer }), facts: [] }
    const trust = sequel.find(fact => isBeliefChange(fact, 'trust', focus))
    return job === undefined || job.n > (trust?.n ?? Infinity) ? { text: t.unused({ peer }), facts: [] } : null
  }
  if (invariant === 'accuracy-returns') return job === undefined ? null : { text: t.usedAgain({ peer }), facts: [job] }
  const suspicion = sequel.find(fact => isBeliefChange(fact, 'suspect', focus))
  // A timeout may have been set long before the silence that it cut short.
  const silenceEndMs = invariant === 'suspicion-earned' ? (incident.violation?.atMs ?? 0) : 0
  const heartbeat = nextHeartbeat(fork, sequel.find(({ atMs }) => atMs >= silenceEndMs)?.n ?? fork.length, focus)
  if (heartbeat !== undefined && heartbeat.n < (suspicion?.n ?? Infinity))
    return { text: t.heardInTime({ peer }), facts: [heartbeat] }
  return suspicion !== undefined && isAfterTimeout(suspicion) ? { text: t.timedOut({ peer }), facts: [] } : null
}

/** Returns the peer's crash, or else its pause, that lasted into the silence before a suspicion. */
function findSilencer(facts: readonly HeartbeatFact[], suspicion: HeartbeatFact, pair: Pick<Focus, 'node' | 'peer'>) {
  const past = facts.slice(0, suspicion.n)
  const heardAt = past.findLast(fact => isHeartbeatArrival(fact, pair))?.n ?? -1
  const ofPeer = past.filter(({ node }) => node === pair.peer)
  function findStop(kind: 'crashed' | 'paused', endKind: 'restarted' | 'resumed'): HeartbeatFact | undefined {
    const stop = ofPeer.findLast(fact => fact.kind === kind)
    const end = stop && ofPeer.find(fact => fact.kind === endKind && fact.n > stop.n)
    return end !== undefined && end.n < heardAt ? undefined : stop
  }
  return findStop('crashed', 'restarted') ?? findStop('paused', 'resumed')
}

function safeguardOf(
  self: Self,
  fact: HeartbeatFact,
  facts: readonly HeartbeatFact[],
  t: StoryText['safeguards'],
): Safeguard | null {
  if (fact.kind !== 'acted') return null
  const { node, action } = fact
  if (action.kind === 'reply') return safeguard(t.reply, { node }, 0)
  if (!('peer' in action)) return null
  const { kind, peer }: { kind: string; peer: string } = action
  if (kind === 'trust' && suspects(self, peer)) return safeguard(t.trust, { node, peer }, 1)
  if (kind !== 'suspect' || silenceMs(self, peer) < silenceLimitMs(self, peer)) return null
  // The mission's point: the timeout cannot tell a live peer from a dead one.
  const silencer = findSilencer(facts, fact, { node, peer })
  if (silencer?.kind !== 'crashed')
    return safeguard(t.falseSuspicion, { node, peer, isPaused: silencer !== undefined }, 3)
  if (!hasQuorum(self, peer)) return null
  // A restart helps only if it goes to a peer that is not silent too.
  const others = self.peers.filter(other => other !== peer && !suspects(self, other))
  const hearsOthers = others.length > 0 && others.every(other => silenceMs(self, other) < self.timings.normalGapMs)
  const assignment = runningAt(self, peer).at(-1)
  if (assignment === undefined || !hearsOthers) return null
  return safeguard(t.suspect, { node, peer, ...assignment }, 2)
}

export const createStory = (t: StoryText): MissionStory<HeartbeatTypes> => ({
  labels(incident) {
    const focus = focusOf(incident)
    return {
      state: self => stateOf(self, focus, t.states),
      message: body => formatByKind(t.messages, body),
      request: operation => t.request(operation),
      reply: () => t.reply,
    }
  },
  describeKnowledge: (self, incident) => describeKnowledge(self, incident, t.knowledge),
  describeContext: incident => describeContext(incident, t),
  findHarm: incident =>
    incident.violation?.invariant === 'strong-completeness'
      ? findUnnoticedRestart(incident, incident.violation)
      : findNeedlessRestart(incident),
  describeAlternative: (incident, fork, firstChanged) =>
    describeAlternative(incident, fork, firstChanged, t.alternatives),
  findProvocation(incident) {
    const focus = focusOf(incident)
    return findSilencer(incident.facts, findRefutedSuspicion(incident, focus) ?? incident.decision, focus)
  },
  safeguardOf: (self, fact, facts) => safeguardOf(self, fact, facts, t.safeguards),
})
