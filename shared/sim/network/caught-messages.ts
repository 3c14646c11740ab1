// Manual interception of a single message in flight, which can be dropped, delayed, sped up or duplicated.

import { emit, schedule } from '../engine/context.ts'
import { remove } from '../engine/event-queue.ts'
import { CAUGHT_MS, COPIES_MAX } from '../model/limits.ts'
import type { CaughtHow } from '../model/inputs.ts'
import type { Run } from '../model/run.ts'
import type { MessageId, NodeId } from '../model/types.ts'
import type { Flight, Scheduled, World } from '../model/world.ts'
import { lose } from './held-messages.ts'

/** The longest remaining latency of a message that was sped up, and the delay of a duplicate after its original. */
const HURRIED_MS = 300
const SECOND_MS = 2_000

type Arriving = Scheduled & { event: { kind: 'deliver'; flight: Flight } }

/** Returns the scheduled delivery of a message copy, or undefined if it has arrived, was lost or is held on a link. */
export function inTheAir({ queue }: Pick<World, 'queue'>, message: MessageId, copy: number): Arriving | undefined {
  return queue.find(
    (one): one is Arriving =>
      one.event.kind === 'deliver' && one.event.flight.message === message && one.event.flight.copy === copy,
  )
}

/** Returns whether a copy can be duplicated manually: only once, and not if it is itself a manual duplicate. */
export const canDouble = ({ flight }: Arriving['event']): boolean =>
  flight.copy < COPIES_MAX && flight.isDoubled !== true

/** Intercepts a message copy. Does nothing if it is no longer in flight, or cannot be duplicated as requested. */
export function catchMessage(run: Run, message: MessageId, copy: number, how: CaughtHow): void {
  const { world } = run
  const found = inTheAir(world, message, copy)
  if (found === undefined || (how === 'double' && !canDouble(found.event))) return
  const { flight } = found.event
  const leftMs = found.atMs - world.nowMs
  const inMs = { lose: 0, hold: leftMs + CAUGHT_MS, hurry: Math.min(leftMs, HURRIED_MS), double: leftMs + SECOND_MS }[
    how
  ]
  const because = emit(run, {
    n: 0,
    atMs: 0,
    kind: 'caught',
    node: null,
    message,
    from: run.ids[flight.from] as NodeId,
    to: run.ids[flight.to] as NodeId,
    copy,
    how,
    inMs,
    before: [flight.sent],
    because: [],
  })
  if (how === 'double') {
    flight.isDoubled = true
    schedule(run, world.nowMs + inMs, { kind: 'deliver', flight: { ...flight, copy: copy + COPIES_MAX } })
    return
  }
  remove(world.queue, found)
  if (how === 'lose') lose(run, flight, 'caught', [because])
  else schedule(run, world.nowMs + inMs, { kind: 'deliver', flight })
}
