import type { Fact } from '#shared/sim/model/facts.ts'
import type { SimMs } from '#shared/sim/model/types.ts'

/** How many facts fall into each of `columns` equal parts of a stretch of a round; facts in order. */
export function activityOf(
  facts: readonly Pick<Fact, 'atMs'>[],
  fromMs: SimMs,
  toMs: SimMs,
  columns: number,
): number[] {
  const bars = Array.from({ length: columns }, () => 0)
  for (const { atMs } of facts) {
    if (atMs < fromMs || atMs > toMs) continue
    const at = Math.min(columns - 1, Math.floor(((atMs - fromMs) / Math.max(1, toMs - fromMs)) * columns))
    bars[at] = (bars[at] ?? 0) + 1
  }
  return bars
}

/** A round longer than this is shown in parts, with the whole below. */
export const LONG_MS = 600_000
/** So long is a part. */
export const PART_MS = 300_000

/** The part of a long round in which a time lies: parts follow each other, so that nothing moves until the next one. */
export function partAt(nowMs: SimMs, endMs: SimMs): { fromMs: SimMs; toMs: SimMs } {
  const last = Math.max(0, Math.ceil(endMs / PART_MS) - 1)
  const part = Math.min(last, Math.floor(nowMs / PART_MS))
  return { fromMs: part * PART_MS, toMs: Math.max(part * PART_MS + 1, Math.min(endMs, (part + 1) * PART_MS)) }
}
