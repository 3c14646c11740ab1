import { cloneJson } from '../../util/json.ts'
import { dropExpiredRequests, expireRequest } from './clients.ts'
import { runRulesOnFiredTimers, runRulesOnPending, emitRefusal } from './node.ts'
import { dropPacket } from '../network/held-messages.ts'
import { nodeAt, updateClockReading, emitLocal } from '../engine/context.ts'
import { changeState } from '../engine/snapshot.ts'
import { rescheduleTimers } from './timers.ts'
import type { Run } from '../model/run.ts'
import type { FactNo, Json, Rng } from '../model/types.ts'
import { drainBacklog, dispatchToNode } from './dispatch.ts'

/**
 * Crashes a node, erasing its memory, inbox and backlog. Its pending requests will time out. Unsynced writes survive a
 * process crash, because the operating system has them, but not a power failure (`lostWrite`).
 */
export function crashNode(run: Run, seat: number, because: FactNo, lostWrite: boolean): void {
  const node = nodeAt(run, seat)
  const backlog = node.backlog
  node.isUp = false
  node.crashedBy = because
  for (const item of backlog) if (item.kind === 'deliver') dropPacket(run, item.packet, 'crashed', [because])
  node.backlog = []
  node.newlyEnabledRules = []
  node.pausedAtMs = null
  node.processedAtMs = null
  node.pendingSyncs = []
  if (!lostWrite) {
    node.lastReportedDisk ??= node.syncedDisk
    node.syncedDisk = cloneJson(node.self.disk)
  }
  changeState(run, seat, () => {
    if (lostWrite) node.self.disk = cloneJson(node.syncedDisk)
    node.self.memory = {}
  })
  node.self.inbox = []
  node.self.requests = []
  node.origins = []
  node.requestIds = {}
  const lostRequests = run.world.clients.flatMap(({ pending }, client) =>
    pending?.seat === seat ? [{ client, pending }] : [],
  )
  for (const { pending } of lostRequests) {
    pending.seat = null
    pending.localNumber = null
  }
  emitLocal(run, node, { kind: 'crashed', lostWrite }, [because])
  for (const item of backlog) if (item.kind === 'act') emitRefusal(run, node, item.action as Json, { code: 'crashed' })
  if (run.mission.workload.detectsCrashes)
    for (const { client, pending } of lostRequests) expireRequest(run, client, pending.n)
  rescheduleTimers(run, seat)
}

/** Restarts a node with its surviving disk and fresh memory. If `paused`, it starts in a pause. */
export function restartNode(run: Run, seat: number, because: FactNo, paused: boolean): void {
  const node = nodeAt(run, seat)
  node.isUp = true
  node.runningSinceMs = run.world.nowMs
  node.crashedBy = null
  node.restartCount++
  node.firedTimers = {}
  updateClockReading(run, node)
  const { id, peers, clockMs, timings } = node.self
  const { memory } = run.mission.protocol.initialState({
    id,
    peers,
    clockMs,
    timings,
    restarted: true,
    rng: run.nodeRngs[seat] as Rng,
  })
  changeState(run, seat, () => (node.self.memory = memory))
  emitLocal(run, node, { kind: 'restarted' }, [because])
  if (paused) {
    pauseNode(run, seat, because)
    node.backlog.push({ kind: 'start', restarted: true })
    return
  }
  dispatchToNode(run, seat, { kind: 'start', restarted: true })
}

/** Pauses a node. Everything that arrives is queued until `resumeNode`. */
export function pauseNode(run: Run, seat: number, because: FactNo): void {
  const node = nodeAt(run, seat)
  updateClockReading(run, node)
  node.processedAtMs = null
  node.pausedAtMs = run.world.nowMs
  emitLocal(run, node, { kind: 'paused' }, [because])
  rescheduleTimers(run, seat)
}

/**
 * Resumes a node. It handles its backlog in arrival order, including the student's actions, and then its timers. This
 * happens at once unless the node is also slow.
 */
export function resumeNode(run: Run, seat: number, because: FactNo): void {
  const node = nodeAt(run, seat)
  const pausedMs = run.world.nowMs - (node.pausedAtMs as number)
  node.pausedAtMs = null
  node.runningSinceMs = run.world.nowMs
  updateClockReading(run, node)
  dropExpiredRequests(run, seat)
  emitLocal(run, node, { kind: 'resumed', heldCount: node.backlog.length, pausedMs }, [because])
  const newRules = new Set(node.newlyEnabledRules)
  node.newlyEnabledRules = []
  // Events pending from before the pause come first, then those that arrived during it, then timers.
  runRulesOnPending(run, seat, newRules)
  drainBacklog(run, seat)
  runRulesOnFiredTimers(run, seat, newRules)
  rescheduleTimers(run, seat)
}
