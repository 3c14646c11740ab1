/** A time interval on a round's timeline. */
export interface TimeBand {
  key: string
  label: string
  fromMs: number
  toMs: number
  kind: 'ran' | 'planned'
}

/** Width of a violation marker. */
const MARKER_PX = 25

/** Assigns each band to the first row in which it overlaps no earlier band. */
export function assignBandRows(bands: readonly Pick<TimeBand, 'fromMs' | 'toMs'>[]): number[] {
  const ends: number[] = []
  return bands.map(band => {
    const free = ends.findIndex(endMs => endMs <= band.fromMs)
    const row = free === -1 ? ends.length : free
    ends[row] = band.toMs
    return row
  })
}

/** Groups markers that would overlap. Nothing is grouped while `widthPx` is 0 (not measured yet). */
export function groupViolationMarkers<B extends { atMs: number }>(
  violations: readonly B[],
  durationMs: number,
  widthPx: number,
): { first: B; more: number }[] {
  const groups: { first: B; more: number }[] = []
  for (const violation of violations) {
    const last = groups.at(-1)
    if (
      last !== undefined &&
      widthPx > 0 &&
      ((violation.atMs - last.first.atMs) / Math.max(1, durationMs)) * widthPx < MARKER_PX
    )
      last.more++
    else groups.push({ first: violation, more: 0 })
  }
  return groups
}

/** Returns the ticks of a round's time axis: one for each minute, or for every ten in a long round. */
export function timelineTicks(endMs: number): { atMs: number; label: string }[] {
  const intervalMs = endMs > 1_200_000 ? 600_000 : 60_000
  return Array.from({ length: Math.floor(endMs / intervalMs) + 1 }, (_, n) => ({
    atMs: n * intervalMs,
    label: `${(n * intervalMs) / 60_000}:00`,
  }))
}
