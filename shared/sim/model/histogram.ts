/** A histogram of durations, as plain JSON. Bucket `n` counts the durations that round up to `n * BUCKET_MS`. */
export interface Histogram {
  count: number
  buckets: { [bucket: string]: number }
}

export const BUCKET_MS = 50

export const createHistogram = (): Histogram => ({ count: 0, buckets: {} })

export function recordDuration(histogram: Histogram, durationMs: number): void {
  const bucket = String(Math.max(1, Math.ceil(durationMs / BUCKET_MS)))
  histogram.buckets[bucket] = (histogram.buckets[bucket] ?? 0) + 1
  histogram.count++
}

/** Returns a nearest-rank percentile, rounded up to the end of its bucket, or null if the histogram is empty. */
export function percentileMs({ count, buckets }: Histogram, percent: number): number | null {
  let remaining = Math.ceil((count * percent) / 100)
  if (remaining === 0) return null
  const ascending = Object.keys(buckets)
    .map(Number)
    .toSorted((a, b) => a - b)
  for (const bucket of ascending) {
    remaining -= buckets[bucket] ?? 0
    if (remaining <= 0) return bucket * BUCKET_MS
  }
  return null
}
