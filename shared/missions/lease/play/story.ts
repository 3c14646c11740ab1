// The story of a round of `lease`: each worker's lease by its own clock, the lock service's grant, and the file's count
// with the highest token that it has seen.

import type { StoryText } from '#text/missions/lease'
import { formatByKind } from '../../../i18n/message.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { LaneState } from '../../../sim/model/view/sequence.ts'
import type { MissionStory, Safeguard, Statement } from '../../../sim/model/view/story.ts'
import { messageOfAction } from '../../kit/play.ts'
import { acquisitionOf, firstMessagesOf, incrementsIn, messagesOf, subjectOf } from '../blame.ts'
import type { LeaseFact, LeaseIncident, Subject } from '../blame.ts'
import { activeGrant, blockingGrant, grantExpiresAtMs, isInPhase, isLockFree, leaseRemainingMs } from '../queries.ts'
import type { LeaseFactTypes, Self } from '../state.ts'

type LeaseStatement = Statement<LeaseFactTypes>

function stateOf(self: Self, subject: Subject, t: StoryText['states']): LaneState {
  const { disk, memory } = self
  const toneOf = (token: number): LaneState['tone'] => (subject.token > 0 && token > subject.token ? 'rival' : 'active')
  if (self.role === 'file') return { label: t.file(disk), tone: subject.kind === 'fence' ? toneOf(disk.fence) : 'idle' }
  if (self.role === 'lock') {
    const grant = activeGrant(self)
    if (grant !== null) return { label: t.leased(grant), tone: toneOf(grant.token) }
    return { label: blockingGrant(self) === null ? t.free : t.driftMargin, tone: 'idle' }
  }
  if (memory.lease === null) return { label: t.noLease, tone: 'idle' }
  return leaseRemainingMs(self) > 0
    ? { label: t.lease(memory.lease), tone: 'strong' }
    : { label: t.expired, tone: 'rival' }
}

function describeKnowledge(self: Self, incident: LeaseIncident, t: StoryText['knowledge']): string {
  const { id: node, disk, memory, clockMs } = self
  const { decision } = incident
  const message = decision.kind === 'acted' ? messageOfAction(self, decision.action) : undefined
  const timeLeft = (ms: number) => ({ isValid: ms > 0, ms: Math.abs(ms) })
  if (self.role === 'file') {
    if (message === undefined || !('token' in message.body)) return t.onlyTokens({ node })
    return t.access({ node, from: message.from, ...message.body, fence: disk.fence })
  }
  if (disk.grant !== null) {
    const values = { node, holder: disk.grant.node, ...timeLeft(grantExpiresAtMs(disk.grant) - clockMs) }
    return disk.grant.releasedAtMs === null ? t.unreleased(values) : t.released(values)
  }
  if (message?.body.kind === 'granted')
    return t.grant({ node, ...message.body, ms: message.atMs - message.body.sentAtMs })
  if (memory.lease === null) return t.noLease({ node, count: memory.lastSeenCount })
  return t.lease({ node, token: memory.lease.token, ...timeLeft(leaseRemainingMs(self)) })
}

function describeContext(incident: LeaseIncident, t: StoryText['context']): LeaseStatement[] {
  const { facts, decision, witness, mistake } = incident
  const { kind, token, newerToken, access } = subjectOf(incident)
  const grantOf = (granted: number, text: typeof t.granted): LeaseStatement[] =>
    messagesOf(facts, 'granted', granted)
      .slice(0, 1)
      .map(sent => ({ text: text({ ...sent, ...sent.body }), facts: [sent] }))
  if (kind === 'reply') {
    const [first] = incrementsIn(witness)
    if (first === undefined || first.atMs === decision.atMs) return []
    return [{ text: t.answered({ ...first, ...first.reply, client: first.client + 1 }), facts: [first] }]
  }
  if (access?.body.kind !== 'write') return grantOf(token, t.granted)
  const { count } = access.body
  const [newer] = messagesOf(facts, 'granted', newerToken)
  const isOverlap = facts.some(
    fact => fact.kind === 'violated' && fact.invariant === 'one-holder' && Math.max(...fact.because) === newer?.n,
  )
  const passedOn = grantOf(newerToken, isOverlap ? t.overlapped : t.passedOn)
  const [ack] = messagesOf(facts.slice(decision.n), 'write-ack', token)
  if (mistake?.values['lowersCount'] === true && ack !== undefined && incrementsIn(witness).length > 0)
    return [...passedOn, { text: t.rolledBack({ count, before: Number(mistake.values['countBefore']) }), facts: [ack] }]
  const stored = messagesOf(facts.slice(0, decision.n), 'write-ack', token).find(({ body }) => body.count === count)
  if (stored === undefined) return [...grantOf(token, t.granted), ...passedOn]
  return [{ text: t.storedOnce({ ...stored, count }), facts: [access, stored] }, ...passedOn]
}

/** Shows the write that follows a late decision, which is sent only after the violation. */
function describeHarm({ facts, violation }: LeaseIncident, t: StoryText): LeaseStatement | null {
  if (violation?.invariant !== 'lease-kept') return null
  const [write] = messagesOf(facts.slice(violation.n), 'write', violation.values['token'])
  return write === undefined ? null : { text: t.lateWrite({ node: write.node, ...write.body }), facts: [write] }
}

function describeAlternative(
  incident: LeaseIncident,
  fork: readonly LeaseFact[],
  firstChanged: number,
  t: StoryText['alternatives'],
): LeaseStatement | null {
  const { kind, token } = subjectOf(incident)
  const sequel = fork.slice(firstChanged)
  switch (kind) {
    case 'fence': {
      const [rejection] = messagesOf(sequel, 'stale-token', token)
      const stored = fork
        .slice(0, rejection?.n)
        .findLast(fact => fact.kind === 'stored' && fact.node === rejection?.node)
      if (rejection === undefined || stored?.kind !== 'stored') return null
      return { text: t.rejected({ worker: rejection.to, token, count: stored.disk.count }), facts: [rejection] }
    }
    case 'grant': {
      const next = messagesOf(sequel, 'granted').find(({ body }) => !body.isResent && body.token > token)
      const [first] = messagesOf(fork, 'granted', token)
      if (first === undefined) return null
      if (next === undefined) return { text: t.onlyHolder({ holder: first.to }), facts: [] }
      const release = firstMessagesOf(fork.slice(0, next.n), token, 'release')
      return {
        text: t.grantedLater({ to: next.to, holder: first.to, wasReleased: release.length > 0 }),
        facts: [...release, next],
      }
    }
    case 'lease': {
      const [release] = messagesOf(sequel, 'release', token)
      return release === undefined ? null : { text: t.released({ node: release.node, token }), facts: [release] }
    }
    case 'reply': {
      const own = incrementsIn(incident.witness).find(({ atMs }) => atMs === incident.decision.atMs)
      const same = incrementsIn(sequel).find(({ request }) => request === own?.request)
      if (own === undefined) return null
      const client = own.client + 1
      if (same === undefined || same.reply.token === null)
        return same ? null : { text: t.waited({ client, ...own.reply }), facts: [] }
      const accesses = firstMessagesOf(fork, same.reply.token, 'read', 'read-reply', 'write', 'write-ack')
      return {
        text: t.written({ client, ...same.reply }),
        facts: [...acquisitionOf(fork, same.reply.token), ...accesses, same],
      }
    }
  }
}

function safeguardOf(
  self: Self,
  fact: FactOf<'acted' | 'expired', LeaseFactTypes>,
  t: StoryText['safeguards'],
): Safeguard | null {
  if (fact.kind !== 'acted') return null
  const { node, action } = fact
  const { grant, fence } = self.disk
  const body = messageOfAction(self, action)?.body
  if (action.kind === 'reject' && body?.kind === 'write' && body.token < fence)
    return { ...t.fence, sentence: t.fence.sentence({ node, ...body, fence }), misconception: 'no-fence', priority: 3 }
  if (
    (action.kind === 'acquire' || action.kind === 'release') &&
    isInPhase(self, 'working', 'finished') &&
    leaseRemainingMs(self) <= 0
  )
    return { ...t.expiry, sentence: t.expiry.sentence({ node }), misconception: 'check-then-act', priority: 2 }
  if (action.kind !== 'grant-next' || grant === null || grant.node === action.to || !isLockFree(self)) return null
  const wasReleased = grant.releasedAtMs !== null
  const sentence = t.grant.sentence({ node, to: action.to, holder: grant.node, wasReleased })
  return { ...t.grant, sentence, misconception: 'early-regrant', priority: wasReleased ? 0 : 1 }
}

export const createStory = (t: StoryText): MissionStory<LeaseFactTypes> => ({
  labels(incident) {
    const subject = subjectOf(incident)
    return {
      state: self => stateOf(self, subject, t.states),
      message: body => formatByKind(t.messages, body),
      request: operation => formatByKind(t.requests, operation),
      reply: reply => formatByKind(t.replies, reply),
    }
  },
  describeKnowledge: (self, incident) => describeKnowledge(self, incident, t.knowledge),
  describeContext: incident => describeContext(incident, t.context),
  describeHarm: incident => describeHarm(incident, t),
  describeAlternative: (incident, fork, firstChanged) =>
    describeAlternative(incident, fork, firstChanged, t.alternatives),
  safeguardOf: (self, fact) => safeguardOf(self, fact, t.safeguards),
})
