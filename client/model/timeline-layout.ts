/** A time interval on a round's timeline. */
export interface TimeBand {
  key: string
  label: string
  fromMs: number
  toMs: number
}

/** Width of a violation marker. */
const MARKER_PX = 25

/** The least width of a band, with the gap to the next. */
const BAND_PX_MIN = 8

/**
 * Puts each band in the first row in which it touches no earlier band. If there is none, an earlier band of the last
 * row grows to include it, and counts it in `more`.
 */
export function placeBands<B extends Pick<TimeBand, 'fromMs' | 'toMs'>>(
  bands: readonly B[],
  msPerPx: number,
  rowsMax: number,
): { band: B; row: number; toMs: number; more: number }[] {
  const placed: { band: B; row: number; toMs: number; more: number }[] = []
  const lastInRow: typeof placed = []
  for (const band of bands.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const free = lastInRow.findIndex(
      last => Math.max(last.toMs, last.band.fromMs + BAND_PX_MIN * msPerPx) <= band.fromMs,
    )
    const row = free === -1 ? Math.min(lastInRow.length, rowsMax - 1) : free
    const touched = free === -1 ? lastInRow[row] : undefined
    if (touched === undefined) placed.push((lastInRow[row] = { band, row, toMs: band.toMs, more: 0 }))
    else Object.assign(touched, { toMs: Math.max(touched.toMs, band.toMs), more: touched.more + 1 })
  }
  return placed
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
