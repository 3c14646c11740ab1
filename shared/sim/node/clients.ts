// Simulated clients. Each sends one request at a time, follows redirects, waits for the reply until its deadline, and
// pauses before the next request. A client contacts the nodes round-robin: one that stayed with a node would never
// notice a stale leader, and a random choice would leave some nodes without a request for minutes. A mission may
// instead script every request; see `ScriptedClients`.

import { requestIdOf } from '../model/clients.ts'
import {
  finishRequest,
  clientRng,
  findPendingRequest,
  sharedClientRng,
  abandonRequest,
  refreshedOperation,
} from './client-replies.ts'
import { clockAt } from '../engine/clock.ts'
import { assert } from '../model/assert.ts'
import { BACKLOG_MAX, PENDING_REQUESTS_MAX } from '../model/limits.ts'
import { emitAtNode, nodeAt, schedule, predecessorsOf, emitGlobal, emitLocal } from '../engine/context.ts'
import { rescheduleTimers } from './timers.ts'
import type { Run } from '../model/run.ts'
import { handleEvent } from './node.ts'
import { isPausedOrSlow, addToBacklog } from './backlog.ts'
import type { NodeId } from '../model/types.ts'
import type { NextRequest, SimulatedClient } from '../model/world.ts'
import { clientsOfStage } from '../model/stages.ts'
import { findStartPosition } from '../model/start-position.ts'

/** Returns the seats that clients contact, in round-robin order. */
function contactSeats({ ids, mission, cluster, seatById }: Run): readonly number[] {
  const { contactNodes } = mission.workload
  return contactNodes === undefined
    ? ids.map((_, seat) => seat)
    : contactNodes(cluster.roles ?? {}).flatMap(id => seatById.get(id) ?? [])
}

/** Draws a request for the client's home seat, or else for the next node in turn. */
function drawRequest(run: Run, client: number, state: SimulatedClient): NextRequest {
  const { workload } = run.mission
  assert(workload.script === undefined, 'a scripted client draws no requests')
  const { settings } = run.world
  const { n } = state
  const roles = run.cluster.roles ?? {}
  const rng = clientRng(run, client)
  const seats = contactSeats(run)
  // The round-robin position does not depend on the replies, so it advances identically in a fork.
  const roundRobinIndex = state.roundRobinIndex++
  const first = n === 1 ? findStartPosition(run.mission, settings.position)?.firstRequests?.[client] : undefined
  if (first !== undefined) return first
  const seat =
    workload.homeSeat?.(client, run.ids.length, settings.level, roles) ?? seats[roundRobinIndex % seats.length] ?? 0
  const { timings } = nodeAt(run, 0).self
  return {
    node: run.ids[seat] as NodeId,
    operation: workload.operation(client, n, rng, state.session ?? null, timings, roles, sharedClientRng(run)),
  }
}

/** Starts a client's next request: the scripted one, or else a random one. */
export function startRequest(run: Run, client: number, scripted: NextRequest | undefined): void {
  const state = run.world.clients[client] as SimulatedClient
  const refreshed = refreshedOperation(run, client)
  const n = ++state.n
  const { node, operation: scheduled } = scripted ?? drawRequest(run, client, state)
  const operation = refreshed ?? scheduled
  const now = run.world.nowMs
  const { deadlineMs = run.mission.workload.deadlineMs } = clientsOfStage(run.mission, run.world.settings)
  state.pending = {
    n,
    operation,
    startedMs: now,
    deadlineMs: now + deadlineMs,
    hop: 0,
    fact: -1,
    queuedFact: null,
    contacted: node,
    seat: null,
    localNumber: null,
  }
  schedule(run, now + deadlineMs, { kind: 'expire', client, n })
  deliverRequest(run, client, n, run.ids.indexOf(node))
}

/** Delivers a request to a node. If the node is down or full, the client gives up. */
export function deliverRequest(run: Run, client: number, n: number, seat: number, fromBacklog = false): void {
  const state = run.world.clients[client] as SimulatedClient
  const pending = state.pending
  if (pending === null || pending.n !== n) return
  const node = nodeAt(run, seat)
  pending.contacted = node.self.id
  if (
    !node.isUp ||
    node.self.requests.length >= PENDING_REQUESTS_MAX ||
    (!fromBacklog && isPausedOrSlow(node) && node.backlog.length >= BACKLOG_MAX)
  ) {
    abandonRequest(run, requestIdOf(client, n), seat, node.crashedBy === null ? [] : [node.crashedBy])
    return
  }
  if (!fromBacklog && isPausedOrSlow(node)) {
    pending.seat = seat
    // A redirected request already has a fact that marks its start.
    if (pending.hop === 0) {
      const { operation, deadlineMs: deadlineAtMs } = pending
      const asked = { request: requestIdOf(client, n), client, to: node.self.id, operation, deadlineAtMs }
      pending.queuedFact = emitGlobal(run, { kind: 'asked', ...asked }, [], state.lastFact < 0 ? [] : [state.lastFact])
      state.lastFact = pending.queuedFact
    }
    addToBacklog(run, seat, node, { kind: 'request', client, n })
    return
  }
  const localNumber = ++node.requestCount
  const atMs = clockAt(node.clock, run.world.nowMs)
  pending.seat = seat
  pending.localNumber = localNumber
  const request = {
    n: localNumber,
    operation: pending.operation,
    atMs,
    deadlineAtMs: atMs + pending.deadlineMs - run.world.nowMs,
  }
  node.self.requests.push(request)
  node.requestIds[localNumber] = requestIdOf(client, n)
  pending.fact = emitAtNode(run, node, {
    n: 0,
    atMs: 0,
    kind: 'requested',
    node: node.self.id,
    request: requestIdOf(client, n),
    client,
    local: localNumber,
    hop: pending.hop,
    operation: pending.operation,
    deadlineAtMs: pending.deadlineMs,
    before: predecessorsOf(node, state.lastFact),
    because: pending.queuedFact === null || pending.hop > 0 ? [] : [pending.queuedFact],
  })
  handleEvent(run, seat, { on: 'request', request })
}

/** Times out a request. A paused node notices only when it resumes, and a crashed node never does. */
export function expireRequest(run: Run, client: number, n: number): void {
  const state = run.world.clients[client] as SimulatedClient
  const pending = state.pending
  if (pending === null || pending.n !== n) return
  const node = pending.seat === null ? null : nodeAt(run, pending.seat)
  const nodeObserves = node !== null && node.isUp && node.pausedAtMs === null && pending.localNumber !== null
  if (nodeObserves) {
    removeRequest(run, pending.seat as number, pending.localNumber as number)
    emitLocal(run, node, { kind: 'expired', request: requestIdOf(client, n), client, local: pending.localNumber })
    rescheduleTimers(run, pending.seat as number)
  } else {
    const startFact = pending.fact < 0 ? pending.queuedFact : pending.fact
    const before = startFact === null ? [] : [startFact]
    emitGlobal(run, { kind: 'expired', request: requestIdOf(client, n), client, local: null }, [], before)
  }
  finishRequest(run, client)
}

/** Removes a pending request from a node. */
function removeRequest(run: Run, seat: number, localNumber: number): void {
  const node = nodeAt(run, seat)
  node.self.requests = node.self.requests.filter(request => request.n !== localNumber)
  delete node.requestIds[localNumber]
}

/**
 * Drops the requests that timed out during a pause. Uses the clients' deadlines in true time, because the node's clock
 * may have jumped.
 */
export function dropExpiredRequests(run: Run, seat: number): void {
  const node = nodeAt(run, seat)
  for (const { n } of [...node.self.requests]) {
    const requestId = node.requestIds[n]
    const pending = requestId === undefined ? null : findPendingRequest(run, requestId)
    if (pending === null || pending.deadlineMs <= run.world.nowMs) removeRequest(run, seat, n)
  }
}
