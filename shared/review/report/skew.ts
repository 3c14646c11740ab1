import { trackClocks } from '../../analysis/clock-skew.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { ReportPartWatcher } from './watch.ts'

/**
 * Measures the maximum skew between clocks and each clock's largest offset. Clocks drift linearly between adjustments,
 * so it is enough to sample just before and after each one, and at the end. Clocks show whole ms, so the skew in
 * between may be 1 ms larger.
 */
export function watchSkew(
  nodes: readonly NodeId[],
  initialOffsetsMs: readonly number[],
): ReportPartWatcher<{ skewMs: number; offsets: { [node: NodeId]: number } }> {
  const clocks = trackClocks(nodes, initialOffsetsMs)
  const offsets: { [node: NodeId]: number } = Object.fromEntries(nodes.map(id => [id, 0]))
  let skewMs = 0
  const sample = (atMs: SimMs): void => {
    const now = nodes.map(id => clocks.offsetMs(id, atMs))
    skewMs = Math.max(skewMs, Math.max(...now) - Math.min(...now))
    for (const [seat, id] of nodes.entries())
      if (Math.abs(now[seat] ?? 0) > Math.abs(offsets[id] ?? 0)) offsets[id] = now[seat] ?? 0
  }
  sample(0)
  return {
    onFact(fact) {
      if (fact.kind !== 'clock-changed') return
      sample(fact.atMs)
      clocks.add(fact)
      sample(fact.atMs)
    },
    result(endMs) {
      sample(endMs)
      return { skewMs, offsets }
    },
  }
}
