// The story of a round of `lease`: each worker's lease by its own clock, the lock service's grant, and the file's count
// with the highest token that it has seen.

import type { StoryText } from '#text/missions/lease'
import { formatByKind } from '../../../i18n/message.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { LaneState } from '../../../sim/model/view/sequence.ts'
import type { MissionStory, Safeguard, Statement } from '../../../sim/model/view/story.ts'
import { messageOfAction } from '../../kit/play.ts'
import {
  acquisitionOf,
  cachedReadOf,
  firstMessagesOf,
  incrementsIn,
  messagesOf,
  subjectOf,
  tokensOf,
  updatesOf,
} from '../blame.ts'
import type { LeaseFact, LeaseIncident } from '../blame.ts'
import { activeGrant, blockingGrant, grantExpiresAtMs, isInPhase, isLockFree, leaseRemainingMs } from '../queries.ts'
import type { LeaseFactTypes, Self } from '../state.ts'

type LeaseStatement = Statement<LeaseFactTypes>

/** A write that waited this long for the file server is drawn visibly apart from the decision. */
const NOTABLE_WAIT_MS = 2_000
const BLANK: LaneState = { label: '', tone: 'idle' }

/** Labels the lanes. If the incident is a node's decision, the leases that have no part in it stay blank. */
function createStateLabels(incident: LeaseIncident, t: StoryText['states']): (self: Self) => LaneState {
  const { kind, token } = subjectOf(incident)
  const tokens = tokensOf(incident)
  const replies = incrementsIn(incident.witness)
  const isShown = (worker: string, held: number | undefined): boolean =>
    incident.node === null ||
    (kind === 'reply' ? replies.some(({ node }) => node === worker) : held !== undefined && tokens.includes(held))
  return self => {
    const { disk, memory } = self
    if (self.role === 'file') {
      if (kind === 'grant' && incident.node !== null) return BLANK
      const isNewer = replies[0] ? disk.count >= replies[0].reply.count : kind === 'fence' && disk.fence > token
      return { label: t.file(disk), tone: isNewer ? 'active' : 'idle' }
    }
    if (self.role === 'lock') {
      if (disk.grant !== null && !isShown(disk.grant.node, disk.grant.token)) return BLANK
      const grant = activeGrant(self)
      if (grant !== null) return { label: t.leased(grant), tone: 'active' }
      return { label: blockingGrant(self) === null ? t.free : t.driftMargin, tone: 'idle' }
    }
    if (!isShown(self.id, memory.lease?.token)) return BLANK
    if (memory.lease === null) return { label: t.noLease, tone: 'idle' }
    return leaseRemainingMs(self) > 0
      ? { label: t.lease(memory.lease), tone: 'strong' }
      : { label: t.expired, tone: 'rival' }
  }
}

/** Spells out the arithmetic of a batch, in which one write serves every client that was waiting. */
function describeUpdate({ replied, read, write }: ReturnType<typeof updatesOf>[number], t: StoryText): LeaseStatement {
  const [before, after] = [read.body.count, write.body.count]
  return {
    text: t.update({ node: write.node, before, first: before + 1, after, clients: after - before }),
    facts: [read, write, replied],
  }
}

function describeKnowledge(self: Self, incident: LeaseIncident, t: StoryText['knowledge']): string {
  const { id: node, disk, memory, clockMs } = self
  const { decision } = incident
  const message = decision.kind === 'acted' ? messageOfAction(self, decision.action) : undefined
  const timeLeft = (ms: number) => ({ isValid: ms > 0, ms: Math.abs(ms) })
  if (self.role === 'file') {
    if (message === undefined || !('token' in message.body)) return t.onlyTokens({ node })
    const ms = clockMs - message.atMs
    return (ms < NOTABLE_WAIT_MS ? t.access : t.waitingAccess)({
      node,
      from: message.from,
      ...message.body,
      fence: disk.fence,
      ms,
    })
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

function describeContext(incident: LeaseIncident, texts: StoryText): LeaseStatement[] {
  const t = texts.context
  const { facts, decision, witness, mistake } = incident
  const { kind, token, access } = subjectOf(incident)
  const updates = updatesOf(incident)
  const firstUpdate = updates
    .filter(({ replied }) => replied.n === incrementsIn(witness)[0]?.n)
    .map(update => describeUpdate(update, texts))
    .map(update => ({ ...update, text: t.updated({ update: update.text }) }))
  const grantOf = (granted: number, text: typeof t.granted): LeaseStatement[] =>
    messagesOf(facts, 'granted', granted)
      .slice(0, 1)
      .map(sent => ({ text: text({ ...sent, ...sent.body }), facts: [sent] }))
  if (kind === 'reply') {
    if (firstUpdate.length > 0) return firstUpdate
    const [first] = incrementsIn(witness)
    if (first === undefined || first.atMs === decision.atMs) return []
    return [{ text: t.answered({ ...first, ...first.reply, client: first.client + 1 }), facts: [first] }]
  }
  const [release] = cachedReadOf(incident) ? messagesOf(facts.slice(0, decision.n), 'release', token) : []
  if (release !== undefined) return [...grantOf(token, t.granted), { text: t.released(release), facts: [release] }]
  if (access?.body.kind !== 'write') return grantOf(token, t.granted)
  const { count } = access.body
  const newerToken = Math.max(...tokensOf(incident))
  const [newer] = messagesOf(facts, 'granted', newerToken)
  const isOverlap = facts.some(
    fact => fact.kind === 'violated' && fact.invariant === 'one-holder' && Math.max(...fact.because) === newer?.n,
  )
  const passedOn = grantOf(newerToken, isOverlap ? t.overlapped : t.passedOn)
  const reread = updates.find(({ read }) => read.n > decision.n && read.body.count === count)?.read
  if (mistake?.values['lowersCount'] === true && reread !== undefined) {
    const text = t.rolledBack({ count, before: Number(mistake.values['countBefore']), reader: reread.to })
    return [...firstUpdate, { text, facts: [decision, reread] }]
  }
  if (firstUpdate.length > 0) return [...passedOn, ...firstUpdate]
  const stored = messagesOf(facts.slice(0, decision.n), 'write-ack', token).find(({ body }) => body.count === count)
  if (stored === undefined) return [...grantOf(token, t.granted), ...passedOn]
  return [{ text: t.storedOnce({ ...stored, count }), facts: [access, stored] }, ...passedOn]
}

/** Shows the batch that repeated a count, the count that a stale write erased, a stale read, or a late write. */
function describeHarm(incident: LeaseIncident, t: StoryText): LeaseStatement | null {
  const { facts, decision, mistake, violation, witness } = incident
  const [first, second] = incrementsIn(witness)
  const repeated = updatesOf(incident).find(({ replied }) => replied.n === second?.n)
  if (first !== undefined && repeated !== undefined) {
    const update = describeUpdate(repeated, t)
    return { ...update, text: t.lostUpdate({ update: update.text, other: first.node, ...first.reply }) }
  }
  const { lowersCount, count, countBefore } = mistake?.values ?? {}
  if (violation?.invariant === 'fencing-monotonic' && lowersCount === true)
    return { text: t.erased({ count: Number(count), before: Number(countBefore) }), facts: [decision] }
  const read = cachedReadOf(incident)
  if (read?.missed !== undefined) {
    const { replied, missed } = read
    const values = { node: replied.node, count: read.count, other: missed.node, confirmed: missed.reply.count }
    return { text: t.staleRead(values), facts: [missed, replied] }
  }
  if (violation?.invariant !== 'lease-kept' || read !== undefined) return null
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
  const read = cachedReadOf(incident)
  if (read !== undefined) {
    const same = sequel.find(fact => fact.kind === 'replied' && fact.request === read.replied.request)
    if (same?.kind !== 'replied' || same.reply.kind !== 'count' || same.node === read.replied.node) return null
    return { text: t.readFromFile({ client: same.client + 1, count: same.reply.count }), facts: [same] }
  }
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
      const accesses = firstMessagesOf(fork, same.reply.token, 'read-reply', 'write', 'write-ack')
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
    return { ...t.fence, sentence: t.fence.sentence({ node, ...body, fence }), priority: 3 }
  if (
    (action.kind === 'acquire' || action.kind === 'release') &&
    isInPhase(self, 'working', 'finished') &&
    leaseRemainingMs(self) <= 0
  )
    return { ...t.expiry, sentence: t.expiry.sentence({ node }), priority: 2 }
  if (action.kind !== 'grant-next' || grant === null || grant.node === action.to || !isLockFree(self)) return null
  const wasReleased = grant.releasedAtMs !== null
  const sentence = t.grant.sentence({ node, to: action.to, holder: grant.node, wasReleased })
  return { ...t.grant, sentence, priority: wasReleased ? 0 : 1 }
}

export const createStory = (t: StoryText): MissionStory<LeaseFactTypes> => ({
  labels: incident => ({
    state: createStateLabels(incident, t.states),
    message: body => formatByKind(t.messages, body),
    request: operation => formatByKind(t.requests, operation),
    reply: reply => formatByKind(t.replies, reply),
  }),
  describeKnowledge: (self, incident) => describeKnowledge(self, incident, t.knowledge),
  describeContext: incident => describeContext(incident, t),
  describeHarm: incident => describeHarm(incident, t),
  describeAlternative: (incident, fork, firstChanged) =>
    describeAlternative(incident, fork, firstChanged, t.alternatives),
  safeguardOf: (self, fact) => safeguardOf(self, fact, t.safeguards),
})
