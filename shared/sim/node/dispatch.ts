// Dispatches work to a node that is up. A healthy node handles each item at once. A paused or slow node queues it in a
// backlog and handles it in order.

import { waits, putOff, workLater } from './backlog.ts'
import { arriveRequest } from './clients.ts'
import { HELD_MAX } from '../model/limits.ts'
import { click } from './student-action.ts'
import { deliver, synced, handleEvent } from './node.ts'
import { nodeAt } from '../engine/context.ts'
import { rescheduleTimers } from './alarms.ts'
import type { Run } from '../model/run.ts'
import type { Held } from '../model/world.ts'

/**
 * Handles an item now, or queues it if the node is paused or slow. A student's action is silently dropped if the
 * backlog is full. An fsync completion is never dropped, and the callers check the limit for messages and requests.
 */
export function handOver(run: Run, seat: number, one: Held): void {
  const node = nodeAt(run, seat)
  if (!waits(node)) return handle(run, seat, one)
  if (one.kind === 'act' && node.held.length >= HELD_MAX) return
  putOff(run, seat, node, one)
}

function handle(run: Run, seat: number, one: Held): void {
  switch (one.kind) {
    // The message has already reached the machine, so a partition that began since then does not affect it.
    case 'deliver':
      return deliver(run, one.flight)
    case 'act':
      return click(run, seat, one.action)
    case 'request':
      return arriveRequest(run, one.client, one.n, seat, true)
    case 'synced':
      return one.boot === nodeAt(run, seat).boots ? synced(run, seat) : undefined
    case 'start':
      return handleEvent(run, seat, { on: 'start', restarted: one.restarted })
  }
}

/**
 * Handles the first backlog item of a slow node. Ignores a stale event whose time no longer matches `processedAtMs`.
 */
export function workNext(run: Run, seat: number): void {
  const node = nodeAt(run, seat)
  if (node.workAtMs !== run.world.nowMs) return
  node.workAtMs = null
  const first = node.held.shift()
  if (first === undefined) return
  handle(run, seat, first)
  if (node.held.length > 0) workLater(run, seat, node)
}

/** Sets a node's processing time per item. At 0, a node that is not paused handles its whole backlog at once. */
export function slowDown(run: Run, seat: number, workMs: number): void {
  const node = nodeAt(run, seat)
  if (node.workMs === workMs) return
  node.workMs = workMs
  if (workMs === 0 && node.pausedAtMs === null) {
    node.workAtMs = null
    drain(run, seat)
  }
  rescheduleTimers(run, seat)
}

/** Handles the backlog in order: all at once, or item by item if the node is slow. */
export function drain(run: Run, seat: number): void {
  const node = nodeAt(run, seat)
  if (node.workMs > 0) {
    if (node.held.length > 0 && node.workAtMs === null) workLater(run, seat, node)
    return
  }
  const held = node.held
  node.held = []
  for (const one of held) handle(run, seat, one)
}
