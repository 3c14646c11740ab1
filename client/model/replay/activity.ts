import type { Fact } from '#shared/sim/model/facts.ts'
import type { SimMs } from '#shared/sim/model/types.ts'

/** Counts the facts in each of `columns` equal parts of a time range. */
export function activityHistogram(
  facts: readonly Pick<Fact, 'atMs'>[],
  fromMs: SimMs,
  toMs: SimMs,
  columns: number,
): number[] {
  const bars = Array.from({ length: columns }, () => 0)
  for (const { atMs } of facts) {
    if (atMs < fromMs || atMs > toMs) continue
    const column = Math.min(columns - 1, Math.floor(((atMs - fromMs) / Math.max(1, toMs - fromMs)) * columns))
    bars[column] = (bars[column] ?? 0) + 1
  }
  return bars
}

/** A longer round is shown one part at a time, with an overview below. */
export const LONG_ROUND_MS = 600_000
export const TIMELINE_PART_MS = 300_000

/** Returns the part of a long round that contains `nowMs`. Parts are fixed, so the timeline does not scroll. */
export function timelinePartAt(nowMs: SimMs, endMs: SimMs): { fromMs: SimMs; toMs: SimMs } {
  const last = Math.max(0, Math.ceil(endMs / TIMELINE_PART_MS) - 1)
  const part = Math.min(last, Math.floor(nowMs / TIMELINE_PART_MS))
  return {
    fromMs: part * TIMELINE_PART_MS,
    toMs: Math.max(part * TIMELINE_PART_MS + 1, Math.min(endMs, (part + 1) * TIMELINE_PART_MS)),
  }
}
