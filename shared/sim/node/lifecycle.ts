import { cloneJson } from '../model/json.ts'
import { dropExpired } from './clients.ts'
import { runRulesOnFiredTimers, offerWaiting, refuse } from './node.ts'
import { lose } from '../network/held-messages.ts'
import { emitAt, nodeAt, since, wind } from '../engine/context.ts'
import { rescheduleTimers } from './alarms.ts'
import type { Run } from '../model/run.ts'
import type { Rng } from '../model/scenario.ts'
import type { FactNo, Json } from '../model/types.ts'
import { drain, handOver } from './dispatch.ts'

/**
 * Crashes a node, erasing its memory, inbox and backlog. Its pending requests will time out. Unsynced writes survive a
 * process crash, because the operating system has them, but not a power failure (`lostWrite`).
 */
export function crash(run: Run, seat: number, because: FactNo, lostWrite: boolean): void {
  const node = nodeAt(run, seat)
  const held = node.held
  node.up = false
  node.crashedBy = because
  for (const one of held) if (one.kind === 'deliver') lose(run, one.flight, 'crashed', [because])
  node.held = []
  node.fresh = []
  node.pausedAtMs = null
  node.workAtMs = null
  node.barriers = []
  if (lostWrite) node.self.disk = cloneJson(node.syncedDisk)
  else {
    node.lastReportedDisk ??= node.syncedDisk
    node.syncedDisk = cloneJson(node.self.disk)
  }
  node.self.memory = {}
  node.self.inbox = []
  node.self.requests = []
  node.origins = []
  node.requestIds = {}
  for (const client of run.world.clients) {
    if (client.open?.seat === seat) {
      client.open.seat = null
      client.open.local = null
    }
  }
  emitAt(run, node, {
    n: 0,
    atMs: 0,
    kind: 'crashed',
    node: node.self.id,
    lostWrite,
    before: since(node),
    because: [because],
  })
  for (const one of held) if (one.kind === 'act') refuse(run, node, one.action as Json, { code: 'crashed' })
  rescheduleTimers(run, seat)
}

/** Restarts a node with its surviving disk and fresh memory. If `paused`, it starts in a pause. */
export function restart(run: Run, seat: number, because: FactNo, paused: boolean): void {
  const node = nodeAt(run, seat)
  node.up = true
  node.runsSinceMs = run.world.nowMs
  node.crashedBy = null
  node.boots++
  node.fired = {}
  wind(run, node)
  const { id, peers, clockMs, timings } = node.self
  node.self.memory = run.mission.state(id, peers, clockMs, timings, true, run.nodeRngs[seat] as Rng).memory
  emitAt(run, node, { n: 0, atMs: 0, kind: 'restarted', node: id, before: since(node), because: [because] })
  if (paused) {
    pause(run, seat, because)
    node.held.push({ kind: 'start', restarted: true })
    return
  }
  handOver(run, seat, { kind: 'start', restarted: true })
}

/** Pauses a node. Everything that arrives is queued until `resume`. */
export function pause(run: Run, seat: number, because: FactNo): void {
  const node = nodeAt(run, seat)
  wind(run, node)
  node.workAtMs = null
  node.pausedAtMs = run.world.nowMs
  emitAt(run, node, { n: 0, atMs: 0, kind: 'paused', node: node.self.id, before: since(node), because: [because] })
  rescheduleTimers(run, seat)
}

/**
 * Resumes a node. It handles its backlog in arrival order, including the student's actions, and then its timers. This
 * happens at once unless the node is also slow.
 */
export function resume(run: Run, seat: number, because: FactNo): void {
  const node = nodeAt(run, seat)
  const pausedMs = run.world.nowMs - (node.pausedAtMs as number)
  node.pausedAtMs = null
  node.runsSinceMs = run.world.nowMs
  wind(run, node)
  dropExpired(run, seat)
  emitAt(run, node, {
    n: 0,
    atMs: 0,
    kind: 'resumed',
    node: node.self.id,
    heldCount: node.held.length,
    pausedMs,
    before: since(node),
    because: [because],
  })
  const fresh = new Set(node.fresh)
  node.fresh = []
  // Events pending from before the pause come first, then those that arrived during it, then timers.
  offerWaiting(run, seat, fresh)
  drain(run, seat)
  runRulesOnFiredTimers(run, seat, fresh)
  rescheduleTimers(run, seat)
}
