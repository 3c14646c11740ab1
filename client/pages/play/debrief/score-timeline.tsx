import { faultTitle } from '../../../localized/fact-text.ts'
import { texts } from '../../../texts/debrief.ts'
import { TIMELINE_STEPS } from '#shared/analysis/earned.ts'
import type { Moment } from '#shared/debrief/moments.ts'
import type { Par } from '#shared/report/par.ts'
import type { Debrief } from '#shared/debrief/debrief.ts'
import { formatClock } from '#shared/i18n/format.ts'

/** Minimum range of the y axis, in points, so that a single client request appears as a small step. */
const SCORE_SPAN_MIN = 6
/** Minimum distance between numbered markers, in percent of the width, so that they do not overlap. */
const MARKER_GAP_MIN = 2.4

/** Plots the cluster's score relative to par over time, with the numbered moments on the curve. */
export function ScoreTimeline({
  debrief: { earned, endMs, faults },
  par,
  moments,
}: {
  debrief: Debrief
  par: Par | null
  moments: readonly Moment[]
}) {
  const differences = [0, ...earned.timeline.map((total, step) => total - (par?.timeline[step] ?? total))]
  const high = Math.max(SCORE_SPAN_MIN / 2, ...differences)
  const low = Math.min(-SCORE_SPAN_MIN / 2, ...differences)
  const xOf = (ms: number): number => Math.min(100, (100 * ms) / Math.max(1, endMs))
  const yOf = (points = 0): number => (100 * (high - points)) / (high - low)
  const markerX = (index: number): number =>
    Math.min(...moments.slice(index).map(({ atMs }, offset) => xOf(atMs) - offset * MARKER_GAP_MIN))
  const tickMs = 60_000 * Math.max(1, Math.ceil(endMs / 360_000))
  // Omit long-lasting faults, which would hide the short ones.
  const events = faults.filter(({ atMs, durationMs }) => (durationMs ?? endMs - atMs) <= 90_000)
  return (
    <div class="course" role="img" aria-label={texts.moment.course}>
      <div class="course-line">
        <svg viewBox="0 0 100 100" preserveAspectRatio="none">
          <path class="course-par" d={`M0 ${yOf(0)}H100`} />
          {par !== null && (
            <path
              class="course-own"
              d={`M0 ${yOf(0)}${differences.map((points, step) => `H${(100 * Math.max(0, step - 0.5)) / TIMELINE_STEPS}V${yOf(points)}`).join('')}H100`}
            />
          )}
        </svg>
        <small style={{ top: `${yOf(0)}%` }}>{texts.projector.par}</small>
        {moments.map(({ atMs }, index) => (
          <b
            class="moment-number"
            style={{
              left: `${markerX(index)}%`,
              top: `${yOf(differences[Math.ceil((xOf(atMs) * TIMELINE_STEPS) / 100)])}%`,
            }}
          >
            {index + 1}
          </b>
        ))}
      </div>
      <div class="course-axis">
        {events.length > 0 && <small>{texts.moment.faults}</small>}
        {events.map(({ atMs, durationMs, type }) => (
          <i
            title={faultTitle(type)}
            style={{ left: `${xOf(atMs)}%`, right: `${100 - xOf(atMs + (durationMs ?? endMs))}%` }}
          />
        ))}
        {Array.from({ length: Math.floor(endMs / tickMs) + 1 }, (_, n) => (
          <time class="mono" style={{ left: `${xOf(n * tickMs)}%` }}>
            {formatClock(n * tickMs, 'm:ss')}
          </time>
        ))}
      </div>
    </div>
  )
}
