// The receiving end of a link. A message that is due is dropped, held on the link, or passed to its node. Held messages
// are released when their fault ends, when the adversary lets them pass or, if they are being reordered, when enough
// later ones have passed.

import type { AdversaryVerdict } from '../model/adversary.ts'
import { ADVERSARY_HOLD_MS_MAX, BACKLOG_MAX, REORDER_WAIT_MS_MAX, LINK_BUFFER_MAX } from '../model/limits.ts'
import { fail } from '../model/assert.ts'
import { linkAt } from './links.ts'
import { nodeAt, schedule, emitGlobal } from '../engine/context.ts'
import type { Run } from '../model/run.ts'
import type { FactOf } from '../model/facts.ts'
import type { FactNo, NodeId, Rng } from '../model/types.ts'
import type { Packet, HeldMessage } from '../model/world.ts'

/** Returns the fields by which a fact identifies a packet. */
export function packetFields({ ids }: Run, { message, from, to, copy }: Packet) {
  return { message, from: ids[from] as NodeId, to: ids[to] as NodeId, copy }
}

/** Emits the fact that a message copy was lost. */
export function dropPacket(
  run: Run,
  packet: Packet,
  reason: FactOf<'lost'>['reason'],
  because: readonly FactNo[],
): void {
  emitGlobal(run, { kind: 'lost', ...packetFields(run, packet), reason }, because, [packet.sentFact])
}

/** Holds a message on its link and emits a `held` fact. */
export function holdMessage(run: Run, held: HeldMessage, because: FactNo): void {
  const { packet, why } = held
  run.world.heldMessages.push(held)
  emitGlobal(run, { kind: 'held', ...packetFields(run, packet), why }, [because], [packet.sentFact])
}

/** Releases a held message and schedules its arrival in `inMs`. */
export function releaseMessage(run: Run, held: HeldMessage, inMs: number): void {
  run.world.heldMessages = run.world.heldMessages.filter(other => other !== held)
  scheduleRelease(run, held, inMs)
}

function scheduleRelease(run: Run, { packet }: HeldMessage, inMs: number): void {
  emitGlobal(run, { kind: 'released', ...packetFields(run, packet), inMs }, [], [packet.sentFact])
  // Use the event queue even without a delay, so that messages released together arrive in the order of release.
  schedule(run, run.world.nowMs + inMs, { kind: 'deliver', packet })
}

const countHeldOnLink = (run: Run, { from, to }: Packet): number =>
  run.world.heldMessages.filter(({ packet }) => packet.from === from && packet.to === to).length

/** How often the adversary decides again on a message that it holds. */
const RECONSIDER_MS = 1_000

function consultAdversary(run: Run, { from, to, body, copy }: Packet, heldMs: number, rng: Rng): AdversaryVerdict {
  const { world, ids, mission } = run
  if (heldMs >= (mission.faults.adversaryHoldMsMax ?? ADVERSARY_HOLD_MS_MAX)) return 'deliver'
  const context = {
    from: ids[from] as NodeId,
    to: ids[to] as NodeId,
    body,
    copy,
    heldMs,
    nowMs: world.nowMs,
    stage: world.settings.stage,
    cluster: world,
    rng,
  }
  return mission.faults.adversary?.(context) ?? 'deliver'
}

const scheduleReconsideration = (run: Run, { sentFact, copy }: Packet): void =>
  schedule(run, run.world.nowMs + RECONSIDER_MS, { kind: 'reconsider', sentFact, copy })

/** Lets the adversary decide on a message that is due. Returns true if it held or dropped the message. */
function tryAdversary(run: Run, packet: Packet, { rng, fact }: { rng: Rng; fact: FactNo }): boolean {
  packet.hasMetAdversary = true
  const verdict = consultAdversary(run, packet, 0, rng)
  if (verdict === 'deliver') return false
  if (verdict === 'drop') dropPacket(run, packet, 'adversary', [fact])
  else if (countHeldOnLink(run, packet) >= LINK_BUFFER_MAX) dropPacket(run, packet, 'overflow', [fact])
  else {
    holdMessage(run, { why: 'adversary', packet, sinceMs: run.world.nowMs }, fact)
    scheduleReconsideration(run, packet)
  }
  return true
}

/** Lets the adversary decide again on a message. Does nothing if it no longer holds the message. */
export function reconsiderHeld(run: Run, sentFact: FactNo, copy: number): void {
  const { world } = run
  const held = world.heldMessages.find(({ packet }) => packet.sentFact === sentFact && packet.copy === copy)
  if (held?.why !== 'adversary') return
  const { packet, sinceMs } = held
  const { rng, fact } =
    linkAt(run.links, run.ids.length, packet.from, packet.to)?.adversary ?? fail('an adversary outlasted its fault')
  const verdict = consultAdversary(run, packet, world.nowMs - sinceMs, rng)
  if (verdict === 'hold') return scheduleReconsideration(run, packet)
  if (verdict === 'deliver') return releaseMessage(run, held, 0)
  world.heldMessages = world.heldMessages.filter(other => other !== held)
  dropPacket(run, packet, 'adversary', [fact])
}

/** Applies a hold, the adversary or else reordering to a message that is due. Returns true if it was held or lost. */
function tryHold(run: Run, packet: Packet): boolean {
  const link = linkAt(run.links, run.ids.length, packet.from, packet.to)
  if (link !== null && link.hold !== null) {
    if (countHeldOnLink(run, packet) >= LINK_BUFFER_MAX) dropPacket(run, packet, 'overflow', [link.hold])
    else holdMessage(run, { why: 'hold', packet }, link.hold)
    return true
  }
  if (link?.adversary && !packet.hasMetAdversary && tryAdversary(run, packet, link.adversary)) return true
  const { reorder } = packet
  if (reorder === undefined) return false
  delete packet.reorder
  // Skip the reordering if its fault has ended or the link's buffer is full.
  if (
    !run.world.faults.some(fault => fault.id === reorder.fault && fault.fact === reorder.because) ||
    countHeldOnLink(run, packet) >= LINK_BUFFER_MAX
  )
    return false
  holdMessage(
    run,
    { why: 'overtaken', packet, fault: reorder.fault, gap: reorder.gap, overtakenBy: [] },
    reorder.because,
  )
  schedule(run, run.world.nowMs + REORDER_WAIT_MS_MAX, { kind: 'overdue', message: packet.message, copy: packet.copy })
  return true
}

/**
 * Counts `passing` for each earlier message on its link that waits to be overtaken. Duplicates count once. A message
 * that has been overtaken `gap` times is released at once.
 */
function countOvertaking(run: Run, passing: Packet): void {
  for (const held of run.world.heldMessages) {
    if (
      held.why !== 'overtaken' ||
      held.packet.from !== passing.from ||
      held.packet.to !== passing.to ||
      held.packet.sentFact >= passing.sentFact
    )
      continue
    if (held.overtakenBy.includes(passing.sentFact)) continue
    held.overtakenBy.push(passing.sentFact)
    if (held.overtakenBy.length === held.gap) releaseMessage(run, held, 0)
  }
}

/** Releases a message that has waited too long to be overtaken. */
export function releaseOverdue(run: Run, message: string, copy: number): void {
  const overdue = run.world.heldMessages.find(
    held => held.why === 'overtaken' && held.packet.message === message && held.packet.copy === copy,
  )
  if (overdue !== undefined) releaseMessage(run, overdue, 0)
}

/** Applies the arrival-time faults to a message. Returns `handle` if it reaches the node, or `gone` if lost or held. */
export function applyArrivalFaults(run: Run, packet: Packet): 'handle' | 'gone' {
  const partition = linkAt(run.links, run.ids.length, packet.from, packet.to)?.partition ?? null
  if (partition !== null) {
    dropPacket(run, packet, 'cut', [partition])
    return 'gone'
  }
  if ((run.links !== null || packet.reorder !== undefined) && tryHold(run, packet)) return 'gone'
  if (run.world.heldMessages.length > 0) countOvertaking(run, packet)
  if (packet.corrupted !== undefined) {
    dropPacket(run, packet, 'corrupted', [packet.corrupted.because])
    return 'gone'
  }
  const node = nodeAt(run, packet.to)
  if (!node.isUp) {
    dropPacket(run, packet, 'crashed', node.crashedBy === null ? [] : [node.crashedBy])
    return 'gone'
  }
  if (node.pausedAtMs === null && node.processingMs === 0) return 'handle'
  if (node.backlog.length >= BACKLOG_MAX) {
    dropPacket(run, packet, 'overflow', [])
    return 'gone'
  }
  return 'handle'
}

/** Returns whether the fault that held a message no longer applies. */
function isReleasable(run: Run, held: HeldMessage): boolean {
  const link = linkAt(run.links, run.ids.length, held.packet.from, held.packet.to)
  switch (held.why) {
    case 'hold':
      return link === null || link.hold === null
    case 'adversary':
      return link === null || link.adversary === null
    case 'rate':
      return link === null || link.rate === null
    case 'overtaken':
      return !run.world.faults.some(({ id }) => id === held.fault)
  }
}

/** Releases the messages that no fault holds any more, in the order in which they were held. */
export function releaseHeldMessages(run: Run): void {
  const stillHeld: HeldMessage[] = []
  const released: HeldMessage[] = []
  for (const held of run.world.heldMessages) (isReleasable(run, held) ? released : stillHeld).push(held)
  // Remove them in one batch. A long hold releases thousands, and removing them one by one blocks the server for a
  // second.
  if (released.length > 0) run.world.heldMessages = stillHeld
  for (const held of released) scheduleRelease(run, held, held.why === 'rate' ? held.latencyMs : 0)
}
