// Manual interception of a single message in flight, which can be dropped, delayed, sped up, duplicated or altered.

import { schedule, emitGlobal } from '../engine/context.ts'
import { heapRemove } from '../engine/event-queue.ts'
import { HOLD_MS_DEFAULT, COPIES_MAX } from '../model/limits.ts'
import type { InterceptMode } from '../model/inputs.ts'
import type { Run } from '../model/run.ts'
import type { MessageId } from '../model/types.ts'
import type { Packet, QueueEntry, World } from '../model/world.ts'
import { dropPacket, packetFields } from './held-messages.ts'

/** The longest remaining latency of a message that was sped up, and the delay of a duplicate after its original. */
const EXPEDITED_MS = 300
const DUPLICATE_DELAY_MS = 2_000

type ScheduledDelivery = QueueEntry & { event: { kind: 'deliver'; packet: Packet } }

/** Returns the scheduled delivery of a message copy, or undefined if it has arrived, was lost or is held on a link. */
export function findInFlight(
  { queue }: Pick<World, 'queue'>,
  message: MessageId,
  copy: number,
): ScheduledDelivery | undefined {
  return queue.find(
    (entry): entry is ScheduledDelivery =>
      entry.event.kind === 'deliver' && entry.event.packet.message === message && entry.event.packet.copy === copy,
  )
}

/** Returns whether a copy can be duplicated manually: only once, and not if it is itself a manual duplicate. */
export const canDuplicate = ({ packet }: ScheduledDelivery['event']): boolean =>
  packet.copy < COPIES_MAX && packet.isDuplicated !== true

/** Replaces the content of a message, if it is still in flight. Its `sent` and `delivered` facts then differ. */
export function alterMessage({ world }: Run, message: MessageId, body: Packet['body']): void {
  const delivery = findInFlight(world, message, 0)
  if (delivery !== undefined) delivery.event.packet.body = body
}

/** Intercepts a message copy. Does nothing if it is no longer in flight, or cannot be duplicated as requested. */
export function interceptMessage(
  run: Run,
  message: MessageId,
  copy: number,
  how: InterceptMode,
  delayMs = HOLD_MS_DEFAULT,
): void {
  const { world } = run
  const delivery = findInFlight(world, message, copy)
  if (delivery === undefined || (how === 'double' && !canDuplicate(delivery.event))) return
  const { packet } = delivery.event
  const remainingMs = delivery.atMs - world.nowMs
  const inMs = {
    lose: 0,
    hold: remainingMs + delayMs,
    hurry: Math.min(remainingMs, EXPEDITED_MS),
    double: remainingMs + DUPLICATE_DELAY_MS,
  }[how]
  const because = emitGlobal(run, { kind: 'caught', ...packetFields(run, packet), how, inMs }, [], [packet.sentFact])
  if (how === 'double') {
    packet.isDuplicated = true
    schedule(run, world.nowMs + inMs, { kind: 'deliver', packet: { ...packet, copy: copy + COPIES_MAX } })
    return
  }
  heapRemove(world.queue, delivery)
  if (how === 'lose') dropPacket(run, packet, 'caught', [because])
  else schedule(run, world.nowMs + inMs, { kind: 'deliver', packet })
}
