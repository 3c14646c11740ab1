import { offsetAt, createClock } from '../sim/engine/clock.ts'
import type { Clock } from '../sim/model/world.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { NodeId, SimMs } from '../sim/model/types.ts'

/** Reconstructs each node's clock offset at any time, from the facts. */
export interface ClockTracker {
  add(fact: Fact): void
  /** Returns how far the node's clock is ahead of true time, including its initial offset. */
  offsetMs(node: NodeId, nowMs: SimMs): number
  /** Returns the part of the offset that faults caused. */
  faultOffsetMs(node: NodeId, nowMs: SimMs): number
}

/** `initialOffsetsMs` holds each clock's offset at the start of the round, by seat. */
export function trackClocks(nodes: readonly NodeId[], initialOffsetsMs: readonly number[]): ClockTracker {
  const clocks = new Map<NodeId, Clock[]>(nodes.map((id, seat) => [id, [createClock(initialOffsetsMs[seat] ?? 0)]]))
  const offsetMs = (node: NodeId, nowMs: SimMs): number => {
    const clock = clocks.get(node)?.findLast(segment => segment.sinceMs <= nowMs)
    return clock === undefined ? 0 : offsetAt(clock, nowMs)
  }
  return {
    offsetMs,
    faultOffsetMs: (node, nowMs) => offsetMs(node, nowMs) - (initialOffsetsMs[nodes.indexOf(node)] ?? 0),
    add(fact) {
      if (fact.kind === 'clock-changed')
        clocks.get(fact.node)?.push({ offsetMs: fact.offsetMs, driftPpm: fact.driftPpm, sinceMs: fact.atMs })
    },
  }
}
