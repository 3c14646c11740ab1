// The class's debrief of a violation in `quorum-store`: each replica's value of the affected key, and the replicas on
// which each coordinator relied.

import type { PlayText } from '#text/missions/quorum-store'
import { linesOf } from '../../../i18n/message.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { CauseRow, CauseScene, TracedCause } from '../../../sim/model/view/cause.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import type { Incident } from '../../../sim/model/view/story.ts'
import { otherNodeOf, selfAt } from '../../kit/cause-facts.ts'
import type { CausePictures } from '../../kit/mistakes.ts'
import { findStaleRead, isReply, outranks } from '../blame.ts'
import type { Reply } from '../blame.ts'
import {
  knownHolders,
  findActiveRequest,
  localValue,
  nextVersionCounter,
  preconditions,
  responseCount,
  resultOf,
} from '../protocol.ts'
import type { Mistake } from '../protocol.ts'
import { isNewerVersion, tieLetter } from '../state.ts'
import type { Action, ActiveRequest, Coordination, Key, QuorumStoreTypes, Version } from '../state.ts'

type Cause = TracedCause<QuorumStoreTypes, Mistake>
type Scene = CauseScene<QuorumStoreTypes>

const coordinationAt = (cause: Cause, fact: Fact<QuorumStoreTypes>, request: number): Coordination | undefined =>
  selfAt(cause, fact, fact.node)?.memory.coordinations[request]

/** Returns the request of a reply as it was just before the node answered it. */
function answeredRequest(cause: Cause, reply: Reply): ActiveRequest | undefined {
  const move = cause.facts.findLast(
    fact => fact.n < reply.n && fact.kind === 'acted' && fact.node === reply.node && fact.request === reply.request,
  )
  const self = move && selfAt(cause, move, reply.node)
  return self && findActiveRequest(self, reply.local)
}

function hadQuorums(cause: Cause, fact: Reply): boolean {
  const active = answeredRequest(cause, fact)
  return (
    active !== undefined &&
    responseCount(active.coordination) >= active.request.operation.readQuorum &&
    preconditions[fact.reply.kind === 'value' ? 'reply-value' : 'reply-ok'](active)
  )
}

const staleReadOf = ({ witness }: Cause): Reply | undefined => findStaleRead(witness.filter(isReply))

/** Returns the replies that contradict the culprit's, or that show the symptom. */
function conflictingReplies(cause: Cause, own: Reply | undefined): Reply[] {
  const stale = staleReadOf(cause)
  const others = cause.witness.filter(isReply).filter(({ n }) => n !== own?.n)
  if (stale === undefined) return others
  return stale.n === own?.n ? others.filter(other => outranks(other, stale)) : [stale]
}

const respondersOf = (coordination: Coordination | undefined): string[] => Object.keys(coordination?.responses ?? {})

/** Labels a version alike in all pictures. Writes with the same counter are lettered in their order: 8a, 8b. */
export function versionLabel(
  { facts, violation }: Pick<Incident<QuorumStoreTypes>, 'facts' | 'violation'>,
  key: Key,
  version: Version,
): string {
  const written = facts
    .slice(0, violation?.n)
    .flatMap(fact => (fact.kind === 'sent' && fact.body.kind === 'store' && fact.body.key === key ? [fact.body] : []))
    .map(({ versionedValue }) => versionedValue.version)
  return `${version[0]}${tieLetter(version, written)}`
}

/**
 * Returns each replica's value of the key, with the newest that a client saw as solid. A replica whose value has
 * changed since it responded to a read shows its response instead.
 */
function rowsAt(
  cause: Cause,
  { nodes }: GlobalState<QuorumStoreTypes>,
  key: Key,
  t: PlayText,
  responses: Coordination['responses'] = {},
): CauseRow[] {
  const replies = cause.witness.filter(isReply)
  return nodes.map(({ self }) => {
    const current = localValue(self, key)
    const { value, version } = responses[self.id] ?? current
    const label = versionLabel(cause, key, version)
    const describeVersion = /[b-z]$/.test(label) ? t.cause.winsTie : t.cause.version
    const values = { label, counter: version[0] }
    const note = value === current.value ? describeVersion(values) : t.cause.whenAsked(values)
    const fill = replies.some(({ reply }) => isNewerVersion(reply.version, version)) ? 'outlined' : 'solid'
    return { node: self.id, cells: [{ label: `${key} = ${value}`, note, fill }] }
  })
}

/** Pictures a reply: a read is joined to the replicas that responded, and a write to those that acknowledged it. */
function pictureReply(cause: Cause, fact: Reply, t: PlayText) {
  const { node, client, reply } = fact
  const coordination = answeredRequest(cause, fact)?.coordination
  const heading = t.cause.client({ number: client + 1 })
  if (reply.kind !== 'value')
    return { outcome: { node, sources: coordination?.acks ?? [], heading, value: t.cause.stored, isWrong: false } }
  const isWrong = fact.n === staleReadOf(cause)?.n
  return {
    outcome: { node, sources: respondersOf(coordination), heading, value: `${reply.key} = ${reply.value}`, isWrong },
    rows: rowsAt(cause, cause.stateAt(fact), reply.key, t, coordination?.responses),
  }
}

/** Returns what a move produced, unless it was a reply to a client. */
function describeMove(action: Action, coordination: Coordination | undefined, t: PlayText['cause']) {
  if (action.kind === 'set-quorum-sizes')
    return { heading: t.quorums, value: `R ${action.readQuorum}, W ${action.writeQuorum}` }
  if (action.kind === 'store-with-timestamp') return { heading: t.versionFrom, value: t.clock }
  if (coordination === undefined || ('durable' in action && !action.durable))
    return { heading: t.keepsValueIn, value: t.memory }
  return action.kind === 'store'
    ? { heading: t.newVersion, value: t.version({ label: nextVersionCounter(coordination) }) }
    : { heading: t.result, value: resultOf(coordination).value }
}

function replyScene(cause: Cause, other: Reply, t: PlayText): Scene {
  const { node, reply } = other
  const picture = pictureReply(cause, other, t)
  const { outcome } = picture
  // A node that relied on a minority may have chosen quorums that are too small as well.
  const isMajority = outcome.sources.length > cause.stateAt(other).nodes.length / 2
  const isCorrect = node !== cause.node && isMajority && hadQuorums(cause, other)
  return {
    fact: other,
    title: reply.kind === 'value' ? t.cause.answersRead({ node }) : t.cause.answersWrite({ node }),
    ...picture,
    ...(isCorrect && { evidence: { nodes: outcome.sources, text: t.cause.hadQuorum({ node }), isCorrect } }),
  }
}

/** Returns the scene of the client's operation that conflicts with the decision. */
function effectOf(cause: Cause, other: Reply | undefined, t: PlayText): Scene {
  if (cause.violation.invariant === 'no-lost-write') return { fact: cause.violation, title: t.cause.recovered }
  if (other === undefined) return { fact: cause.violation, title: t.cause.afterwards }
  return replyScene(cause, other, t)
}

function symptomOf(cause: Cause): keyof PlayText['cause']['symptoms'] {
  const { violation } = cause
  if (violation.invariant === 'no-lost-write') return 'lostWrite'
  if (violation.invariant === 'quorum-before-ack') return 'unsafeWrite'
  return staleReadOf(cause) === undefined ? 'reorderedWrite' : 'staleRead'
}

/** Returns whether the operation that a coordinator got wrong is one of those that contradict each other. */
function explainsWitness({ code }: Mistake, { request }: FactOf<'acted'>, replies: readonly Reply[]): boolean {
  if (code === 'noOverlap' || code === 'notPersisted' || code === 'clockVersion') return true
  const own = replies.find(reply => reply.request === request)
  if (own === undefined) return false
  return code !== 'earlyVersion' || replies.some(other => outranks(other, own))
}

/** Returns the replicas that the broken rule counts. */
function sourcesOf({ code }: Mistake, node: string, coordination: Coordination | undefined): string[] {
  if (coordination === undefined || code === 'notPersisted' || code === 'clockVersion') return [node]
  return coordination.phase === 'store' || code === 'noWriteBack'
    ? knownHolders(coordination)
    : respondersOf(coordination)
}

export function explainCause(cause: Cause, t: PlayText): CausePictures<QuorumStoreTypes> | null {
  const { node, decision, mistake, witness, facts } = cause
  const replies = witness.filter(isReply)
  const key = replies.at(-1)?.reply.key
  const self = selfAt(cause, decision, node)
  if (decision.kind !== 'acted' || key === undefined || self === undefined) return null
  const { action } = decision
  const coordination = 'request' in action ? coordinationAt(cause, decision, action.request) : undefined
  if (!explainsWitness(mistake, decision, replies)) return null

  const sources = sourcesOf(mistake, node, coordination)
  const ownReply = action.kind.startsWith('reply-')
    ? facts.filter(isReply).find(({ request }) => request === decision.request)
    : undefined
  const conflicting = conflictingReplies(cause, ownReply)
  const other = conflicting.findLast(reply => reply.node === node || hadQuorums(cause, reply))
  // The question would have two right answers.
  if (conflicting.length > 0 && other === undefined) return null
  // Quorum sizes are chosen long before they matter, so the operation that was missed explains more than a fault does.
  const missed = mistake.code === 'noOverlap' && other ? replies.findLast(reply => outranks(reply, other)) : undefined
  const picture =
    ownReply === undefined ? { outcome: describeMove(action, coordination, t.cause) } : pictureReply(cause, ownReply, t)
  return {
    ...t.cause.symptoms[symptomOf(cause)],
    otherNode: otherNodeOf(self, other?.node, ...self.peers.filter(peer => peer !== missed?.node)),
    rowsOf: state => rowsAt(cause, state, key, t),
    blockedNote: linesOf(t.cause.blocked),
    decision: {
      fact: decision,
      title: action.kind === 'reply-value' ? t.cause.answersRead({ node }) : undefined,
      ...picture,
      outcome: { ...picture.outcome, node, sources },
      evidence: { nodes: sources },
    },
    ...(missed && { fault: replyScene(cause, missed, t) }),
    effect: effectOf(cause, other, t),
  }
}
