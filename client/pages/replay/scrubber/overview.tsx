import { useMemo, useRef } from 'preact/hooks'
import type { SimMs } from '#shared/sim/model/types.ts'
import { useSize } from '../../../components/hooks/use-size.ts'
import { activityHistogram } from '../../../model/replay/activity.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { texts as all } from '#text/replay'

const texts = all.scrub
const COLUMN_PX = 5
const BARS_PX = 14

/** Returns an SVG path for a histogram that is `widthPx` wide and `BARS_PX` high. */
function histogramPath(bars: readonly number[], widthPx: number): string {
  const maxCount = Math.max(1, ...bars)
  const step = widthPx / Math.max(1, bars.length)
  return bars
    .map((count, index) =>
      count === 0
        ? ''
        : `M${(index * step).toFixed(1)} ${BARS_PX}V${(BARS_PX - (count / maxCount) * BARS_PX).toFixed(1)}h${Math.max(1, step - 1).toFixed(1)}V${BARS_PX}z`,
    )
    .join('')
}

/** A histogram of facts along the bottom of a timeline. */
export function ActivityBars({ round, fromMs, toMs }: { round: ReplayRound; fromMs: SimMs; toMs: SimMs }) {
  const container = useRef<HTMLDivElement>(null)
  const { width } = useSize(container)
  const path = useMemo(
    () =>
      histogramPath(
        activityHistogram(round.replayed.facts, fromMs, toMs, Math.max(1, Math.floor(width / COLUMN_PX))),
        width,
      ),
    [round, fromMs, toMs, width],
  )
  return (
    <div class="activity" ref={container} aria-hidden="true">
      <svg width={width} height={BARS_PX}>
        <path d={path} />
      </svg>
    </div>
  )
}

/**
 * A clickable strip for the whole of a long round, which outlines the part shown above. Keyboard users seek with the
 * slider above.
 */
export function TimelineOverview({
  round,
  part,
  nowMs,
  markerTimes,
  onSeek,
}: {
  round: ReplayRound
  part: { fromMs: SimMs; toMs: SimMs }
  nowMs: SimMs
  markerTimes: readonly SimMs[]
  onSeek: (ms: SimMs) => void
}) {
  const container = useRef<HTMLDivElement>(null)
  const { endMs } = round
  const percent = (ms: SimMs): string => `${Math.max(0, Math.min(1, ms / Math.max(1, endMs))) * 100}%`
  const seek = (event: PointerEvent): void => {
    const box = container.current?.getBoundingClientRect()
    if (box !== undefined) onSeek(Math.round(Math.max(0, Math.min(1, (event.clientX - box.left) / box.width)) * endMs))
  }
  return (
    <div
      class="overview"
      ref={container}
      role="img"
      aria-label={texts.overview({ violations: round.violations.length })}
      onPointerDown={event => {
        event.currentTarget.setPointerCapture(event.pointerId)
        seek(event)
      }}
      onPointerMove={event => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) seek(event)
      }}
    >
      <ActivityBars round={round} fromMs={0} toMs={endMs} />
      {round.bands.map(band => (
        <i
          key={band.key}
          class="overview-band"
          style={{ left: percent(band.fromMs), width: `calc(${percent(band.toMs)} - ${percent(band.fromMs)})` }}
        />
      ))}
      {round.violations.map(({ n, atMs }) => (
        <i key={n} class="overview-violation" style={{ left: percent(atMs) }} />
      ))}
      {markerTimes.map(ms => (
        <i key={ms} class="overview-mark" style={{ left: percent(ms) }} />
      ))}
      <i
        class="overview-part"
        style={{ left: percent(part.fromMs), width: `calc(${percent(part.toMs)} - ${percent(part.fromMs)})` }}
      />
      <i class="overview-cursor" style={{ left: percent(nowMs) }} />
    </div>
  )
}
