import { emit, schedule } from '../engine/context.ts'
import { remove } from '../engine/event-queue.ts'
import { CAUGHT_MS, COPIES_MAX } from '../model/limits.ts'
import type { CaughtHow } from '../model/inputs.ts'
import type { Run } from '../model/run.ts'
import type { MessageId, NodeId } from '../model/types.ts'
import type { Flight, Scheduled, World } from '../model/world.ts'
import { lose } from './held-messages.ts'

/** One message that a hand takes out of the air: it is lost, held, hurried on, or there twice. */

/** How long a message that was hurried on, and the second one of two, still take, in ms. */
const HURRIED_MS = 300
const SECOND_MS = 2_000

type Arriving = Scheduled & { event: { kind: 'deliver'; flight: Flight } }

/** The copy of a message that is on its way now; undefined once it has arrived, is lost, or waits on a link. */
export function inTheAir({ queue }: Pick<World, 'queue'>, message: MessageId, copy: number): Arriving | undefined {
  return queue.find(
    (one): one is Arriving =>
      one.event.kind === 'deliver' && one.event.flight.message === message && one.event.flight.copy === copy,
  )
}

/** Whether there can be a second one of it: one that was made by hand has none. */
export const canDouble = ({ flight }: Arriving['event']): boolean =>
  flight.copy < COPIES_MAX && flight.isDoubled !== true

/** Does it. Nothing happens to a copy that is not on its way any more, or cannot be doubled. */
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
