import { clocksSeen } from '../analysis/clock-skew.ts'
import type { NodeId, SimMs } from '../sim/model/types.ts'
import type { Watch } from './watch.ts'

/**
 * How far clocks were apart, and from true time. Between two bends clocks drift evenly, so the extremes stand where one
 * is bent, before and after, and at the end; since clocks show whole ms, a difference may be one more in between.
 */
export function watchSkew(
  nodes: readonly NodeId[],
  startMs: readonly number[],
): Watch<{ skewMs: number; offsets: { [node: NodeId]: number } }> {
  const clocks = clocksSeen(nodes, startMs)
  const offsets: { [node: NodeId]: number } = Object.fromEntries(nodes.map(id => [id, 0]))
  let skewMs = 0
  const look = (atMs: SimMs): void => {
    const now = nodes.map(id => clocks.offsetMs(id, atMs))
    skewMs = Math.max(skewMs, Math.max(...now) - Math.min(...now))
    for (const [seat, id] of nodes.entries())
      if (Math.abs(now[seat] ?? 0) > Math.abs(offsets[id] ?? 0)) offsets[id] = now[seat] ?? 0
  }
  look(0)
  return {
    take(fact) {
      if (fact.kind !== 'clock-bent') return
      look(fact.atMs)
      clocks.add(fact)
      look(fact.atMs)
    },
    result(endMs) {
      look(endMs)
      return { skewMs, offsets }
    },
  }
}
