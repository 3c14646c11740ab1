// Narrows a violation to the move, the fault and the one or two leases behind it. Fencing keeps the mistakes apart: an
// early grant or a late write loses no update unless the file server accepts a stale token too.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import type { FactNo } from '../../sim/model/types.ts'
import { partitionPoint } from '../../util/collections.ts'
import { harmOf } from '../../sim/model/incident.ts'
import type { IncidentContext } from '../../sim/model/incident.ts'
import { factsOfKind, factsOfMessage, factsOfRequest, indexFacts } from '../kit/fact-index.ts'
import { arrivalOfRequest, isAction, replyTo, sendingOf, sentIn } from '../kit/incident-messages.ts'
import type { FactSpan } from '../kit/incident-messages.ts'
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

const sentOfKind = indexFacts<LeaseFact>(fact => (fact.kind === 'sent' ? fact.body.kind : null))
const sentWithToken = indexFacts<LeaseFact>(fact =>
  fact.kind === 'sent' ? `${fact.body.kind} ${tokenOf(fact)}` : null,
)
const sentBy = indexFacts(({ kind, node }) => (kind === 'sent' ? node : null))

/** Returns the sending of each message of one kind within a span, with one token if that is given. */
export const messagesOf = <Kind extends Message['kind']>(
  facts: readonly LeaseFact[],
  kind: Kind,
  token?: number | null,
  { start = 0, end }: FactSpan = {},
) =>
  (token === undefined ? sentOfKind(facts, kind, end) : sentWithToken(facts, `${kind} ${token}`, end)).filter(
    (fact): fact is Sent<Kind> => fact.n >= start,
  )

/** Returns the token of a message, or 0 if it has none. */
export const tokenOf = (sent: FactOf<'sent', LeaseFactTypes> | undefined): number =>
  sent !== undefined && 'token' in sent.body ? sent.body.token : 0

const isGrant = (fact: LeaseFact): boolean =>
  fact.kind === 'acted' && (fact.action.kind === 'grant' || fact.action.kind === 'grant-next')

/** Returns the reply to a lease's read that the worker handled first. A repeated read can return another count. */
function usedReadOf(facts: readonly LeaseFact[], token: number | null): Sent<'read-reply'> | undefined {
  const handled = messagesOf(facts, 'read-reply', token).flatMap(read => {
    const move = factsOfMessage(facts, read.message).find(({ kind }) => kind === 'acted')
    return move === undefined ? [] : { read, move }
  })
  return handled.toSorted((a, b) => a.move.n - b.move.n)[0]?.read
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
  const witness = because.flatMap(n => facts[n] ?? [])
  switch (invariant) {
    case 'no-lost-update':
      return couldLoseUpdate(move, mistake, incrementsIn(witness), facts)
    case 'one-holder': {
      const [overlapped] = messagesOf(witness, 'granted')
      return isGrant(move) && move.n > (overlapped?.n ?? 0)
    }
    case 'lease-kept':
      return because.includes(move.n)
    default:
      if (action.kind !== 'accept-write') return action.kind === 'set-fence-tolerance'
      return [values['token'], values['outerGrant'], values['innerGrant']].includes(action.token)
  }
}

/** Returns whether a mistake caused a complaint that no violation has explained. */
export function causedComplaint(incident: LeaseIncident, complained: FactOf<'complained'>): boolean {
  const { facts, decision, request, mistake } = incident
  const { code, values } = complained.complaint
  if (code === 'twoHolders') {
    const latest = facts.slice(decision.n, complained.n).findLast(isGrant)
    return latest === decision && mistake?.values['holder'] === values['older']
  }
  if (code === 'countFell' && mistake?.code === 'staleWrite') {
    const wasErased = Number(values['confirmed']) <= Number(mistake.values['countBefore'])
    return complained.invariant !== null && wasErased && values['count'] === mistake.values['count']
  }
  const isAnswer = mistake?.code === 'cacheWithoutLease' || mistake?.code === 'replyWithoutLock'
  return request === complained.request && (isAnswer || code !== 'countFell')
}

/** Returns the move that an incident is about: its decision or, after a setting or a miscounted lease, its symptom. */
function moveOf({ facts, decision, violation, witness }: LeaseIncident): LeaseFact {
  if (violation?.invariant === 'lease-kept') return witness.at(-1) ?? decision
  if (violation?.invariant !== 'fencing-monotonic' || sendingOf(facts, decision) !== undefined) return decision
  const isStale = (fact: LeaseFact): boolean => isAction(fact, 'accept-write') && fact.action.token < fact.action.fence
  return facts.slice(0, violation.n).findLast(isStale) ?? decision
}

/**
 * Returns the answer from a cache that an incident is about, if any. `missed` is the latest higher count that had been
 * confirmed before the read began, if possible to the same client.
 */
export function cachedReadOf(incident: LeaseIncident) {
  const { facts } = incident
  const move = moveOf(incident)
  const replied = isAction(move, 'answer-from-cache') ? replyTo(facts, move) : undefined
  if (replied?.reply.kind !== 'count') return undefined
  const { count } = replied.reply
  const higher = incrementsIn(factsOfKind(facts, 'replied', arrivalOfRequest(facts, move)?.n)).filter(
    ({ reply }) => reply.count > count,
  )
  return { replied, count, missed: higher.findLast(({ client }) => client === replied.client) ?? higher.at(-1) }
}

/** What an incident is about. A token of 0 stands for none. */
interface Topic {
  /**
   * A read or write at the file server (`fence`), a write that it had answered before (`duplicate`), the lock's
   * handover (`grant`), one worker's `lease`, or a `reply` from a worker's memory.
   */
  kind: 'fence' | 'duplicate' | 'grant' | 'lease' | 'reply'
  token: number
  /** The token that superseded `token`. */
  newerToken: number
  /** The read or write at the file server. */
  access?: FactOf<'sent', LeaseFactTypes>
}

/** Returns the leases that an incident is about. */
export function topicOf(incident: LeaseIncident): Topic {
  const { facts, request, mistake, violation, witness } = incident
  const [first, second] = messagesOf(witness, 'granted')
  if (second !== undefined) return { kind: 'grant', token: tokenOf(first), newerToken: tokenOf(second) }
  const move = moveOf(incident)
  const isRead = factsOfRequest(facts, request).some(
    fact => fact.kind === 'requested' && fact.operation.kind === 'get-count',
  )
  if (isRead || mistake?.code === 'replyWithoutLock' || violation?.invariant === 'no-lost-update')
    return { kind: 'reply', token: 0, newerToken: 0 }
  const own = sentIn(sentBy(facts, move.node, move.n))
  const highest = own.reduce((max, sent) => Math.max(max, tokenOf(sent)), 0)
  const access = sendingOf(facts, move)
  if (isGrant(move) || own.some(({ body }) => body.kind === 'granted'))
    return { kind: 'grant', token: highest, newerToken: isGrant(move) ? highest + 1 : 0 }
  const token = tokenOf(access) || highest
  if (access?.body.kind !== 'read' && access?.body.kind !== 'write') return { kind: 'lease', token, newerToken: 0 }
  const isDuplicate = access.body.kind === 'write' && repliesToWrite(own, access).length > 0
  return { kind: isDuplicate ? 'duplicate' : 'fence', token, newerToken: highest > token ? highest : 0, access }
}

/** Returns the acknowledgements of a write and of its retries or, if there is none, their rejections. */
export function repliesToWrite(facts: readonly LeaseFact[], write: FactOf<'sent', LeaseFactTypes>) {
  const count = write.body.kind === 'write' ? write.body.count : null
  const stored = messagesOf(facts, 'write-ack', tokenOf(write)).filter(({ body }) => body.count === count)
  return stored.length > 0 ? stored : messagesOf(facts, 'stale-token', tokenOf(write)).filter(({ n }) => n > write.n)
}

/** Returns the arrival of a write's duplicate. It matters only if the file server had already answered the write. */
export function findDuplicate(incident: LeaseIncident): LeaseFact | undefined {
  const { kind, access } = topicOf(incident)
  const past = kind === 'duplicate' ? incident.facts.slice(0, incident.decision.n) : []
  return past.findLast(fact => fact.kind === 'delivered' && fact.message === access?.message)
}

/** Returns the pause of a worker without which its write would have left in time, if there is one. */
export function findPause(incident: LeaseIncident): LeaseFact | undefined {
  const { facts, decision, mistake } = incident
  const { kind, token, newerToken, access } = topicOf(incident)
  const [grant] = messagesOf(facts, 'granted', token)
  if (grant === undefined || kind === 'duplicate') return undefined
  const write = access ?? decision
  const [overtaking] = messagesOf(facts, 'read', undefined, { end: decision.n }).filter(
    ({ body }) => body.token > token,
  )
  const lateByMs = newerToken > 0 && overtaking ? write.atMs - overtaking.atMs : Number(mistake?.values['lateByMs'])
  // A write that left before the newer holder's read was overtaken in the network, whatever pause came earlier.
  if (lateByMs < 0) return undefined
  const own = facts.slice(grant.n, write.n).filter(({ node }) => node === grant.to)
  const resumed = own.findLast(fact => fact.kind === 'resumed' && fact.pausedMs > lateByMs)
  return resumed && own.findLast(fact => fact.kind === 'paused' && fact.n < resumed.n)
}

/** Returns the change of the clock that left its bound. The witness may also cite a harmless change of the other. */
export function findFaultyClock({ violation, witness }: LeaseIncident): LeaseFact | undefined {
  const { isLockFast, lock, first } = violation?.values ?? {}
  return witness.findLast(({ kind, node }) => kind === 'clock-changed' && node === (isLockFast ? lock : first))
}

/** Returns the grant of a token, preceded by the attempt at the request from which its lease counts. */
export function acquisitionOf(facts: readonly LeaseFact[], token: number, end = Infinity): LeaseFact[] {
  const [grant] = messagesOf(facts, 'granted', token, { end })
  if (grant === undefined) return []
  const requests = messagesOf(facts, 'acquire', undefined, { end }).filter(
    ({ node, body }) => node === grant.to && body.sentAtMs === grant.body.sentAtMs,
  )
  return [...requests, grant]
}

/** Returns the first message of each of some kinds that carries a token within a span. */
export const firstMessagesOf = (
  facts: readonly LeaseFact[],
  token: number,
  kinds: readonly Message['kind'][],
  span?: FactSpan,
): LeaseFact[] => kinds.flatMap(kind => messagesOf(facts, kind, token, span).slice(0, 1))

/** Returns the acquisition of two leases and, between them, the release of the first, if it was released. */
export function handoverOf(facts: readonly LeaseFact[], token: number, newerToken: number, end: FactNo): LeaseFact[] {
  const next = acquisitionOf(facts, newerToken, end)
  const release = firstMessagesOf(facts, token, ['release'], { end: next.at(-1)?.n ?? end })
  return [...acquisitionOf(facts, token, end), ...release, ...next]
}

/** The messages of a move have left after this long, even if they waited for an fsync or for `sendMs`. */
const SENT_WITHIN_MS = 1_500

/** Returns the number of the first fact after the immediate effects of an incident's harm, or of its decision. */
export function endOf(incident: LeaseIncident): FactNo {
  const endMs = (incident.violation ?? harmOf(incident) ?? incident.decision).atMs + SENT_WITHIN_MS
  return partitionPoint(incident.facts, ({ atMs }) => atMs <= endMs)
}

/** Returns the messages that carried the topic's tokens, and the replies whose counts conflict. */
export function involvedFacts(incident: LeaseIncident): LeaseFact[] {
  const { facts, decision, witness } = incident
  const end = endOf(incident)
  const { kind, token, newerToken, access } = topicOf(incident)
  const { replied = [], missed = [] } = cachedReadOf(incident) ?? {}
  const replies = [decision, incrementsIn(witness), missed, replied].flat()
  const move = moveOf(incident)
  const [past, sequel] = [{ end: Math.min(move.n, end) }, { start: move.n, end }]
  const handover = kind === 'duplicate' ? [] : handoverOf(facts, token, newerToken, end)
  if (access === undefined)
    return [...replies, ...handover, ...(kind === 'lease' ? firstMessagesOf(facts, token, ['write'], sequel) : [])]
  const stored = messagesOf(facts, 'write-ack', undefined, past).findLast(({ body }) => body.token > token)
  const overwritten = messagesOf(facts, 'write', tokenOf(stored), past).filter(
    ({ body }) => body.count === stored?.body.count,
  )
  return [
    access,
    ...firstMessagesOf(facts, token, ['stale-token', 'write-ack', 'read-reply'], sequel),
    ...handover,
    ...overwritten.slice(0, 1),
    ...(tokenOf(stored) === newerToken ? [] : firstMessagesOf(facts, newerToken, ['read'], past)),
  ]
}
