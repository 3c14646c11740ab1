import { useRef } from 'preact/hooks'
import type { SimMs } from '#shared/sim/model/types.ts'
import { useSize } from '../../../components/hooks/use-size.ts'
import { FUTURES } from '../../../model/what-if/what-if.ts'
import { texts as all } from '../../../texts/replay.ts'
import { formatClock } from '#shared/i18n/format.ts'

const texts = all.whatIf
const leftPx = 30
const rightPx = 12
const topPx = 8
const bottomPx = 20
const dotPx = 5

export interface FutureCurveProps {
  points: readonly { atMs: SimMs; percent: number }[]
  endMs: SimMs
  nowMs: SimMs
  noReturnMs: SimMs | null
  onSeek: (ms: SimMs) => void
}

/** Plots the percentage of violating futures against the fork time. Clicking seeks to that time. */
export function FutureCurve({ points, endMs, nowMs, noReturnMs, onSeek }: FutureCurveProps) {
  const place = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(place)
  const x = (ms: SimMs): number => leftPx + (ms / Math.max(1, endMs)) * (width - leftPx - rightPx)
  const y = (percent: number): number => topPx + (1 - percent / 100) * (height - topPx - bottomPx)
  const first = points[0]
  const last = points.at(-1)
  const near = points.findLast(({ atMs }) => atMs <= nowMs) ?? first
  const press = (event: PointerEvent): void => {
    const box = place.current?.getBoundingClientRect()
    if (box !== undefined)
      onSeek(
        Math.round(
          Math.max(0, Math.min(1, (event.clientX - box.left - leftPx) / (box.width - leftPx - rightPx))) * endMs,
        ),
      )
  }
  const late = noReturnMs !== null && x(noReturnMs) > (width * 2) / 3
  return (
    <div class="future-curve" ref={place}>
      {width > 0 && height > 0 && (
        <svg
          width={width}
          height={height}
          role="img"
          aria-label={
            first === undefined || last === undefined ? texts.none : texts.curveLabel(first.percent, last.percent)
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
              <line class="future-line" x1={leftPx} x2={width - rightPx} y1={y(percent)} y2={y(percent)} />
              <text class="future-text" x={leftPx - 6} y={y(percent) + 4} text-anchor="end">
                {percent}
              </text>
            </g>
          ))}
          {noReturnMs !== null && (
            <g>
              <rect
                x={x(noReturnMs)}
                y={topPx}
                width={Math.max(0, width - rightPx - x(noReturnMs))}
                height={Math.max(0, height - topPx - bottomPx)}
                fill="url(#future-hatch)"
                opacity="0.5"
              />
              <line
                class="future-no-return"
                x1={x(noReturnMs)}
                x2={x(noReturnMs)}
                y1={topPx}
                y2={height - bottomPx + 4}
              />
              <text
                class="future-words"
                x={x(noReturnMs) + (late ? -6 : 6)}
                y={(height - bottomPx) * 0.55}
                text-anchor={late ? 'end' : 'start'}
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
              .map(({ atMs, percent }, at) => `${at === 0 ? 'M' : 'L'}${x(atMs).toFixed(1)} ${y(percent).toFixed(1)}`)
              .join('')}
          />
          <line class="space-cursor" x1={x(nowMs)} x2={x(nowMs)} y1={topPx - 4} y2={height - bottomPx + 4} />
          {near !== undefined && <circle class="future-dot" cx={x(nowMs)} cy={y(near.percent)} r={dotPx} />}
        </svg>
      )}
    </div>
  )
}

/** Shows one square per future: hatched if it has a violation, solid if not, and outlined while pending. */
export function FutureGrid({ of, broken }: { of: number; broken: number }) {
  return (
    <>
      <div class="future-grid" aria-hidden="true">
        {Array.from({ length: FUTURES }, (_, at) => (
          <i key={at} class={at < broken ? 'is-broken' : at < of ? 'is-held' : ''} />
        ))}
      </div>
      <p>{of === 0 ? texts.none : <b>{texts.breakHold(broken, of - broken)}</b>}</p>
    </>
  )
}
