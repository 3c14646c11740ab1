// The story of a round of `quorum-store`: each replica's value of one key, and the replicas that a coordinator heard.

import type { StoryText } from '#text/missions/quorum-store'
import { formatByKind } from '../../../i18n/message.ts'
import type { MissionStory, Safeguard, SequenceLabels, Statement } from '../../../sim/model/view/story.ts'
import { indexFacts } from '../../kit/fact-index.ts'
import { arrivalOfRequest, ownRequestOf, replyTo, sentIn } from '../../kit/incident-messages.ts'
import { safeguard } from '../../kit/play.ts'
import { isMessage } from '../../kit/protocol.ts'
import { findConflict, isReply } from '../blame.ts'
import type { Reply, StoreFact, StoreIncident } from '../blame.ts'
import { knownHolders, findActiveRequest, newestResponse, replicaCount, resultOf, upToDateCount } from '../protocol.ts'
import { comparisonOf, localValue } from '../replica.ts'
import type { StoreMessage } from '../replica.ts'
import { tieLetter } from '../../../invariants/replication/session-step.ts'
import { isNewerVersion, keyInEpoch, UNWRITTEN } from '../state.ts'
import type { ActiveRequest, Key, QuorumStoreTypes, Self, Version } from '../state.ts'

/** Labels a version alike in all pictures. Writes with the same counter are lettered in their order: 8a, 8b. */
function versionLabel({ facts, violation }: StoreIncident, key: Key, version: Version): string {
  const written = facts
    .slice(0, violation?.n)
    .flatMap(fact => (fact.kind === 'sent' && fact.body.kind === 'store' && fact.body.key === key ? [fact.body] : []))
    .map(({ versionedValue }) => versionedValue.version)
  return `${version[0]}${tieLetter(version, written)}`
}

const operationOf = (facts: readonly StoreFact[], about: StoreFact) =>
  arrivalOfRequest<QuorumStoreTypes>(facts, about)?.operation

/** Returns the value that a client wrote or read, with what a sentence needs to say so. */
function valuesOf(facts: readonly StoreFact[], fact: Reply) {
  const { node, client, reply } = fact
  const operation = operationOf(facts, fact)
  const written = operation?.kind === 'write' ? operation.value : ''
  const isRead = reply.kind === 'value'
  return {
    node,
    client: client + 1,
    key: reply.key,
    version: reply.version[0],
    isRead,
    value: isRead ? reply.value : written,
  }
}

/** Returns the value of a version that has reached a replica, but still waits in its inbox. */
const findUnreadValue = ({ inbox }: Self, key: Key, version: Version) =>
  inbox
    .flatMap(({ body, handled }) => (!handled && body.kind === 'store' && body.key === key ? body.versionedValue : []))
    .find(other => other.version.join() === version.join())?.value

function createLabels(incident: StoreIncident, t: StoryText): SequenceLabels<QuorumStoreTypes> {
  const { facts, witness, decision } = incident
  const conflict = findConflict(incident)
  // Two writes with the same counter are told apart only if the story is about both.
  const tied =
    conflict?.newer.reply.version[0] === conflict?.older.reply.version[0] ? Object.values(conflict ?? {}) : []
  const tiedLabels = new Map(
    tied.map(({ reply }) => [reply.version.join(), versionLabel(incident, reply.key, reply.version)]),
  )
  const own = replyTo(facts.filter(isReply), decision)
  const subject = (conflict?.newer ?? witness.findLast(isReply) ?? own)?.reply
  const key = incident.subject ?? keyInEpoch(1, 0)
  return {
    state(self) {
      const { value, version } = localValue(self, key)
      const label = t.state({ key, value, version: tiedLabels.get(version.join()) ?? version[0] })
      if (subject === undefined) return { label, tone: 'idle' }
      if (isNewerVersion(subject.version, version)) {
        const unread = findUnreadValue(self, key, subject.version)
        return { label: unread === undefined ? label : t.unread({ state: label, value: unread }), tone: 'idle' }
      }
      return { label, tone: isNewerVersion(version, subject.version) ? 'rival' : 'active' }
    },
    message: body =>
      formatByKind(t.messages, { ...body, value: 'versionedValue' in body ? body.versionedValue.value : '' }),
    request: operation => formatByKind(t.requests, operation),
    reply: reply => formatByKind(t.replies, reply),
  }
}

function requestOfDecision(self: Self, decision: StoreFact): ActiveRequest | undefined {
  if (decision.kind === 'acted' && 'request' in decision.action) return findActiveRequest(self, decision.action.request)
  return 'local' in decision ? findActiveRequest(self, decision.local ?? -1) : undefined
}

/** Returns the store that a replica's decision answered, or left unanswered. */
function storeOfDecision(self: Self, decision: StoreFact): StoreMessage | undefined {
  const number =
    decision.kind === 'delivered'
      ? decision.inboxNumber
      : decision.kind === 'acted' && 'message' in decision.action && decision.action.message
  const message = self.inbox.find(({ n }) => n === number)
  return isMessage(message, 'store') ? message : undefined
}

function progressOf(self: Self, { request: { operation }, coordination }: ActiveRequest) {
  const heard = coordination.phase === 'query' ? Object.keys(coordination.responses) : knownHolders(coordination)
  const peers = heard.filter(node => node !== self.id).toSorted()
  return {
    ...operation,
    node: self.id,
    replicas: replicaCount(self),
    peers,
    peerCount: peers.length,
    count: heard.length,
    holders: upToDateCount(coordination),
    value: resultOf(coordination).value,
    version: newestResponse(coordination).version[0],
  }
}

function describeKnowledge(self: Self, incident: StoreIncident, { knowledge: t }: StoryText): string {
  const values = { node: self.id, replicas: replicaCount(self) }
  if (incident.mistake?.code === 'notPersisted') return t.inMemory(values)
  const store = storeOfDecision(self, incident.decision)
  if (store !== undefined) return t.replica({ ...values, ...comparisonOf(self, store) })
  const request = ownRequestOf(incident)
  if (request === undefined) return t.cluster(values)
  const active = findActiveRequest(self, request.local)
  if (active === undefined) return t.pending({ ...values, ...request.operation, client: request.client + 1 })
  const { phase, acks } = active.coordination
  return t[phase === 'store' && !acks.includes(self.id) ? 'storeWithoutOwn' : phase](progressOf(self, active))
}

/** Names the write whose value a read returned too early. */
function describeSource({ facts }: StoreIncident, read: Reply, t: StoryText): Statement<QuorumStoreTypes>[] {
  const write = facts.find(fact => fact.kind === 'requested' && `${fact.node}${fact.local}` === read.reply.version[1])
  if (write?.kind !== 'requested' || write.request === read.request) return []
  return [{ text: t.source({ ...valuesOf(facts, read), node: write.node, client: write.client + 1 }), facts: [write] }]
}

/** Names the operation that was missed, and explains a stale value that was written later or has the same counter. */
/** Says so if the quorums of a stale request need not overlap. That explains a violation without a culprit. */
function describeQuorums({ facts }: StoreIncident, older: Reply, t: StoryText): Statement<QuorumStoreTypes>[] {
  const arrival = arrivalOfRequest(facts, older)
  if (arrival === undefined) return []
  const { readQuorum, writeQuorum } = arrival.operation
  const replicas = new Set(sentIn(facts).flatMap(({ node, to }) => [node, to])).size
  if (readQuorum + writeQuorum > replicas) return []
  return [{ text: t.noOverlap({ readQuorum, writeQuorum, replicas }), facts: [arrival] }]
}

const storesOfOperation = indexFacts<StoreFact>(fact =>
  fact.kind === 'sent' && fact.body.kind === 'store' ? fact.body.operationId : null,
)

function describeContext(incident: StoreIncident, t: StoryText): Statement<QuorumStoreTypes>[] {
  const { facts, request } = incident
  const { newer, older } = findConflict(incident) ?? {}
  if (newer === undefined || older === undefined) return []
  const missed =
    request === newer.request
      ? describeSource(incident, newer, t)
      : [{ text: t.earlier(valuesOf(facts, newer)), facts: [newer] }]
  const quorums = incident.node === null ? describeQuorums(incident, older, t) : []
  if (quorums.length > 0) return [...missed.slice(0, 1), ...quorums]
  const [newerStore, olderStore] = [newer, older].map(({ reply }) => storesOfOperation(facts, reply.version[1]).at(0))
  if (older.reply.kind !== 'value' || newerStore === undefined || olderStore === undefined) return missed
  if (olderStore.n < newerStore.n && older.reply.version[0] < newer.reply.version[0]) return missed
  const labelOf = ({ reply }: Reply): string => versionLabel(incident, reply.key, reply.version)
  const values = { value: older.reply.value, newer: valuesOf(facts, newer).value }
  const text = t.ranksLower({ ...values, version: labelOf(older), newerVersion: labelOf(newer) })
  return [...missed, { text, facts: [olderStore] }]
}

function findHarm(incident: StoreIncident) {
  const { facts } = incident
  const conflict = findConflict(incident)
  if (conflict === undefined) return null
  const [newer, older] = [valuesOf(facts, conflict.newer), valuesOf(facts, conflict.older)]
  const values = { ...older, newer: newer.value, wasRead: newer.isRead }
  return { code: older.isRead ? 'staleRead' : 'lostWrite', values, facts: [conflict.newer, conflict.older] }
}

/** Returns how many replicas had persisted a reply's version, or a newer one, when it was sent. */
function countHolders(facts: readonly StoreFact[], { n, reply: { key, version } }: Reply): number {
  if (!isNewerVersion(version, UNWRITTEN.version)) return Infinity
  const writes = facts.slice(0, n).filter(fact => fact.kind === 'stored')
  const held = new Map(writes.map(({ node, disk }) => [node, disk.registers[key] ?? UNWRITTEN]))
  return [...held.values()].filter(copy => !isNewerVersion(version, copy.version)).length
}

/** Says what the harmed client reads next in a fork, or on how many replicas a write is acknowledged. */
function describeAlternative(
  incident: StoreIncident,
  fork: readonly StoreFact[],
  firstChanged: number,
  t: StoryText,
): Statement<QuorumStoreTypes> | null {
  const { facts, witness, decision, subject } = incident
  const { newer, older: harmed = witness.findLast(isReply) } = findConflict(incident) ?? {}
  // In a fork, a client's next request may be about another key.
  const replies = fork
    .slice(firstChanged)
    .filter(isReply)
    .filter(({ reply }) => reply.key === subject)
  const own = replyTo(replies, decision)
  const same = replies.find(({ request, reply }) => request === harmed?.request && reply.kind === harmed.reply.kind)
  // A write must outrank the value that it missed. The diagram would not show where a read got a still later one.
  const isExplained =
    same !== undefined &&
    newer !== undefined &&
    (same.reply.kind === 'value'
      ? same.reply.version[1] === newer.reply.version[1]
      : isNewerVersion(same.reply.version, newer.reply.version))
  if (harmed && isExplained && isNewerVersion(same.reply.version, harmed.reply.version)) {
    const values = { ...valuesOf(fork, same), actual: valuesOf(facts, harmed).value }
    return { text: values.isRead ? t.wouldRead(values) : t.wouldReplace(values), facts: own ? [own, same] : [same] }
  }
  // A replica's decision is about no request of its own, but about the write that it acknowledged.
  const completed = incident.request === null && same?.reply.kind === 'stored' ? same : own
  const writeQuorum = completed && operationOf(fork, completed)?.writeQuorum
  if (completed === undefined || writeQuorum === undefined || countHolders(fork, completed) < writeQuorum) return null
  return { text: t.wouldReachQuorum({ ...valuesOf(fork, completed), writeQuorum }), facts: [completed] }
}

function safeguardOf(self: Self, fact: StoreFact, { safeguards: t }: StoryText): Safeguard | null {
  const kind = fact.kind === 'acted' ? fact.action.kind : 'reply-fail'
  if (kind === 'overwrite' || kind === 'keep') {
    const store = storeOfDecision(self, fact)
    if (store === undefined) return null
    const values = { node: self.id, ...comparisonOf(self, store) }
    // The quorums are the mission's lesson, so a coordinator's decision makes the better story.
    return safeguard<typeof values>(t[kind], values, -1)
  }
  const active = requestOfDecision(self, fact)
  if (active === undefined) return null
  const progress = progressOf(self, active)
  if (kind === 'reply-fail')
    return active.coordination.phase === 'query' && progress.count < progress.readQuorum
      ? safeguard(t.noQuorum, progress, 2)
      : null
  if (progress.readQuorum + progress.writeQuorum <= progress.replicas) return null
  if (kind === 'write-back') return safeguard(t.writeBack, progress, 0)
  if (kind === 'reply-ok') return safeguard(t.writeQuorum, progress, 1)
  return kind === 'reply-value' && active.coordination.phase === 'query' ? safeguard(t.readQuorum, progress, 0) : null
}

export const createStory = (t: StoryText): MissionStory<QuorumStoreTypes> => ({
  labels: incident => createLabels(incident, t),
  describeKnowledge: (self, incident) => describeKnowledge(self, incident, t),
  describeContext: incident => describeContext(incident, t),
  findHarm,
  describeAlternative: (incident, fork, firstChanged) => describeAlternative(incident, fork, firstChanged, t),
  safeguardOf: (self, fact) => safeguardOf(self, fact, t),
})
