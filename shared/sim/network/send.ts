import { assert } from '../model/assert.ts'
import { countAttempt } from './attempts.ts'
import { attemptKey, buildMessageId, getIdPrefix } from './message-id.ts'
import { cloneJson } from '../model/json.ts'
import { drawSendOutcome, linkAt, faultFreeLatencyMs } from './links.ts'
import type { CopyOutcome } from './links.ts'
import { sendRateLimited } from './rate-limit.ts'
import { dropPacket } from './held-messages.ts'
import { emitAt, nodeAt, schedule, predecessorsOf } from '../engine/context.ts'
import type { Run } from '../model/run.ts'
import type { FactNo, NodeId, MissionTypes } from '../model/types.ts'
import type { Packet, NodeWorld } from '../model/world.ts'

interface SendContext {
  run: Run
  node: NodeWorld
  seat: number
  to: number
  target: NodeId
  message: string
  body: MissionTypes['message']
}

/** Sends a message: assigns its id, applies the link's faults, and schedules the delivery of each copy. */
export function transmit(run: Run, seat: number, to: number, body: MissionTypes['message']): void {
  const node = nodeAt(run, seat)
  const target = run.ids[to] as NodeId
  const spec = (run.mission.messages as { [kind: string]: { subject(message: MissionTypes['message']): string } })[
    body.kind
  ]
  if (spec === undefined) throw new Error(`mission ${run.mission.id} has no message ${body.kind}`)
  const subject = spec.subject(body)
  const prefix = getIdPrefix(run.idPrefixes, run.ids, seat, to, body.kind)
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
  return emitAt(run, node, {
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
  { run, seat, to, message, body }: SendContext,
  sentFact: FactNo,
  copy: number,
  { key, corrupted, reorder }: CopyOutcome,
): Packet {
  const packet: Packet = { message, from: seat, to, body, sentFact, copy }
  if (corrupted !== null) {
    packet.corrupted = corrupted
    if (!corrupted.detected) packet.body = corruptBody(run, seat, message, body, key)
  }
  if (reorder !== null) packet.reorder = reorder
  return packet
}

function corruptBody(
  run: Run,
  seat: number,
  message: string,
  body: MissionTypes['message'],
  copyKey: number,
): MissionTypes['message'] {
  const { garble } = run.mission
  const rng = run.nodeRngs[seat]
  assert(garble !== undefined && rng !== undefined, `mission ${run.mission.id} allows no lies`)
  return garble.call(run.mission, cloneJson(body) as never, {
    between: (purpose, key, min, max) => rng.between(`garble ${purpose}`, `${message} ${copyKey} ${key}`, min, max),
  })
}
