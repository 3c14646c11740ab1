// One slider of a challenge, below the evidence that shares its axis.

import { useId, useMemo, useRef } from 'preact/hooks'
import type { EvidenceRow, Slider } from '#shared/challenges/challenge.ts'
import { percentileOf } from '#shared/challenges/statistics.ts'
import { texts } from '#text/challenges/page'
import { formatValue } from '../../model/challenge/format.ts'
import { shareOf } from '../../model/challenge/plot-layout.ts'
import { readFontScale } from '../../style/rem.ts'
import { useSize } from '../hooks/use-size.ts'
import { Icon } from '../icon.tsx'
import { toPercent } from './plot.tsx'

/** Irrational steps, whose multiples spread evenly over a square: the R2 sequence of Roberts, 2018. */
const SPREAD_STEP = { x: 0.754_877_666, y: 0.569_840_291 }
/** Equal counts are spread over this share of a step, so that their number shows. */
const COUNT_SPREAD = 0.24
/** A row with at most this many samples has larger dots. */
const FEW_SAMPLES_MAX = 40
/** As in board.css, at the default font size. */
const THUMB_WIDTH_PX = 56
const NUMBER_WIDTH_PX = 20

/** Describes the samples of a row to a screen reader. */
function describeSamples(slider: Slider, { samples }: EvidenceRow): string {
  const values = samples.map(({ value }) => value)
  const at = (percent: number): string => formatValue(slider, percentileOf(values, percent))
  return texts.samples({ count: samples.length, min: at(0), median: at(50), p90: at(90), max: at(100) })
}

function drawSamples({ ticks, step, unit }: Slider, row: EvidenceRow) {
  const spread = unit === 'count' ? COUNT_SPREAD * shareOf(ticks, (ticks[0] ?? 0) + step) : 0
  const markedLast = [...row.samples.entries()].toSorted(([, a], [, b]) => Number(a.isMarked) - Number(b.isMarked))
  const radius = row.samples.length > FEW_SAMPLES_MAX ? 2.5 : 3.75
  return (
    <svg aria-hidden="true">
      {markedLast.map(([index, { value, isMarked }]) => {
        const x = toPercent(shareOf(ticks, value) + spread * (((index * SPREAD_STEP.x + 0.5) % 1) - 0.5))
        const y = toPercent(0.1 + 0.8 * ((index * SPREAD_STEP.y + 0.5) % 1))
        return isMarked ? (
          <svg x={x} y={y}>
            <path d="M-1.4 -1.4l2.8 2.8m0 -2.8l-2.8 2.8" transform={`scale(${radius})`} />
          </svg>
        ) : (
          <circle cx={x} cy={y} r={radius} />
        )
      })}
    </svg>
  )
}

/** A row has hundreds of samples, which must not be drawn again while its slider moves. */
const Samples = ({ slider, row }: { slider: Slider; row: EvidenceRow }) =>
  useMemo(() => drawSamples(slider, row), [row])

/** Shades the side on which samples are at risk. It follows the slider, so that a move shows before it is run. */
function RiskyZone({ slider, row, value }: { slider: Slider; row: EvidenceRow; value: number }) {
  const { riskySide, limit } = row
  if (riskySide === undefined) return null
  // Counts that equal the slider's value are not at risk, and their dots lie on both sides of it.
  const margin = slider.unit === 'count' ? slider.step / 2 : 0
  const share = shareOf(slider.ticks, (limit ?? value) + (riskySide === 'above' ? margin : -margin))
  const style = riskySide === 'above' ? { left: toPercent(share), right: 0 } : { left: 0, right: toPercent(1 - share) }
  return (
    <span class={limit === undefined ? 'challenge-zone' : 'challenge-zone has-limit'} style={style} aria-hidden="true">
      {limit !== undefined && texts.limit({ value: formatValue(slider, limit) })}
    </span>
  )
}

/** Returns the runs whose numbers have room on the track, beside the thumb and the numbers of later runs. */
function listVisibleRuns(triedValues: readonly number[], value: number, toPx: (value: number) => number) {
  const visible: { number: number; tried: number }[] = []
  for (const [index, tried] of [...triedValues.entries()].toReversed()) {
    const distanceTo = (other: number): number => Math.abs(toPx(other) - toPx(tried))
    const isFree = visible.every(other => distanceTo(other.tried) >= NUMBER_WIDTH_PX)
    if (isFree && distanceTo(value) >= (THUMB_WIDTH_PX + NUMBER_WIDTH_PX) / 2)
      visible.push({ number: index + 1, tried })
  }
  return visible
}

interface EvidenceSliderProps {
  slider: Slider
  value: number
  onChange(value: number): void
  rows: readonly EvidenceRow[]
  /** Returns whether the run has met the objective that a row's marks count against. */
  isAccepted(row: EvidenceRow): boolean
  /** The caption that the slider above already shows. */
  sharedCaption: string | undefined
  /** This slider's value in each attempt, in order. */
  triedValues: readonly number[]
}

export function EvidenceSlider(props: EvidenceSliderProps) {
  const { slider, value, onChange, rows, sharedCaption, triedValues } = props
  const { label, min, max, step, ticks } = slider
  const id = useId()
  const trackRef = useRef<HTMLDivElement>(null)
  const { width } = useSize(trackRef)
  const toPx = (other: number): number => (width * shareOf(ticks, other)) / readFontScale()
  const leftOf = (other: number) => ({ left: toPercent(shareOf(ticks, other)) })
  return (
    <div class="challenge-slider" style={{ flexGrow: Math.max(1, rows.length) }}>
      {rows.length === 0 && <b>{label}</b>}
      {rows.map((row, index) => {
        const count = row.samples.filter(({ isMarked }) => isMarked).length
        return (
          <div class={props.isAccepted(row) ? 'challenge-row is-accepted' : 'challenge-row'}>
            <div class="challenge-caption">
              {index === 0 && <b class={rows.length > 1 ? 'is-heading' : undefined}>{label}</b>}
              <p id={`${id}-${index}`}>
                <span class={row.caption === sharedCaption ? 'sr-only' : undefined}>{row.caption}</span>{' '}
                {row.samples.length > 0 && <span class="sr-only">{describeSamples(slider, row)}</span>}{' '}
                {count > 0 && (
                  <strong>
                    <Icon name="cross" /> {row.describeMarked?.({ count })}
                  </strong>
                )}
              </p>
            </div>
            <div class="challenge-samples">
              {ticks.map(tick => (
                <i style={leftOf(tick)} />
              ))}
              <RiskyZone slider={slider} row={row} value={value} />
              <Samples slider={slider} row={row} />
              {row.limit === undefined && <i class="is-setting" style={leftOf(value)} />}
            </div>
          </div>
        )
      })}
      <div class="challenge-track" ref={trackRef}>
        <input
          aria-label={label}
          type="range"
          min={min}
          max={max}
          step={step}
          value={value}
          aria-valuetext={formatValue(slider, value)}
          aria-describedby={rows.map((_, index) => `${id}-${index}`).join(' ')}
          style={{ '--from': leftOf(min).left, '--to': leftOf(max).left }}
          onInput={event => onChange(event.currentTarget.valueAsNumber)}
        />
        <div aria-hidden="true">
          {ticks.map(tick => (
            <span class="challenge-tick" style={leftOf(tick)}>
              {formatValue(slider, tick)}
            </span>
          ))}
          {listVisibleRuns(triedValues, value, toPx).map(({ number, tried }) => (
            <span class="challenge-tried" style={leftOf(tried)}>
              {number}
            </span>
          ))}
          <span class="challenge-thumb" style={leftOf(value)}>
            {formatValue(slider, value)}
          </span>
        </div>
      </div>
    </div>
  )
}
