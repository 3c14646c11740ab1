// Simulated clients. Each sends one request at a time, follows redirects, waits for the reply until its deadline, and
// pauses before the next request. A client first tries every node once. After that it returns to the node that last
// answered with probability `stickyPercent`, and otherwise continues round-robin. Fully sticky clients would never
// notice a stale leader, and a random choice would leave some nodes without a request for minutes.

import { rest, clientRng, requestIdOf, openOf } from './client-replies.ts'
import { clockAt } from '../engine/clock.ts'
import { createRng } from '../engine/dice.ts'
import { HELD_MAX, REQUESTS_WAITING_MAX } from '../model/limits.ts'
import { emit, emitAt, nodeAt, schedule, since } from '../engine/context.ts'
import { rescheduleTimers } from './alarms.ts'
import type { Run } from '../model/run.ts'
import { handleEvent } from './node.ts'
import { waits, putOff } from './backlog.ts'
import type { NodeId } from '../model/types.ts'
import type { SimulatedClient } from '../model/world.ts'
import { positionOf } from '../model/shown/position.ts'

/** Returns the seats that clients contact, in round-robin order. */
function contactSeats({ ids, mission, cluster, seatOf }: Run): readonly number[] {
  const { contactNodes } = mission.workload
  return contactNodes === undefined
    ? ids.map((_, seat) => seat)
    : contactNodes(cluster.roles ?? {}).flatMap(id => seatOf.get(id) ?? [])
}

/** Starts a client's next request, at the node that last answered or at the next in turn. */
export function startRequest(run: Run, client: number): void {
  const state = run.world.clients[client] as SimulatedClient
  const rng = clientRng(run, client)
  const n = ++state.n
  const seats = contactSeats(run)
  const { stickyPercent = 0 } = run.mission.workload
  const isFaithful = n > seats.length && rng.between('sticky', String(n), 1, 100) <= stickyPercent
  // The round-robin position depends only on the random draws, so it advances identically in a fork.
  const turn = isFaithful ? state.turn : state.turn++
  const next = seats[turn % seats.length] ?? 0
  const staged = n === 1 ? positionOf(run.mission, run.world.settings.position)?.firstRequests?.[client] : undefined
  const defaultSeat = isFaithful && state.knows !== null ? state.knows : next
  const seat = staged === undefined ? defaultSeat : (run.seatOf.get(staged.node) ?? defaultSeat)
  const now = run.world.nowMs
  const { workload } = run.mission
  const crowd = createRng(run.world.seed, 'crowd')
  state.open = {
    n,
    operation:
      staged?.operation ??
      workload.operation(
        client,
        n,
        rng,
        state.carried ?? null,
        nodeAt(run, 0).self.timings,
        run.cluster.roles ?? {},
        crowd,
      ),
    startedMs: now,
    deadlineMs: now + workload.deadlineMs,
    hop: 0,
    fact: -1,
    queuedFact: null,
    seat: null,
    local: null,
  }
  schedule(run, now + workload.deadlineMs, { kind: 'expire', client, n })
  arriveRequest(run, client, n, seat)
}

/** Delivers a request to a node. If the node is down or full, the client gives up and tries another node next time. */
export function arriveRequest(run: Run, client: number, n: number, seat: number, waited = false): void {
  const state = run.world.clients[client] as SimulatedClient
  const open = state.open
  if (open === null || open.n !== n) return
  const node = nodeAt(run, seat)
  if (
    !node.up ||
    node.self.requests.length >= REQUESTS_WAITING_MAX ||
    (!waited && waits(node) && node.held.length >= HELD_MAX)
  ) {
    const before = state.lastFact < 0 ? [] : [state.lastFact]
    const because = node.crashedBy === null ? [] : [node.crashedBy]
    emit(run, {
      n: 0,
      atMs: 0,
      kind: 'unreached',
      node: null,
      request: requestIdOf(client, n),
      customer: client,
      to: run.ids[seat] as NodeId,
      before,
      because,
    })
    state.knows = null
    rest(run, client)
    return
  }
  if (!waited && waits(node)) {
    open.seat = seat
    // A redirected request already has a fact that marks its start.
    if (open.hop === 0) {
      open.queuedFact = emit(run, {
        n: 0,
        atMs: 0,
        kind: 'asked',
        node: null,
        request: requestIdOf(client, n),
        customer: client,
        to: node.self.id,
        operation: open.operation,
        deadlineAtMs: open.deadlineMs,
        before: state.lastFact < 0 ? [] : [state.lastFact],
        because: [],
      })
      state.lastFact = open.queuedFact
    }
    putOff(run, seat, node, { kind: 'request', client, n })
    return
  }
  const local = ++node.requests
  const atMs = clockAt(node.clock, run.world.nowMs)
  open.seat = seat
  open.local = local
  const request = { n: local, operation: open.operation, atMs, deadlineAtMs: atMs + open.deadlineMs - run.world.nowMs }
  node.self.requests.push(request)
  node.requestIds[local] = requestIdOf(client, n)
  open.fact = emitAt(run, node, {
    n: 0,
    atMs: 0,
    kind: 'requested',
    node: node.self.id,
    request: requestIdOf(client, n),
    customer: client,
    local,
    hop: open.hop,
    operation: open.operation,
    deadlineAtMs: open.deadlineMs,
    before: since(node, state.lastFact),
    because: open.queuedFact === null || open.hop > 0 ? [] : [open.queuedFact],
  })
  handleEvent(run, seat, { on: 'request', request })
}

/** Times out a request. A paused node notices only when it resumes, and a crashed node never does. */
export function expire(run: Run, client: number, n: number): void {
  const state = run.world.clients[client] as SimulatedClient
  const open = state.open
  if (open === null || open.n !== n) return
  const node = open.seat === null ? null : nodeAt(run, open.seat)
  const sees = node !== null && node.up && node.pausedAtMs === null && open.local !== null
  if (sees) {
    forget(run, open.seat as number, open.local as number)
    emitAt(run, node, {
      n: 0,
      atMs: 0,
      kind: 'expired',
      node: node.self.id,
      request: requestIdOf(client, n),
      customer: client,
      local: open.local,
      before: since(node),
      because: [],
    })
    rescheduleTimers(run, open.seat as number)
  } else {
    const began = open.fact < 0 ? open.queuedFact : open.fact
    const before = began === null ? [] : [began]
    emit(run, {
      n: 0,
      atMs: 0,
      kind: 'expired',
      node: null,
      request: requestIdOf(client, n),
      customer: client,
      local: null,
      before,
      because: [],
    })
  }
  state.knows = null
  rest(run, client)
}

/** Removes a pending request from a node. */
function forget(run: Run, seat: number, local: number): void {
  const node = nodeAt(run, seat)
  node.self.requests = node.self.requests.filter(one => one.n !== local)
  delete node.requestIds[local]
}

/**
 * Drops the requests that timed out during a pause. Uses the clients' deadlines in true time, because the node's clock
 * may have jumped.
 */
export function dropExpired(run: Run, seat: number): void {
  const node = nodeAt(run, seat)
  for (const { n } of [...node.self.requests]) {
    const name = node.requestIds[n]
    const open = name === undefined ? null : openOf(run, name)
    if (open === null || open.deadlineMs <= run.world.nowMs) forget(run, seat, n)
  }
}
