// The story of a round of `lease`: each worker's lease by its own clock, the lock service's grant, and the file's count
// with the highest token that it has seen.

import type { StoryText } from '#text/missions/lease'
import { formatByKind } from '../../../i18n/message.ts'
import type { Mistake } from '../../../sim/model/mistake.ts'
import type { LaneState } from '../../../sim/model/view/sequence.ts'
import type { MissionStory, Safeguard, Statement } from '../../../sim/model/view/story.ts'
import { factsOfKind } from '../../kit/fact-index.ts'
import { factsBefore, replyTo, sentIn } from '../../kit/incident-messages.ts'
import { BLANK_LANE, messageOfAction, safeguard } from '../../kit/play.ts'
import {
  acquisitionOf,
  cachedReadOf,
  endOf,
  findPause,
  firstMessagesOf,
  handoverOf,
  incrementsIn,
  involvedFacts,
  messagesOf,
  repliesToWrite,
  tokenOf,
  topicOf,
} from '../blame.ts'
import type { LeaseFact, LeaseIncident } from '../blame.ts'
import {
  activeGrant,
  blockingGrant,
  grantExpiresAtMs,
  isAlreadyStored,
  isInPhase,
  isLockFree,
  leaseRemainingMs,
} from '../queries.ts'
import type { LeaseFactTypes, Self } from '../state.ts'

type LeaseStatement = Statement<LeaseFactTypes>

/** Labels the lanes. The leases that have no part in an incident stay blank. */
function createStateLabels(incident: LeaseIncident, t: StoryText['states']): (self: Self) => LaneState {
  const { kind, token, newerToken, access } = topicOf(incident)
  const isUneventful = incident.node === null && incident.violation === null
  const tokens = new Set([token, newerToken, ...sentIn(involvedFacts(incident)).map(tokenOf)])
  const isShown = (held: number | undefined): boolean => isUneventful || tokens.has(held ?? -1)
  const increments = incrementsIn([...incident.witness, cachedReadOf(incident)?.missed])
  const repliers = kind === 'reply' ? [incident, ...increments].map(({ node }) => node) : []
  return self => {
    const { disk, memory } = self
    if (self.role === 'file') {
      if (access !== undefined) return { label: t.file(disk), tone: disk.fence > token ? 'active' : 'idle' }
      return kind === 'grant' ? BLANK_LANE : { label: t.count(disk), tone: 'idle' }
    }
    if (self.role === 'lock') {
      if (kind === 'duplicate' || disk.grant === null || !isShown(disk.grant.token)) return BLANK_LANE
      if (activeGrant(self) !== null) return { label: t.leased(disk.grant), tone: 'active' }
      if (disk.grant.releasedAtMs !== null) return { label: t.free, tone: 'idle' }
      return { label: kind === 'grant' && blockingGrant(self) !== null ? t.driftMargin : t.expired, tone: 'idle' }
    }
    if (!isShown(memory.lease?.token) && !repliers.includes(self.id)) return BLANK_LANE
    if (memory.lease === null) return { label: t.noLease, tone: 'idle' }
    return leaseRemainingMs(self) > 0
      ? { label: t.lease(memory.lease), tone: 'strong' }
      : { label: t.expired, tone: 'rival' }
  }
}

function describeKnowledge(self: Self, incident: LeaseIncident, t: StoryText['knowledge']): string {
  const { id: node, disk, memory, clockMs } = self
  const { decision, mistake } = incident
  const timeLeft = (ms: number) => ({ isValid: ms > 0, ms: Math.abs(ms) })
  if (self.role === 'file') {
    const { access, token } = topicOf(incident)
    if (access === undefined || mistake?.code === 'fenceTolerance') return t.onlyTokens({ node })
    return t.access({ node, from: access.node, kind: access.body.kind, token, fence: disk.fence })
  }
  if (self.role === 'lock') {
    if (disk.grant === null) return t.neverGranted({ node })
    const values = { node, holder: disk.grant.node, ...timeLeft(grantExpiresAtMs(disk.grant) - clockMs) }
    return disk.grant.releasedAtMs === null ? t.unreleased(values) : t.released(values)
  }
  const message = decision.kind === 'acted' ? messageOfAction(self, decision.action) : undefined
  if (message?.body.kind === 'granted')
    return t.grant({ node, ...message.body, ms: message.atMs - message.body.sentAtMs })
  return memory.lease === null ? t.noLease({ node }) : t.lease({ node, ...timeLeft(leaseRemainingMs(self)) })
}

/** Says how the lock changed hands, or what an earlier client or write had achieved. */
function describeContext(incident: LeaseIncident, t: StoryText['context']): LeaseStatement[] {
  const { facts } = incident
  const end = endOf(incident)
  const { kind, token, newerToken, access } = topicOf(incident)
  if (kind === 'reply') {
    const [first] = incrementsIn([cachedReadOf(incident)?.missed, ...incident.witness])
    if (first === undefined || first.atMs === incident.decision.atMs) return []
    const { node, client, reply, atMs } = first
    const ack = messagesOf(facts, 'write-ack', reply.token, { end }).find(({ body }) => body.count >= reply.count)
    const isBatched =
      incrementsIn(factsOfKind(facts, 'replied', end)).filter(other => other.node === node && other.atMs === atMs)
        .length > 1
    return [{ text: t.answered({ ...reply, node, client: client + 1, isBatched }), facts: [ack ?? [], first].flat() }]
  }
  const [sent] = kind === 'duplicate' && access ? repliesToWrite(facts.slice(0, incident.decision.n), access) : []
  if (sent)
    return [{ text: t.answeredOnce({ ...sent, token, wasStored: sent.body.kind === 'write-ack' }), facts: [sent] }]
  const handover = handoverOf(facts, token, newerToken, end)
  const [grant, next] = messagesOf(handover, 'granted')
  if (grant === undefined) return []
  if (kind !== 'fence' || next === undefined) return [{ text: t.granted({ ...grant, ...grant.body }), facts: [grant] }]
  const hadExpired = next.body.grantedAtMs >= grant.body.grantedAtMs + grant.body.leaseMs
  const wasReleased = messagesOf(handover, 'release').some(({ atMs }) => atMs < grant.atMs + grant.body.leaseMs)
  const ending = wasReleased ? 'released' : hadExpired ? 'expired' : 'none'
  return [{ text: t.passedOn({ ...next, ...next.body, holder: grant.to, end: ending }), facts: [next] }]
}

/** The file server acknowledges a duplicate of its latest writer's without storing it, even if the count is lower. */
function hasChangedCount(
  { facts, decision }: LeaseIncident,
  { token, count, countBefore }: Mistake['values'],
): boolean {
  const stored = factsBefore(facts, decision, 'stored').findLast(({ node }) => node === decision.node)
  return count !== countBefore && !(stored && isAlreadyStored(stored, { token: Number(token), count: Number(count) }))
}

/** Finds the count that a stale write replaced or that a cached read missed, or else a write without a lease. */
function findHarm(incident: LeaseIncident) {
  const { decision, mistake, violation } = incident
  if (mistake?.code === 'staleWrite' && hasChangedCount(incident, mistake.values))
    return { code: 'staleWrite', values: mistake.values, facts: [decision] }
  const { replied, missed, count = 0 } = cachedReadOf(incident) ?? {}
  if (replied !== undefined && missed !== undefined) {
    const values = { node: replied.node, count, other: missed.node, confirmed: missed.reply.count }
    return { code: 'staleRead', values, facts: [missed, replied] }
  }
  if (violation === null || mistake?.code !== 'lateWrite') return null
  return { code: 'lateWrite', values: violation.values, facts: [] }
}

function describeAlternative(
  incident: LeaseIncident,
  fork: readonly LeaseFact[],
  firstChanged: number,
  t: StoryText['alternatives'],
): LeaseStatement | null {
  const { kind, token, access } = topicOf(incident)
  const sequel = fork.slice(firstChanged)
  const read = cachedReadOf(incident)
  if (read !== undefined) {
    const same = replyTo(sequel, read.replied)
    if (same?.reply.kind !== 'count' || same.node === read.replied.node) return null
    const { count } = same.reply
    return { text: t.readFromFile({ client: same.client + 1, count, isSame: count === read.count }), facts: [same] }
  }
  switch (kind) {
    case 'fence':
    case 'duplicate': {
      const [rejection] = messagesOf(sequel, 'stale-token', token)
      const stored = rejection && factsBefore(fork, rejection, 'stored').findLast(({ node }) => node === rejection.node)
      if (rejection === undefined || stored === undefined) return null
      const { count } = stored.disk
      const isSame = access?.body.kind === 'write' && access.body.count === count
      return { text: t.rejected({ worker: rejection.to, token, count, isSame }), facts: [rejection] }
    }
    case 'grant': {
      const next = messagesOf(sequel, 'granted').find(({ body }) => !body.isResent && body.token > token)
      const [first] = messagesOf(fork, 'granted', token)
      if (first === undefined) return null
      if (next === undefined) return { text: t.onlyHolder({ holder: first.to }), facts: [] }
      const release = firstMessagesOf(fork, token, ['release'], { end: next.n })
      if (release.length === 0 && next.body.grantedAtMs < first.body.grantedAtMs + first.body.leaseMs) return null
      return {
        text: t.grantedLater({ to: next.to, holder: first.to, wasReleased: release.length > 0 }),
        facts: [...release, ...acquisitionOf(fork, next.body.token)],
      }
    }
    case 'lease': {
      const [release] = messagesOf(sequel, 'release', token)
      if (release === undefined || messagesOf(sequel, 'write', token).length > 0) return null
      return { text: t.released({ node: release.node, token }), facts: [release] }
    }
    case 'reply': {
      const own = incrementsIn(incident.facts.slice(incident.decision.n)).find(({ node }) => node === incident.node)
      const same = incrementsIn(sequel).find(({ request }) => request === own?.request)
      if (own?.reply.token !== null) return null
      const client = own.client + 1
      if (same === undefined || same.reply.token === null)
        return same ? null : { text: t.waited({ client, ...own.reply }), facts: [] }
      const accesses = firstMessagesOf(fork, same.reply.token, ['read-reply', 'write', 'write-ack'])
      return {
        text: t.written({ client, ...same.reply }),
        facts: [...acquisitionOf(fork, same.reply.token), ...accesses, same],
      }
    }
  }
}

function safeguardOf(self: Self, fact: LeaseFact, t: StoryText['safeguards']): Safeguard | null {
  if (fact.kind !== 'acted') return null
  const { node, action } = fact
  const { grant, fence } = self.disk
  const body = messageOfAction(self, action)?.body
  if (action.kind === 'reject' && body?.kind === 'write' && body.token < fence)
    return safeguard(t.fence, { node, ...body, fence }, 3)
  if (
    (action.kind === 'acquire' || action.kind === 'release') &&
    isInPhase(self, 'working', 'finished') &&
    leaseRemainingMs(self) <= 0
  )
    return safeguard(t.expiry, { node }, 2)
  if (action.kind !== 'grant-next' || grant === null || grant.node === action.to || !isLockFree(self)) return null
  const wasReleased = grant.releasedAtMs !== null
  return safeguard(t.grant, { node, to: action.to, holder: grant.node, wasReleased }, wasReleased ? 0 : 1)
}

export const createStory = (t: StoryText): MissionStory<LeaseFactTypes> => ({
  labels: incident => ({
    state: createStateLabels(incident, t.states),
    message: body => formatByKind(t.messages, body),
    request: operation => formatByKind(t.requests, operation),
    reply: reply => formatByKind(t.replies, reply),
  }),
  describeKnowledge: (self, incident) => describeKnowledge(self, incident, t.knowledge),
  describeContext: incident => describeContext(incident, t.context),
  findHarm,
  findProvocation: findPause,
  describeAlternative: (incident, fork, firstChanged) =>
    describeAlternative(incident, fork, firstChanged, t.alternatives),
  safeguardOf: (self, fact) => safeguardOf(self, fact, t.safeguards),
})
