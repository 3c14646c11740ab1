import { schedule } from '../engine/context.ts'
import type { Run } from '../model/run.ts'
import type { NodeWorld, Held } from '../model/world.ts'

/** Returns whether the node is paused or slow, so that new work goes to its backlog. */
export const waits = (node: NodeWorld): boolean => node.pausedAtMs !== null || node.workMs > 0

/** Schedules the completion of a slow node's first backlog item. */
export function workLater(run: Run, seat: number, node: NodeWorld): void {
  node.workAtMs = run.world.nowMs + node.workMs
  schedule(run, node.workAtMs, { kind: 'work', seat })
}

/** Appends an item to the node's backlog, and starts processing if the node is idle and not paused. */
export function putOff(run: Run, seat: number, node: NodeWorld, one: Held): void {
  node.held.push(one)
  if (node.pausedAtMs === null && node.workAtMs === null) workLater(run, seat, node)
}
