// The plot of a challenge's trade-off. All its sizes follow the font size, so it serves a phone and a projector.

import { useRef } from 'preact/hooks'
import { harderOf } from '#shared/challenges/challenge.ts'
import type { Challenge, GoalMetric } from '#shared/challenges/challenge.ts'
import type { ChallengeAttempt } from '#shared/sim/model/challenge.ts'
import { overlaps } from '#shared/sim/model/view/board.ts'
import type { Bounds } from '#shared/sim/model/view/board.ts'
import { texts } from '#text/challenges/page'
import { formatValue } from '../../model/challenge/format.ts'
import type { Verdict } from '../../model/challenge/format.ts'
import {
  alignmentOf,
  goalSpanOf,
  leaderEndOf,
  liesOnOutline,
  placeGoalName,
  placeLabels,
  separateMarks,
  shareOf,
  shareOfMetric,
} from '../../model/challenge/plot-layout.ts'
import type { Position } from '../../model/challenge/plot-layout.ts'
import { useSize } from '../hooks/use-size.ts'
import { Icon } from '../icon.tsx'
import './plot.css'

export interface PlotPoint {
  values: ChallengeAttempt['values']
  verdict: Verdict
  /** Is drawn in the mark, in place of the verdict's symbol. */
  number?: number | undefined
  /** The label's lines. The first is bold. */
  lines: readonly string[]
  /** The whole point as text, for a screen reader. */
  description: string
  /** A `current` point is highlighted, and a `faint` one is smaller. */
  emphasis?: 'current' | 'faint' | undefined
  /** Makes the point a button. */
  onSelect?: () => void
}

export const toPercent = (share: number): string => `${100 * share}%`

/** The symbol of a verdict. Its shape differs as well as its colour. */
export function VerdictMark({ verdict, number }: Pick<PlotPoint, 'verdict' | 'number'>) {
  return (
    <span class={`challenge-mark is-${verdict}`} aria-hidden="true">
      {number ?? (verdict !== 'missed' && <Icon name={verdict === 'won' ? 'check' : 'cut'} />)}
    </span>
  )
}

/** Returns a line with the values that are missing or beyond their axes, and so are drawn on the plot's edge. */
function describeEdges({ goal }: Pick<Challenge, 'goal'>, point: PlotPoint): string[] {
  const values = goal.flatMap((metric, axis) => {
    const value = point.values[axis] ?? null
    const isWithin = value !== null && value >= Math.min(...metric.ticks) && value <= Math.max(...metric.ticks)
    return isWithin ? [] : formatValue(metric, value)
  })
  return values.length === 0 ? [] : [texts.plot.beyond({ values })]
}

/** Returns the place of the region that meets the objectives of both metrics. */
function insetOf(xMetric: GoalMetric, yMetric: GoalMetric) {
  const [left, right] = goalSpanOf(xMetric)
  const [bottom, top] = goalSpanOf(yMetric)
  return { inset: [1 - top, 1 - right, bottom, left].map(toPercent).join(' ') }
}

const styleOfBox = ({ left, top, right }: Bounds) => ({
  left: `${left}em`,
  top: `${top}em`,
  width: `${right - left}em`,
})

const drawLine = (from: Position, to: Position | null | undefined) =>
  to && <line x1={`${from.x}em`} y1={`${from.y}em`} x2={`${to.x}em`} y2={`${to.y}em`} />

interface ChallengePlotProps {
  challenge: Pick<Challenge, 'goal'>
  /** In reading order. If labels do not all fit, the current point has one, and then those that come last. */
  points: readonly PlotPoint[]
  /** Gives every label a leader line, so that more of them fit in a crowded plot. Otherwise only one label has one. */
  hasLeaders?: boolean
  showsHarderGoal?: boolean
}

/** Plots attempts by the two metrics of the goal. It fills its container. */
export function ChallengePlot({ challenge, points, hasLeaders = false, showsHarderGoal = false }: ChallengePlotProps) {
  const [xMetric, yMetric] = challenge.goal
  const areaRef = useRef<HTMLDivElement>(null)
  const sizePx = useSize(areaRef)
  const fontSizePx = areaRef.current === null ? 1 : Number.parseFloat(getComputedStyle(areaRef.current).fontSize)
  const area = { width: sizePx.width / fontSizePx, height: sizePx.height / fontSizePx }

  const goalName = points.some(({ verdict }) => verdict === 'unsafe') ? texts.plot.goalIfSafe : texts.plot.goal
  const boxOfGoal = (x: GoalMetric, y: GoalMetric): Bounds => {
    const [left, right] = goalSpanOf(x)
    const [bottom, top] = goalSpanOf(y)
    const { width, height } = area
    return { left: left * width, top: (1 - top) * height, right: right * width, bottom: (1 - bottom) * height }
  }
  const goal = boxOfGoal(xMetric, yMetric)
  const frames = showsHarderGoal ? [goal, boxOfGoal(harderOf(xMetric), harderOf(yMetric))] : [goal]

  const exact = points.map(point => ({
    point,
    x: shareOfMetric(xMetric, point.values[0]) * area.width,
    y: (1 - shareOfMetric(yMetric, point.values[1])) * area.height,
    lines: point.lines.length === 0 ? [] : [...point.lines, ...describeEdges(challenge, point)],
  }))
  const isInGoal = (x: number, y: number): boolean =>
    x >= goal.left && x <= goal.right && y >= goal.top && y <= goal.bottom
  // If two marks that are buttons overlap, the earlier one is moved, and a line joins it to its true place. A moved
  // mark stays inside the plot, and on its side of the goal's edge.
  const placed = separateMarks(
    exact.toReversed(),
    (mark, { x, y }) =>
      mark.point.onSelect !== undefined &&
      x >= 0 &&
      x <= area.width &&
      y >= 0 &&
      y <= area.height &&
      isInGoal(x, y) === isInGoal(mark.x, mark.y),
  ).toReversed()
  const isCurrent = ({ point }: (typeof placed)[number]): number => Number(point.emphasis === 'current')
  const byPriority = placed.toReversed().toSorted((a, b) => isCurrent(b) - isCurrent(a))
  const nameBox = placeGoalName(goalName, goal, placed, area)
  const leaderCount = hasLeaders ? points.length : 1
  const boxes = placeLabels(byPriority, area, nameBox ? [nameBox] : [], leaderCount, frames)
  // The first label is always drawn. If it covers the goal's name, the name is left out.
  const showsName = nameBox !== null && !(boxes[0] && overlaps(boxes[0], nameBox))

  return (
    <figure class="challenge-plot" data-unspoken>
      <b class="challenge-plot-y" aria-hidden="true">
        {yMetric.title}
      </b>
      <div class="challenge-plot-area" ref={areaRef}>
        <div aria-hidden="true">
          <div class="challenge-plot-goal" style={insetOf(xMetric, yMetric)} />
          {showsName && (
            <b class="challenge-plot-goal-name" style={styleOfBox(nameBox)}>
              {goalName}
            </b>
          )}
          {showsHarderGoal && (xMetric.harder ?? yMetric.harder) && (
            <div class="challenge-plot-goal is-harder" style={insetOf(harderOf(xMetric), harderOf(yMetric))} />
          )}
          {xMetric.ticks.map(tick => (
            <span class="challenge-tick" style={{ left: toPercent(shareOf(xMetric.ticks, tick)) }}>
              {formatValue(xMetric, tick)}
            </span>
          ))}
          {yMetric.ticks.map(tick => (
            <span class="challenge-tick is-y" style={{ bottom: toPercent(shareOf(yMetric.ticks, tick)) }}>
              {formatValue(yMetric, tick)}
            </span>
          ))}
          <svg class="challenge-plot-leaders">
            {placed.map((from, index) => drawLine(from, exact[index]))}
            {byPriority
              .slice(0, leaderCount)
              .map((from, index) => drawLine(from, boxes[index] && leaderEndOf(from, boxes[index])))}
          </svg>
          {byPriority.map(({ point, lines, x }, index) => {
            const box = boxes[index]
            return (
              box && (
                <span
                  class={`challenge-plot-label is-${point.verdict}`}
                  data-emphasis={point.emphasis}
                  data-on-outline={liesOnOutline(box, frames) || undefined}
                  style={{ ...styleOfBox(box), justifyItems: alignmentOf(box, x) }}
                >
                  {lines.map((line, row) => (row === 0 ? <b>{line}</b> : <span>{line}</span>))}
                </span>
              )
            )
          })}
        </div>
        <ul aria-label={texts.plot.label}>
          {placed.map(({ point: { verdict, number, description, emphasis, onSelect }, x, y }) => (
            <li data-emphasis={emphasis} style={{ left: `${x}em`, top: `${y}em` }}>
              {onSelect ? (
                <button type="button" aria-label={description} aria-pressed={emphasis === 'current'} onClick={onSelect}>
                  <VerdictMark verdict={verdict} number={number} />
                </button>
              ) : (
                <span role="img" aria-label={description}>
                  <VerdictMark verdict={verdict} number={number} />
                </span>
              )}
            </li>
          ))}
        </ul>
      </div>
      <b class="challenge-plot-x" aria-hidden="true">
        {xMetric.title}
      </b>
    </figure>
  )
}
