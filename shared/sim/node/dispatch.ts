// Dispatches work to a node that is up. A healthy node handles each item at once. A paused or slow node queues it in a
// backlog and handles it in order.

import { isPausedOrSlow, addToBacklog, scheduleProcessing } from './backlog.ts'
import { deliverRequest } from './clients.ts'
import { BACKLOG_MAX } from '../model/limits.ts'
import { performStudentAction } from './student-action.ts'
import { deliverToInbox, completeSync, handleEvent } from './node.ts'
import { nodeAt } from '../engine/context.ts'
import { rescheduleTimers } from './timers.ts'
import type { Run } from '../model/run.ts'
import type { BacklogItem } from '../model/world.ts'

/**
 * Handles an item now, or queues it if the node is paused or slow. A student's action is silently dropped if the
 * backlog is full. An fsync completion is never dropped, and the callers check the limit for messages and requests.
 */
export function dispatchToNode(run: Run, seat: number, item: BacklogItem): void {
  const node = nodeAt(run, seat)
  if (!isPausedOrSlow(node)) return handle(run, seat, item)
  if (item.kind === 'act' && node.backlog.length >= BACKLOG_MAX) return
  addToBacklog(run, seat, node, item)
}

function handle(run: Run, seat: number, item: BacklogItem): void {
  switch (item.kind) {
    // The message has already reached the machine, so a partition that began since then does not affect it.
    case 'deliver':
      return deliverToInbox(run, item.packet)
    case 'act':
      return performStudentAction(run, seat, item)
    case 'request':
      return deliverRequest(run, item.client, item.n, seat, true)
    case 'synced':
      return item.restartCount === nodeAt(run, seat).restartCount ? completeSync(run, seat) : undefined
    case 'start':
      return handleEvent(run, seat, { on: 'start', restarted: item.restarted })
  }
}

/**
 * Handles the first backlog item of a slow node. Ignores a stale event whose time no longer matches `processedAtMs`.
 */
export function processNextItem(run: Run, seat: number): void {
  const node = nodeAt(run, seat)
  if (node.processedAtMs !== run.world.nowMs) return
  node.processedAtMs = null
  const first = node.backlog.shift()
  if (first === undefined) return
  handle(run, seat, first)
  if (node.backlog.length > 0) scheduleProcessing(run, seat, node)
}

/** Sets a node's processing time per item. At 0, a node that is not paused handles its whole backlog at once. */
export function setProcessingTime(run: Run, seat: number, processingMs: number): void {
  const node = nodeAt(run, seat)
  if (node.processingMs === processingMs) return
  node.processingMs = processingMs
  if (processingMs === 0 && node.pausedAtMs === null) {
    node.processedAtMs = null
    drainBacklog(run, seat)
  }
  rescheduleTimers(run, seat)
}

/** Handles the backlog in order: all at once, or item by item if the node is slow. */
export function drainBacklog(run: Run, seat: number): void {
  const node = nodeAt(run, seat)
  if (node.processingMs > 0) {
    if (node.backlog.length > 0 && node.processedAtMs === null) scheduleProcessing(run, seat, node)
    return
  }
  const backlog = node.backlog
  node.backlog = []
  for (const item of backlog) handle(run, seat, item)
}
