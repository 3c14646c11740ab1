import { formatClock } from '#shared/i18n/format.ts'
import type { TimeBand } from '../../model/timeline-layout.ts'
import type { ComponentChildren } from 'preact'
import { toRem } from '../../style/rem.ts'
import { useRef } from 'preact/hooks'
import { groupViolationMarkers, placeBands } from '../../model/timeline-layout.ts'
import { texts } from '#text/common'
import { Icon } from '../icon.tsx'
import { ViolationGlyph } from '../stage/glyphs.tsx'
import { useSize } from '../hooks/use-size.ts'
import { readKey } from '../../model/read-key.ts'

interface TimelineMark {
  atMs: number
  label: string
}

export interface TimelineProps {
  durationMs: number
  bands: readonly TimeBand[]
  violations?: readonly TimelineMark[]
  /** In time order. */
  mistakes?: readonly TimelineMark[]
  cursorMs?: number | null
  ticks?: readonly TimelineMark[]
  /** Makes the cursor a slider. The arrow keys move it by 1 s, Page Up and Page Down by 10 s. */
  onSeek?: (atMs: number) => void
  label?: string
  /** The maximum number of rows of bands. Further overlapping bands are joined in the last row. */
  rowsMax?: number
}

const tickWidthPx = 44
/** Keeps every n-th of a list of evenly spaced ticks, so that their labels do not overlap. */
function thinTicks<T extends { atMs: number }>(ticks: readonly T[], msPerPx: number): readonly T[] {
  const spacingMs = (ticks[1]?.atMs ?? 0) - (ticks[0]?.atMs ?? 0)
  const stride =
    spacingMs <= 0 ? 1 : ([1, 2, 5, 10, 20, 30].find(count => count * spacingMs >= tickWidthPx * msPerPx) ?? 60)
  return ticks.filter(({ atMs }) => Math.round(atMs / Math.max(1, spacingMs)) % stride === 0)
}

/**
 * A round's timeline. Hatched bands are faults, crosses are mistakes, and cracked rings are invariant violations.
 */
export function Timeline({
  durationMs,
  bands: allBands,
  violations: allViolations = [],
  mistakes = [],
  cursorMs = null,
  ticks: allTicks = [],
  onSeek,
  label = texts.timeline,
  rowsMax = Infinity,
}: TimelineProps) {
  const container = useRef<HTMLDivElement>(null)
  const { width } = useSize(container)
  const isVisible = ({ atMs }: { atMs: number }) => atMs <= durationMs
  const bands = allBands.filter(band => band.fromMs <= durationMs)
  const violations = allViolations.filter(isVisible)
  const ticks = thinTicks(allTicks, durationMs / Math.max(1, width)).filter(isVisible)
  const percent = (atMs: number) => `${Math.max(0, Math.min(1, atMs / Math.max(1, durationMs))) * 100}%`
  const placed = placeBands(bands, width > 0 ? durationMs / width : 0, rowsMax)
  const rowCount = Math.max(1, ...placed.map(({ row }) => row + 1))
  const seek = (event: PointerEvent) => {
    if (!onSeek || !(event.currentTarget instanceof HTMLElement)) return
    const box = event.currentTarget.getBoundingClientRect()
    onSeek(Math.round(Math.max(0, Math.min(1, (event.clientX - box.left) / box.width)) * durationMs))
  }
  const renderMarker = (className: string, glyph: ComponentChildren, mark: TimelineMark, more = 0) => {
    const text = more === 0 ? mark.label : texts.andMore({ label: mark.label, more })
    return (
      <span class={className} style={{ left: percent(mark.atMs) }} role="img" aria-label={text} title={text}>
        {glyph}
      </span>
    )
  }
  const seekMsByKey: Record<string, number> = { ArrowLeft: -1000, ArrowRight: 1000, PageDown: -10_000, PageUp: 10_000 }
  return (
    <div
      class="timeline"
      ref={container}
      style={{ '--rows': rowCount }}
      onPointerDown={event => {
        if (onSeek) {
          event.currentTarget.setPointerCapture(event.pointerId)
          seek(event)
        }
      }}
      onPointerMove={event => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) seek(event)
      }}
    >
      {placed.map(({ band, row, toMs, more }) => {
        const text = more === 0 ? band.label : texts.andMore({ label: band.label, more })
        const style = {
          left: percent(band.fromMs),
          width: `calc(${percent(toMs)} - ${percent(band.fromMs)})`,
          top: toRem(row * 18),
        }
        return (
          <span key={band.key} class="band" title={text} style={style}>
            <i>{text}</i>
          </span>
        )
      })}
      <span class="timeline-axis" />
      {ticks.map(tick => (
        <span class="timeline-tick" style={{ left: percent(tick.atMs) }}>
          {tick.label}
        </span>
      ))}
      {cursorMs !== null && (
        <span
          class="timeline-cursor"
          style={{ left: percent(cursorMs) }}
          {...(onSeek
            ? ({
                role: 'slider',
                tabIndex: 0,
                'aria-label': label,
                'aria-valuemin': 0,
                'aria-valuemax': Math.round(durationMs / 1000),
                'aria-valuenow': Math.round(cursorMs / 1000),
                'aria-valuetext': formatClock(cursorMs),
              } as const)
            : { 'aria-hidden': true })}
          onKeyDown={event => {
            const step = seekMsByKey[readKey(event)]
            if (step !== undefined && onSeek) {
              event.preventDefault()
              event.stopPropagation()
              onSeek(Math.max(0, Math.min(durationMs, cursorMs + step)))
            }
          }}
        />
      )}
      {groupViolationMarkers(violations, durationMs, width).map(({ first, more }) =>
        renderMarker('violation-mark', <ViolationGlyph />, first, more),
      )}
      {groupViolationMarkers(mistakes.filter(isVisible), durationMs, width).map(({ first, more }) =>
        renderMarker('mistake-mark', <Icon name="cross" sizePx={14} />, first, more),
      )}
    </div>
  )
}
