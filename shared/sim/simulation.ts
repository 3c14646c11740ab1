// The deterministic discrete-event simulation of one cluster. Time advances to the next queued event or node timer, and
// inputs are applied at their timestamps. All state is in a plain JSON world and all randomness comes from its seed, so
// the same seed, settings and inputs always produce the same facts.

import { catchMessage } from './network/caught-messages.ts'
import { assert, fail, unreachable } from './model/assert.ts'
import { refusalOf } from './node/student-action.ts'
import { clockAt } from './engine/clock.ts'
import { arriveRequest, startRequest, expire } from './node/clients.ts'
import { digestHex } from './engine/digest.ts'
import type { Seed, Json, NodeId, Self, Settings, SimMs } from './model/types.ts'
import type { Input, RecordedAction } from './model/inputs.ts'
import { cloneJson } from './model/json.ts'
import { TIMERS_PER_MS_MAX, TIME_MS_MAX } from './model/limits.ts'
import { departNext } from './network/rate-limit.ts'
import { refuse, reoffer, ring } from './node/node.ts'
import type { Refusal } from './model/refusals.ts'
import { endAll, endFault, faultsDue, startFault } from './active-faults.ts'
import { arrival, overdue } from './network/held-messages.ts'
import { setClocks } from './node/clock-faults.ts'
import { pop } from './engine/event-queue.ts'
import { handOver, workNext } from './node/dispatch.ts'
import { waits } from './node/backlog.ts'
import { emit, emitAt, nodeAt, since } from './engine/context.ts'
import type { Run } from './model/run.ts'
import { assemble, reseed } from './assemble.ts'
import type { Parts } from './assemble.ts'
import { createWorld } from './create.ts'
import type { NodeWorld, Scheduled, ScheduledEvent, World } from './model/world.ts'
import { positionOf } from './model/shown/position.ts'

/** The version of the simulation. A recording from another version may not replay to the same facts. */
export const SIM_VERSION = 6

/**
 * One simulated cluster. Only `submit` and `runUntil` advance it, and the result does not depend on how often
 * `runUntil` is called. Facts go to the sink in order, as they happen. `resumeSimulation` can continue from a clone of
 * `world`.
 */
export interface Simulation {
  readonly world: World
  readonly ids: readonly NodeId[]
  /** Runs all events due at or before `input.atMs`, then applies the input. Throws if that time is in the past. */
  submit(input: Input): void
  /** Runs all events due at or before `atMs`. */
  runUntil(atMs: SimMs): void
  /** Returns the true time of the next event or timer, or null if there is none or the round has ended. */
  nextAtMs(): SimMs | null
  /**
   * Returns a shallow copy of the node's `self` with the current clock reading. The other fields are shared with the
   * world. Has no side effects.
   */
  self(seat: number): Self
  digest(): string
  /** Returns whether the cluster is now at this milestone of its start position. */
  hasReached(milestone: string): boolean
  /**
   * Returns why a student's action would be refused now. Returns null if it would be performed, or if the node is
   * paused or slow and will only check it later.
   */
  refusalOf(seat: number, action: RecordedAction): Refusal | null
}

/** Creates a simulation at time 0. The first facts are emitted by the first `runUntil`. */
export function start(parts: Parts, seed: Seed, settings: Settings): Simulation {
  const world = createWorld(parts.mission, seed, settings)
  const sim = resume(parts, world)
  return sim
}

/** Continues from a world, which it mutates. Pass a clone to preserve the original. */
export function resume(parts: Parts, world: World): Simulation {
  assert(parts.mission.id === world.missionId, `this world is of mission ${world.missionId}`)
  const run = assemble(parts, world)
  return {
    world,
    ids: run.ids,
    submit: input => submit(run, input),
    runUntil: atMs => runUntil(run, atMs),
    nextAtMs: () => nextAt(run),
    self: seat => ({ ...nodeAt(run, seat).self, clockMs: clockAt(nodeAt(run, seat).clock, world.nowMs) }),
    hasReached(milestone) {
      const { milestones = {} } = positionOf(run.mission, world.settings.position) ?? {}
      return (
        Object.hasOwn(milestones, milestone) &&
        milestones[milestone]?.isReached(world.nodes.map(({ self }) => self.disk)) === true
      )
    },
    digest() {
      assert(run.isDigested, 'no digest is kept of this run')
      return digestHex(world.digest)
    },
    refusalOf: (seat, action) =>
      nodeAt(run, seat).up && waits(nodeAt(run, seat)) ? null : refusalOf(run, seat, action),
  }
}

/** Returns an independent simulation with the same past. */
export function fork(parts: Parts, sim: Simulation): Simulation {
  return resume(parts, cloneJson(sim.world))
}

/** Returns the seat whose timer is due first. Ties go to the lower seat. */
function earliestTimer(run: Run): number {
  const at = run.timerAtMs
  let best = 0
  for (let seat = 1; seat < at.length; seat++) if ((at[seat] as number) < (at[best] as number)) best = seat
  return best
}

function nextAt(run: Run): SimMs | null {
  if (run.world.ended) return null
  const timerMs = run.timerAtMs[earliestTimer(run)] as number
  const queued = run.world.queue[0]?.atMs ?? Infinity
  const at = Math.min(timerMs, queued)
  return at === Infinity ? null : Math.max(at, run.world.nowMs)
}

function runUntil(run: Run, atMs: SimMs): void {
  assert(
    Number.isInteger(atMs) && atMs <= TIME_MS_MAX,
    `simulated time is a whole number of ms up to ${TIME_MS_MAX}, not ${atMs}`,
  )
  const { world } = run
  let rung = 0
  while (!world.ended) {
    const seat = earliestTimer(run)
    // A timer that is overdue, after a pause or a clock jump, fires now.
    const timerMs = Math.max(run.timerAtMs[seat] as number, world.nowMs)
    const queued = world.queue[0]?.atMs ?? Infinity
    const at = Math.min(timerMs, queued)
    if (at > atMs) break
    if (at > world.nowMs) {
      world.nowMs = at
      rung = 0
    }
    // Events precede timers, so a message that arrives in the same millisecond as a timeout is still in time.
    if (queued <= timerMs) dispatch(run, (pop(world.queue) as Scheduled).event)
    else {
      if (++rung > TIMERS_PER_MS_MAX * run.ids.length)
        fail(`the alarms of ${run.ids[seat]} never come to rest at ${world.nowMs} ms`)
      ring(run, seat)
    }
  }
  if (!world.ended && atMs > world.nowMs) world.nowMs = atMs
}

function dispatch(run: Run, event: ScheduledEvent): void {
  switch (event.kind) {
    case 'deliver':
      if (arrival(run, event.flight) === 'handle')
        handOver(run, event.flight.to, { kind: 'deliver', flight: event.flight })
      return
    case 'start':
      if (run.world.settings.position !== undefined) emitInitialDisk(run, event.seat)
      handOver(run, event.seat, { kind: 'start', restarted: false })
      return
    case 'synced': {
      const node = nodeAt(run, event.seat)
      if (node.up && event.boot === node.boots) handOver(run, event.seat, { kind: 'synced', boot: event.boot })
      return
    }
    case 'ask':
      startRequest(run, event.client)
      return
    case 'arrive':
      arriveRequest(run, event.client, event.n, event.seat)
      return
    case 'expire':
      expire(run, event.client, event.n)
      return
    case 'faults':
      faultsDue(run)
      return
    case 'work':
      workNext(run, event.seat)
      return
    case 'depart':
      departNext(run, event.from, event.to)
      return
    case 'overdue':
      overdue(run, event.message, event.copy)
      return
    case 'check': {
      const seated = run.invariants.get(event.invariant)
      seated?.invariant.due?.(run.world.invariants[event.invariant] as never, event.key, seated.judge, run.cluster)
      return
    }
    default:
      return unreachable(event)
  }
}

/** Emits a `stored` fact for the disk contents that a node has in a start position. */
function emitInitialDisk(run: Run, seat: number): void {
  const node = nodeAt(run, seat)
  const { id, disk } = node.self
  emitAt(
    run,
    node,
    { n: 0, atMs: 0, kind: 'stored', node: id, disk: cloneJson(disk), before: since(node), because: [] },
    {},
  )
}

function submit(run: Run, input: Input): void {
  assert(
    input.atMs >= run.world.nowMs,
    `an input at ${input.atMs} ms cannot change what happened until ${run.world.nowMs} ms`,
  )
  runUntil(run, input.atMs)
  if (run.world.ended) return
  switch (input.kind) {
    case 'act':
      return submitAction(run, input)
    case 'fault':
      return startFault(run, input.id, input.type, input.params, input.durationMs)
    case 'heal':
      return endFault(run, input.id)
    case 'set-clocks':
      return setClocks(run)
    case 'halt':
      return endAll(run)
    case 'seat':
      return submitSeat(run, input)
    case 'catch':
      return catchMessage(run, input.message, input.copy, input.how)
    case 'luck':
      run.world.seed = input.seed
      return reseed(run)
    case 'level': {
      const change = (node: NodeWorld): void => {
        node.level = input.level
        emitAt(run, node, {
          n: 0,
          atMs: 0,
          kind: 'level-changed',
          node: node.self.id,
          level: input.level,
          before: since(node),
          because: [],
        })
      }
      return nodeAt(run, input.seat).level === input.level ? undefined : reoffer(run, input.seat, change)
    }
    case 'end':
      emit(run, { n: 0, atMs: 0, kind: 'ended', node: null, before: [], because: [] })
      run.world.ended = true
      return
    case 'plan':
    case 'bookmark':
    case 'prediction':
    case 'bet':
    case 'speed':
    case 'phase':
    case 'extend':
      return
    default:
      return unreachable(input)
  }
}

function submitSeat(run: Run, { seat, playedBy, reason, belief, leaves }: Extract<Input, { kind: 'seat' }>): void {
  const { playedBy: before, belief: believed } = nodeAt(run, seat)
  if (before === playedBy && (belief === undefined || belief === believed) && leaves === undefined) return
  reoffer(run, seat, node => {
    node.playedBy = playedBy
    if (belief !== undefined) node.belief = belief
    if (leaves === undefined) delete node.leaves
    else node.leaves = leaves
    emitAt(run, node, {
      n: 0,
      atMs: 0,
      kind: 'seat-changed',
      node: node.self.id,
      playedBy,
      ...(reason === undefined ? {} : { reason }),
      before: since(node),
      because: [],
    })
  })
}

function submitAction(run: Run, input: Extract<Input, { kind: 'act' }>): void {
  const node = nodeAt(run, input.seat)
  if (!node.up) refuse(run, node, input.action as Json, { code: 'crashed' })
  else handOver(run, input.seat, { kind: 'act', action: input.action })
}
