import { schedule } from '../engine/context.ts'
import type { Run } from '../model/run.ts'
import type { NodeWorld, BacklogItem } from '../model/world.ts'

/** Returns whether the node is paused or slow, so that new work goes to its backlog. */
export const isPausedOrSlow = (node: NodeWorld): boolean => node.pausedAtMs !== null || node.processingMs > 0

/** Schedules the completion of a slow node's first backlog item. */
export function scheduleProcessing(run: Run, seat: number, node: NodeWorld): void {
  node.processedAtMs = run.world.nowMs + node.processingMs
  schedule(run, node.processedAtMs, { kind: 'work', seat })
}

/** Appends an item to the node's backlog, and starts processing if the node is idle and not paused. */
export function addToBacklog(run: Run, seat: number, node: NodeWorld, item: BacklogItem): void {
  node.backlog.push(item)
  if (node.pausedAtMs === null && node.processedAtMs === null) scheduleProcessing(run, seat, node)
}
