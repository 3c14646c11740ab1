import { assert } from '../model/assert.ts'
import type { MessageIdPrefix, MessageIdPrefixCache, Run } from '../model/run.ts'
import { hashOneOffText, hashParts, hashText, mix } from '../engine/hash.ts'
import type { MessageModel } from '../model/mission-model.ts'
import type { FactNo, MessageId, MissionTypes, NodeId } from '../model/types.ts'
import { drawSendOutcome, faultFreeLatencyMs, linkAt } from './links.ts'
import type { CopyOutcome } from './links.ts'
import { sendRateLimited } from './rate-limit.ts'
import { dropPacket } from './held-messages.ts'
import { emitAtNode, nodeAt, predecessorsOf, schedule } from '../engine/context.ts'
import type { NodeWorld, Packet, AttemptCounters } from '../model/world.ts'
import { ATTEMPT_COUNTERS_MAX } from '../model/limits.ts'

/** Returns the cached id prefix for messages of this kind from seat `from` to seat `to`. */
export function getIdPrefix(
  cache: MessageIdPrefixCache,
  ids: readonly NodeId[],
  from: number,
  to: number,
  kind: string,
): MessageIdPrefix {
  const linkCache = cache[from * ids.length + to]
  assert(linkCache !== undefined, 'sender and receiver must be seats')
  const cached = linkCache.get(kind)
  if (cached !== undefined) return cached
  const text = `${ids[from]}>${ids[to]} ${kind} `
  const prefix = { text, hash: hashText(text) }
  linkCache.set(kind, prefix)
  return prefix
}

/** Returns the hash under which attempts to send this message are counted. */
export function attemptKey(prefix: MessageIdPrefix, subject: string): number {
  return mix(prefix.hash, hashOneOffText(subject))
}

const FIRST_ATTEMPT_SUFFIX = ' #1'

/** Builds a message id, and primes the cache so that an immediate `hashOneOffText` of the id is free. */
export function buildMessageId(prefix: MessageIdPrefix, subject: string, attempt: number): MessageId {
  const suffix = attempt === 1 ? FIRST_ATTEMPT_SUFFIX : ` #${attempt}`
  const messageId = prefix.text + subject + suffix
  hashParts(messageId, prefix.text, subject, suffix)
  return messageId
}

interface SendContext {
  run: Run
  node: NodeWorld
  seat: number
  to: number
  target: NodeId
  message: string
  body: MissionTypes['message']
}

const BUCKETS = 64
const BUCKET_LENGTH_MAX = (2 * ATTEMPT_COUNTERS_MAX) / BUCKETS

export function createAttemptCounters(): AttemptCounters {
  const attempts: AttemptCounters = []
  for (let bucket = 0; bucket < BUCKETS; bucket++) attempts.push([])
  return attempts
}

/**
 * Counts one more attempt to send the message with this 32-bit `hash`, and returns the new count. A full bucket evicts
 * its older half.
 */
export function countAttempt(attempts: AttemptCounters, hash: number): number {
  const bucket = attempts[hash & (BUCKETS - 1)] as number[]
  // Search backwards, because a retransmission usually repeats a recent message.
  for (let index = bucket.length - 2; index >= 0; index -= 2) {
    if (bucket[index] !== hash) continue
    const count = (bucket[index + 1] as number) + 1
    bucket[index + 1] = count
    return count
  }
  if (bucket.length >= BUCKET_LENGTH_MAX) bucket.splice(0, BUCKET_LENGTH_MAX >> 1)
  bucket.push(hash, 1)
  return 1
}

/** Sends a message: assigns its id, applies the link's faults, and schedules the delivery of each copy. */
export function transmit(run: Run, seat: number, to: number, body: MissionTypes['message']): void {
  const node = nodeAt(run, seat)
  const target = run.ids[to] as NodeId
  const spec = (run.mission.protocol.messages as { [kind: string]: MessageModel<MissionTypes['message']> })[body.kind]
  if (spec === undefined) throw new Error(`mission ${run.mission.id} has no message ${body.kind}`)
  const subject = spec.subject(body)
  const prefix = getIdPrefix(run.idPrefixes, run.ids, seat, to, spec.idLabel ?? body.kind)
  const message = buildMessageId(prefix, subject, countAttempt(node.attempts, attemptKey(prefix, subject)))
  const context: SendContext = { run, node, seat, to, target, message, body }
  const link = linkAt(run.links, run.ids.length, seat, to)
  if (link === null) {
    const ms = faultFreeLatencyMs(run.world, message)
    const sentFact = emitSent(context, [ms], [])
    schedule(run, run.world.nowMs + ms, {
      kind: 'deliver',
      packet: { message, from: seat, to, body, sentFact, copy: 0 },
    })
    return
  }
  const outcome = drawSendOutcome(run.world, link, message)
  if ('lost' in outcome) {
    const sentFact = emitSent(context, [], [])
    dropPacket(run, { message, from: seat, to, body, sentFact, copy: 0 }, outcome.lost, [outcome.because])
    return
  }
  const sent = emitSent(
    context,
    outcome.copies.map(copyOutcome => copyOutcome.ms),
    outcome.because,
  )
  outcome.copies.forEach((copyOutcome, copy) => {
    const packet = createPacket(context, sent, copy, copyOutcome)
    if (link.rate === null) schedule(run, run.world.nowMs + copyOutcome.ms, { kind: 'deliver', packet })
    else sendRateLimited(run, packet, link.rate, copyOutcome.ms)
  })
}

function emitSent({ run, node, target, message, body }: SendContext, latenciesMs: number[], because: FactNo[]): FactNo {
  return emitAtNode(run, node, {
    n: 0,
    atMs: 0,
    kind: 'sent',
    node: node.self.id,
    message,
    to: target,
    body,
    arrivals: latenciesMs,
    before: predecessorsOf(node),
    because,
  })
}

/** Builds one in-flight copy of a message, with the corruption and reordering that were drawn for it. */
function createPacket(
  { seat, to, message, body }: SendContext,
  sentFact: FactNo,
  copy: number,
  { corrupted, reorder }: CopyOutcome,
): Packet {
  const packet: Packet = { message, from: seat, to, body, sentFact, copy }
  if (corrupted !== null) packet.corrupted = corrupted
  if (reorder !== null) packet.reorder = reorder
  return packet
}
