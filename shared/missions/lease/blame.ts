// Narrows a violation to the move, the fault and the one or two leases behind it. Fencing keeps the mistakes apart: an
// early grant or a late write loses no update unless the file server accepts a stale token too.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import type { IncidentContext } from '../../sim/model/incident.ts'
import { sendingOf, sentBefore } from '../kit/incident-messages.ts'
import type { LeaseFactTypes, Message } from './state.ts'

export type LeaseFact = Fact<LeaseFactTypes>
export type LeaseIncident = IncidentContext<LeaseFactTypes>
type Move = FactOf<'acted', LeaseFactTypes>
type Sent<Kind extends Message['kind'] = Message['kind']> = FactOf<'sent', LeaseFactTypes> & {
  body: Extract<Message, { kind: Kind }>
}

/** Returns the replies to increments among some facts. */
export const incrementsIn = (facts: readonly (LeaseFact | undefined)[]) =>
  facts.flatMap(fact =>
    fact?.kind === 'replied' && fact.reply.kind === 'incremented' ? { ...fact, reply: fact.reply } : [],
  )

/** Returns the sending of each message of one kind, with one token if that is given. */
export const messagesOf = <Kind extends Message['kind']>(facts: readonly LeaseFact[], kind: Kind, token?: unknown) =>
  facts.filter(
    (fact): fact is Sent<Kind> =>
      fact.kind === 'sent' && fact.body.kind === kind && (token === undefined || tokenOf(fact) === token),
  )

const tokenOf = (sent: FactOf<'sent', LeaseFactTypes> | undefined): number =>
  sent !== undefined && 'token' in sent.body ? sent.body.token : 0

/** Returns the reply to a lease's read that the worker handled first. A repeated read can return another count. */
function usedReadOf(facts: readonly LeaseFact[], token: number | null): Sent<'read-reply'> | undefined {
  const reads = messagesOf(facts, 'read-reply', token)
  return facts.flatMap(fact =>
    fact.kind === 'acted' ? reads.filter(({ message }) => message === fact.message) : [],
  )[0]
}

function couldLoseUpdate(
  { node, n }: Move,
  { code, values }: Mistake,
  replies: ReturnType<typeof incrementsIn>,
  facts: readonly LeaseFact[],
): boolean {
  const unwritten = replies.filter(({ reply }) => reply.token === null)
  if (unwritten.length > 0)
    return (
      code === 'replyWithoutLock' && unwritten.some(fact => fact.node === node && fact.reply.count === values['count'])
    )
  if (code !== 'staleWrite') return code === 'fenceTolerance'
  // The stale write either belongs to the older lease, or set the file back before the newer one read it.
  const tokens = replies.map(({ reply }) => reply.token ?? 0)
  if (values['token'] === Math.min(...tokens)) return true
  if ((usedReadOf(facts, Math.max(...tokens))?.n ?? Infinity) < n) return false
  return replies.some(
    ({ reply: { count } }) => Number(values['count']) < count && count <= Number(values['countBefore']),
  )
}

/** Returns whether a wrong move can lead to a violation. */
export function couldCause(
  move: Move,
  { invariant, values, because }: FactOf<'violated'>,
  facts: readonly LeaseFact[],
  mistake: Mistake,
): boolean {
  const { action } = move
  switch (invariant) {
    case 'no-lost-update':
      return couldLoseUpdate(move, mistake, incrementsIn(because.map(n => facts[n])), facts)
    case 'one-holder':
      return action.kind === 'grant' || action.kind === 'grant-next'
    case 'lease-kept':
      return because.includes(move.n)
    default:
      if (action.kind !== 'accept-write') return action.kind === 'set-fence-tolerance'
      return [values['token'], values['outerGrant'], values['innerGrant']].includes(action.token)
  }
}

/**
 * Returns whether a fault can expose a move. A reply without the lock needs none, and a duplicate matters only if the
 * file server had already handled the original, in which case no pause does. Nothing that begins after a write was
 * accepted made it stale.
 */
export function couldExpose(
  { type, n }: FactOf<'fault-started'>,
  _violation: unknown,
  move?: Move,
  facts: readonly LeaseFact[] = [],
): boolean {
  if (move?.action.kind !== 'accept-write') return type !== 'duplicate' && move?.action.kind !== 'reply-without-lock'
  const isRepeat = facts.slice(0, move.n).some(fact => fact.kind === 'acted' && fact.message === move.message)
  return n < move.n && type !== (isRepeat ? 'pause' : 'duplicate')
}

/**
 * Returns the answer from a cache that a violation is about, if any. `missed` is the latest higher count that had been
 * confirmed before the read began.
 */
export function cachedReadOf({ facts, violation }: Pick<LeaseIncident, 'facts' | 'violation'>) {
  if (violation?.values['isRead'] !== true) return undefined
  const replied = facts
    .slice(Math.max(...violation.because))
    .find(({ kind, node }) => kind === 'replied' && node === violation.values['node'])
  if (replied?.kind !== 'replied' || replied.reply.kind !== 'count') return undefined
  const { count } = replied.reply
  const request = facts.find(fact => fact.kind === 'requested' && fact.request === replied.request)
  const missed = incrementsIn(facts.slice(0, request?.n ?? 0)).findLast(({ reply }) => reply.count > count)
  return { request, replied, count, missed }
}

/** What an incident is about. A token of 0 stands for none. */
export interface Subject {
  /** A stale token at the file server, a grant after another, one worker's lease, or replies to clients. */
  kind: 'fence' | 'grant' | 'lease' | 'reply'
  token: number
  /** The token that superseded `token`. */
  newerToken: number
  /** For `fence`, the stale read or write. */
  access?: FactOf<'sent', LeaseFactTypes>
}

/** Returns the move that an incident is about: its decision or, after a setting or a bot's move, its own symptom. */
function moveOf({ facts, decision, violation, witness }: LeaseIncident): Move | undefined {
  if (decision.kind === 'acted' && decision.action.kind !== 'set-fence-tolerance') return decision
  if (violation === null || incrementsIn(witness).some(({ reply }) => reply.token === null)) return undefined
  return facts
    .slice(0, violation.n)
    .filter(fact => fact.kind === 'acted')
    .findLast(({ action }) => action.kind === 'accept-write' && action.token < action.fence)
}

/** Returns the leases that an incident is about. */
export function subjectOf(incident: LeaseIncident): Subject {
  const { facts, violation, witness } = incident
  if (violation?.invariant === 'lease-kept')
    return { kind: 'lease', token: Number(violation.values['token']), newerToken: 0 }
  const [first, second] = messagesOf(witness, 'granted')
  if (second !== undefined) return { kind: 'grant', token: tokenOf(first), newerToken: tokenOf(second) }
  const move = moveOf(incident)
  if (move === undefined || move.action.kind === 'reply-without-lock') return { kind: 'reply', token: 0, newerToken: 0 }
  const highest = sentBefore(facts, move).reduce(
    (max, sent) => (sent.node === move.node ? Math.max(max, tokenOf(sent)) : max),
    0,
  )
  if (move.action.kind === 'grant-next') return { kind: 'grant', token: highest, newerToken: highest + 1 }
  const access = sendingOf(facts, move)
  if (access === undefined) return { kind: 'lease', token: highest, newerToken: 0 }
  return {
    kind: 'fence',
    token: tokenOf(access),
    newerToken: 'fence' in move.action ? move.action.fence : highest,
    access,
  }
}

/** Returns the grant of a token, preceded by the attempt at the request from which its lease counts. */
export function acquisitionOf(facts: readonly LeaseFact[], token: number): LeaseFact[] {
  const [grant] = messagesOf(facts, 'granted', token)
  if (grant === undefined) return []
  const requests = messagesOf(facts, 'acquire').filter(
    ({ node, body }) => node === grant.to && body.sentAtMs === grant.body.sentAtMs,
  )
  return [...requests, grant]
}

/** Returns the first message of each of some kinds that carries a token. */
export const firstMessagesOf = (facts: readonly LeaseFact[], token: number, ...kinds: Message['kind'][]): LeaseFact[] =>
  kinds.flatMap(kind => messagesOf(facts, kind, token).slice(0, 1))

/** Returns each reply of a lost update that was written, with the read and the write of its batch. */
export const updatesOf = ({ facts, witness }: LeaseIncident) =>
  incrementsIn(witness).flatMap(replied => {
    const { token, count } = replied.reply
    const write = messagesOf(facts, 'write', token).find(({ body }) => body.count >= count)
    const read = usedReadOf(facts, token)
    return read === undefined || write === undefined ? [] : { replied, read, write }
  })

/** Returns the tokens of the leases that an incident's diagram shows. */
export function tokensOf(incident: LeaseIncident): number[] {
  const { token, newerToken } = subjectOf(incident)
  const written = updatesOf(incident).map(({ write }) => write.body.token)
  return [token, ...(written.length > 0 ? written : [newerToken])]
}

/** Returns the messages that carried the subject's tokens and counts, and the replies that returned the same count. */
export function involvedFacts(incident: LeaseIncident): LeaseFact[] {
  const { decision, violation, witness } = incident
  const facts = incident.facts.slice(0, violation?.n)
  const past = violation === null ? facts.slice(0, decision.n) : facts
  const { kind, token, newerToken, access } = subjectOf(incident)
  if (kind === 'grant')
    return [
      ...acquisitionOf(facts, token),
      ...firstMessagesOf(past, token, 'release'),
      ...acquisitionOf(facts, newerToken),
    ]
  if (kind === 'lease') {
    const { replied = [], missed = [] } = cachedReadOf(incident) ?? {}
    return [acquisitionOf(facts, token), firstMessagesOf(facts, token, 'release'), missed, replied].flat()
  }
  const replies = incrementsIn(witness)
  const updates = updatesOf(incident).flatMap(({ read, write }) => [read, write])
  if (access === undefined) return [decision, ...replies, ...updates]
  const grants = tokensOf(incident).flatMap(granted => firstMessagesOf(facts, granted, 'granted'))
  if (updates.length > 0) return [access, ...replies, ...updates, ...grants]
  return [
    access,
    ...firstMessagesOf(facts.slice(decision.n), token, violation === null ? 'stale-token' : 'write-ack'),
    ...grants,
    ...firstMessagesOf(past, newerToken, 'read', 'write'),
  ]
}
