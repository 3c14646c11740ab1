import { useRef } from 'preact/hooks'
import type { SimMs } from '#shared/sim/model/types.ts'
import { useSize } from '../../../components/hooks/use-size.ts'
import { FUTURE_COUNT } from '../../../model/what-if/what-if.ts'
import { texts as all } from '#text/replay'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.whatIf
const MARGIN_LEFT_PX = 30
const MARGIN_RIGHT_PX = 12
const MARGIN_TOP_PX = 8
const MARGIN_BOTTOM_PX = 20
const DOT_PX = 5

export interface FutureCurveProps {
  points: readonly { atMs: SimMs; percent: number }[]
  endMs: SimMs
  nowMs: SimMs
  noReturnMs: SimMs | null
  onSeek: (ms: SimMs) => void
}

/**
 * Plots the percentage of futures (simulated continuations of the round) that have a violation, against the time at
 * which they fork from the round. Clicking seeks to that time.
 */
export function FutureCurve({ points, endMs, nowMs, noReturnMs, onSeek }: FutureCurveProps) {
  const container = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(container)
  const x = (ms: SimMs): number =>
    MARGIN_LEFT_PX + (ms / Math.max(1, endMs)) * (width - MARGIN_LEFT_PX - MARGIN_RIGHT_PX)
  const y = (percent: number): number =>
    MARGIN_TOP_PX + (1 - percent / 100) * (height - MARGIN_TOP_PX - MARGIN_BOTTOM_PX)
  const first = points[0]
  const last = points.at(-1)
  const pointAtCursor = points.findLast(({ atMs }) => atMs <= nowMs) ?? first
  const press = (event: PointerEvent): void => {
    const box = container.current?.getBoundingClientRect()
    if (box !== undefined)
      onSeek(
        Math.round(
          Math.max(
            0,
            Math.min(1, (event.clientX - box.left - MARGIN_LEFT_PX) / (box.width - MARGIN_LEFT_PX - MARGIN_RIGHT_PX)),
          ) * endMs,
        ),
      )
  }
  const isLabelOnLeft = noReturnMs !== null && x(noReturnMs) > (width * 2) / 3
  return (
    <div class="future-curve" ref={container}>
      {width > 0 && height > 0 && (
        <svg
          width={width}
          height={height}
          viewBox={`0 0 ${width} ${height}`}
          role="img"
          aria-label={
            first === undefined || last === undefined
              ? texts.none
              : texts.curveLabel({ from: first.percent, to: last.percent })
          }
          onPointerDown={press}
        >
          <defs>
            <pattern id="future-hatch" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
              <path d="M0 0V7" stroke="var(--fault)" stroke-width="1.2" />
            </pattern>
          </defs>
          {[0, 50, 100].map(percent => (
            <g key={percent}>
              <line
                class="future-line"
                x1={MARGIN_LEFT_PX}
                x2={width - MARGIN_RIGHT_PX}
                y1={y(percent)}
                y2={y(percent)}
              />
              <text class="future-text" x={MARGIN_LEFT_PX - 6} y={y(percent) + 4} text-anchor="end">
                {percent}
              </text>
            </g>
          ))}
          {noReturnMs !== null && (
            <g>
              <rect
                x={x(noReturnMs)}
                y={MARGIN_TOP_PX}
                width={Math.max(0, width - MARGIN_RIGHT_PX - x(noReturnMs))}
                height={Math.max(0, height - MARGIN_TOP_PX - MARGIN_BOTTOM_PX)}
                fill="url(#future-hatch)"
                opacity="0.5"
              />
              <line
                class="future-no-return"
                x1={x(noReturnMs)}
                x2={x(noReturnMs)}
                y1={MARGIN_TOP_PX}
                y2={height - MARGIN_BOTTOM_PX + 4}
              />
              <text
                class="future-words"
                x={x(noReturnMs) + (isLabelOnLeft ? -6 : 6)}
                y={(height - MARGIN_BOTTOM_PX) * 0.55}
                text-anchor={isLabelOnLeft ? 'end' : 'start'}
              >
                {texts.noReturn}
              </text>
              <text class="future-text future-fault" x={x(noReturnMs)} y={height - 5} text-anchor="middle">
                {formatClock(noReturnMs, 'm:ss')}
              </text>
            </g>
          )}
          <path
            class="future-path"
            d={points
              .map(
                ({ atMs, percent }, index) =>
                  `${index === 0 ? 'M' : 'L'}${x(atMs).toFixed(1)} ${y(percent).toFixed(1)}`,
              )
              .join('')}
          />
          <line
            class="space-cursor"
            x1={x(nowMs)}
            x2={x(nowMs)}
            y1={MARGIN_TOP_PX - 4}
            y2={height - MARGIN_BOTTOM_PX + 4}
          />
          {pointAtCursor !== undefined && (
            <circle class="future-dot" cx={x(nowMs)} cy={y(pointAtCursor.percent)} r={DOT_PX} />
          )}
        </svg>
      )}
    </div>
  )
}

/** Shows one square per future: hatched if it has a violation, solid if not, and outlined while pending. */
export function FutureGrid({ total, violated }: { total: number; violated: number }) {
  return (
    <>
      <div class="future-grid" aria-hidden="true">
        {Array.from({ length: FUTURE_COUNT }, (_, index) => (
          <i key={index} class={index < violated ? 'is-broken' : index < total ? 'is-held' : ''} />
        ))}
      </div>
      <p>{total === 0 ? texts.none : <b>{texts.breakHold({ broken: violated, hold: total - violated })}</b>}</p>
    </>
  )
}
