// The deterministic discrete-event simulation of one cluster. Time advances to the next queued event or node timer, and
// inputs are applied at their timestamps. All state is in a plain JSON world and all randomness comes from its seed, so
// the same seed, settings and inputs always produce the same facts.

import { alterMessage, interceptMessage } from './network/intercept.ts'
import { assert, fail, unreachable } from './model/assert.ts'
import { checkStudentAction } from './node/student-action.ts'
import { clockAt } from './engine/clock.ts'
import { deliverRequest, startRequest, expireRequest } from './node/clients.ts'
import { scheduleNextRequest } from './node/client-replies.ts'
import { deliverComplaint } from './node/complaints.ts'
import { digestHex } from './engine/digest.ts'
import type { Seed, Json, NodeId, Self, Settings, SimMs } from './model/types.ts'
import type { Input, RecordedAction } from './model/inputs.ts'
import { cloneJson } from '../util/json.ts'
import { TIMERS_PER_MS_MAX, TIME_MS_MAX } from './model/limits.ts'
import { departNext } from './network/rate-limit.ts'
import { emitRefusal, changeActiveRules, fireTimer } from './node/node.ts'
import type { Refusal } from './model/refusals.ts'
import { endAllFaults, extendFault, healFaults, processDueFaults, startFault } from './active-faults.ts'
import { applyArrivalFaults, reconsiderHeld, releaseOverdue } from './network/held-messages.ts'
import { resetClocks } from './node/clock-faults.ts'
import { takeSnapshot } from './engine/snapshot.ts'
import { heapPop } from './engine/event-queue.ts'
import { dispatchToNode, processNextItem } from './node/dispatch.ts'
import { drawSecretRoles } from './node/draw-secret-roles.ts'
import { isPausedOrSlow } from './node/backlog.ts'
import { nodeAt, emitLocal, emitGlobal } from './engine/context.ts'
import type { Run } from './model/run.ts'
import { assembleRun, reseed } from './assemble.ts'
import type { SimulationDeps } from './assemble.ts'
import { createWorld } from './create-world.ts'
import type { NodeWorld, QueueEntry, ScheduledEvent, World } from './model/world.ts'
import { findStartPosition } from './model/start-position.ts'

/** The version of the simulation. Never raise it: a recording from another version is refused. */
export const SIM_VERSION = 7

/**
 * One simulated cluster. Only `submit` and `runUntil` advance it, and the result does not depend on how often
 * `runUntil` is called. Facts go to the sink in order, as they happen. `resumeSimulation` can continue from a clone of
 * `world`.
 */
export interface Simulation {
  readonly world: World
  readonly ids: readonly NodeId[]
  /** How many of the last nodes no student can play. Undefined if there are none. */
  readonly botOnlyNodes: number | undefined
  /** Runs all events due at or before `input.atMs`, then applies the input. Throws if that time is in the past. */
  submit(input: Input): void
  /** Runs all events due at or before `atMs`. */
  runUntil(atMs: SimMs): void
  /** Returns the true time of the next event or timer, or null if there is none or the round has ended. */
  nextAtMs(): SimMs | null
  /**
   * Like `nextAtMs`, but skips a bounded number of instants without a fact, such as those at which a client only looks
   * at the cluster. It runs a copy of the world, so it is meant for a person who steps through a round.
   */
  nextFactAtMs(): SimMs | null
  /**
   * Returns a shallow copy of the node's `self` with the current clock reading. The other fields are shared with the
   * world. Has no side effects.
   */
  self(seat: number): Self
  /**
   * Returns a copy of the node's `self` that later steps leave as it is, with the clock reading of its last step.
   * Unchanged values keep their identity from one snapshot to the next. All callers share them, so none may mutate one.
   */
  snapshot(seat: number): Self
  digest(): string
  /** Returns whether the cluster is now at this milestone, a named state that its start position defines. */
  hasReached(milestone: string): boolean
  /**
   * Returns why a student's action would be refused now. Returns null if it would be performed, or if the node is
   * paused or slow and will only check it later.
   */
  refusalOf(seat: number, action: RecordedAction): Refusal | null
}

/** Creates a simulation at time 0. The first facts are emitted by the first `runUntil`. */
export function startSimulation(deps: SimulationDeps, seed: Seed, settings: Settings): Simulation {
  return resumeSimulation(deps, createWorld(deps.mission, seed, settings))
}

/** Continues from a world, which it mutates. Pass a clone to preserve the original. */
export function resumeSimulation(deps: SimulationDeps, world: World): Simulation {
  assert(deps.mission.id === world.missionId, `this world belongs to mission ${world.missionId}`)
  const run = assembleRun(deps, world)
  return {
    world,
    ids: run.ids,
    submit: input => submit(run, input),
    runUntil: atMs => runUntil(run, atMs),
    nextAtMs: () => nextEventTime(run),
    nextFactAtMs: () => nextFactTime(deps, world),
    self: seat => ({ ...nodeAt(run, seat).self, clockMs: clockAt(nodeAt(run, seat).clock, world.nowMs) }),
    snapshot: seat => takeSnapshot(run, seat),
    botOnlyNodes: run.mission.setup.botOnlyNodes,
    hasReached(milestone) {
      const { milestones = {} } = findStartPosition(run.mission, world.settings.position) ?? {}
      return (
        Object.hasOwn(milestones, milestone) &&
        milestones[milestone]?.isReached(world.nodes.map(({ self }) => self.disk)) === true
      )
    },
    digest() {
      assert(run.computesDigest, 'this run computes no digest')
      return digestHex(world.digest)
    },
    refusalOf: (seat, action) =>
      nodeAt(run, seat).isUp && isPausedOrSlow(nodeAt(run, seat)) ? null : checkStudentAction(run, seat, action),
  }
}

/** Returns the seat whose timer is due first. Ties go to the lower seat. */
function earliestTimer(run: Run): number {
  const dueTimes = run.timerAtMs
  let best = 0
  for (let seat = 1; seat < dueTimes.length; seat++)
    if ((dueTimes[seat] as number) < (dueTimes[best] as number)) best = seat
  return best
}

function nextEventTime(run: Run): SimMs | null {
  if (run.world.ended) return null
  const timerMs = run.timerAtMs[earliestTimer(run)] as number
  const eventMs = run.world.queue[0]?.atMs ?? Infinity
  const nextMs = Math.min(timerMs, eventMs)
  return nextMs === Infinity ? null : Math.max(nextMs, run.world.nowMs)
}

const SKIPPED_INSTANTS_MAX = 100

function nextFactTime(deps: SimulationDeps, world: World): SimMs | null {
  const seen = { hasFact: false }
  const run = assembleRun(
    { ...deps, sink: () => void (seen.hasFact = true), onInstantEnd: undefined },
    cloneJson(world),
  )
  let atMs = nextEventTime(run)
  for (let count = 0; atMs !== null && count < SKIPPED_INSTANTS_MAX; count++) {
    runUntil(run, atMs)
    if (seen.hasFact) break
    atMs = nextEventTime(run) ?? atMs
  }
  return atMs
}

function runUntil(run: Run, atMs: SimMs): void {
  assert(
    Number.isInteger(atMs) && atMs <= TIME_MS_MAX,
    `simulated time must be a whole number of ms up to ${TIME_MS_MAX}, not ${atMs}`,
  )
  const { world } = run
  let firings = 0
  while (!world.ended) {
    const seat = earliestTimer(run)
    // A timer that is overdue, after a pause or a clock jump, fires now.
    const timerMs = Math.max(run.timerAtMs[seat] as number, world.nowMs)
    const eventMs = world.queue[0]?.atMs ?? Infinity
    const nextMs = Math.min(timerMs, eventMs)
    if (nextMs > atMs) break
    if (nextMs > world.nowMs) {
      advanceTo(run, nextMs)
      firings = 0
    }
    // Events precede timers, so a message that arrives in the same millisecond as a timeout is still in time.
    if (eventMs <= timerMs) dispatch(run, (heapPop(world.queue) as QueueEntry).event)
    else {
      if (++firings > TIMERS_PER_MS_MAX * run.ids.length)
        fail(`the timers of ${run.ids[seat]} fire endlessly at ${world.nowMs} ms`)
      fireTimer(run, seat)
    }
  }
  if (!world.ended && atMs > world.nowMs) advanceTo(run, atMs)
}

function advanceTo(run: Run, atMs: SimMs): void {
  run.onInstantEnd?.()
  run.world.nowMs = atMs
}

function dispatch(run: Run, event: ScheduledEvent): void {
  switch (event.kind) {
    case 'deliver':
      if (applyArrivalFaults(run, event.packet) === 'handle')
        dispatchToNode(run, event.packet.to, { kind: 'deliver', packet: event.packet })
      return
    case 'start':
      if (run.world.settings.position !== undefined) emitInitialDisk(run, event.seat)
      dispatchToNode(run, event.seat, { kind: 'start', restarted: false })
      return
    case 'synced': {
      const node = nodeAt(run, event.seat)
      if (node.isUp && event.restartCount === node.restartCount)
        dispatchToNode(run, event.seat, { kind: 'synced', restartCount: event.restartCount })
      return
    }
    case 'run-script':
      scheduleNextRequest(run, event.client)
      return
    case 'complain':
      deliverComplaint(run, event)
      return
    case 'reconsider':
      reconsiderHeld(run, event.sentFact, event.copy)
      return
    case 'ask':
      startRequest(run, event.client, event.scripted)
      return
    case 'arrive':
      deliverRequest(run, event.client, event.n, event.seat)
      return
    case 'expire':
      expireRequest(run, event.client, event.n)
      return
    case 'faults':
      processDueFaults(run)
      return
    case 'work':
      processNextItem(run, event.seat)
      return
    case 'depart':
      departNext(run, event.from, event.to)
      return
    case 'overdue':
      releaseOverdue(run, event.message, event.copy)
      return
    case 'secret-roles':
      drawSecretRoles(run, event.period)
      return
    case 'check': {
      const bound = run.invariants.get(event.invariant)
      bound?.invariant.onCheckDue?.(
        run.world.invariants[event.invariant] as never,
        event.key,
        bound.checker,
        run.cluster,
      )
      return
    }
    default:
      return unreachable(event)
  }
}

/** Emits a `stored` fact for the disk contents that a node has in a start position. */
function emitInitialDisk(run: Run, seat: number): void {
  const node = nodeAt(run, seat)
  emitLocal(run, node, { kind: 'stored', disk: cloneJson(node.self.disk) })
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
      return healFaults(run, id => id === input.id)
    case 'heal-all':
      return healFaults(run, id => !input.except.includes(id))
    case 'extend-fault':
      return extendFault(run, input.id, input.byMs)
    case 'set-clocks':
      return resetClocks(run)
    case 'halt':
      return endAllFaults(run, input.except)
    case 'seat':
      return submitSeat(run, input)
    case 'catch':
      return interceptMessage(run, input.message, input.copy, input.how, input.delayMs)
    case 'alter':
      return alterMessage(run, input.message, input.body)
    case 'luck':
      run.world.seed = input.seed
      return reseed(run)
    case 'level': {
      const change = (node: NodeWorld): void => {
        node.level = input.level
        emitLocal(run, node, { kind: 'level-changed', level: input.level })
      }
      return nodeAt(run, input.seat).level === input.level ? undefined : changeActiveRules(run, input.seat, change)
    }
    case 'end':
      emitGlobal(run, { kind: 'ended' })
      run.world.ended = true
      return
    case 'plan':
    case 'cancel-fault':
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

function submitSeat(
  run: Run,
  { seat, playedBy, reason, handover, belief: misconception, leaves: reservedIds }: Extract<Input, { kind: 'seat' }>,
): void {
  const { playedBy: before, misconception: previousMisconception } = nodeAt(run, seat)
  if (
    before === playedBy &&
    handover === undefined &&
    (misconception === undefined || misconception === previousMisconception) &&
    reservedIds === undefined
  )
    return
  changeActiveRules(run, seat, node => {
    node.playedBy = playedBy
    if (misconception !== undefined) node.misconception = misconception
    if (reservedIds === undefined) delete node.reservedIds
    else node.reservedIds = reservedIds
    emitLocal(run, node, {
      kind: 'seat-changed',
      playedBy,
      ...(reason && { reason }),
      ...(handover !== undefined && { handover }),
    })
  })
}

function submitAction(run: Run, input: Extract<Input, { kind: 'act' }>): void {
  const node = nodeAt(run, input.seat)
  // The screen of a paused node stands still, and so does the clock on it.
  const decidedAtMs = node.pausedAtMs === null ? clockAt(node.clock, run.world.nowMs) : node.self.clockMs
  if (!node.isUp) emitRefusal(run, node, input.action as Json, { code: 'crashed' })
  else
    dispatchToNode(run, input.seat, {
      kind: 'act',
      action: input.action,
      decidedAtMs,
      ...(input.isAutomatic && { isAutomatic: true }),
    })
}
