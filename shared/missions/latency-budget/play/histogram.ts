// The board at help level L3: the latency of the cluster's pages, with one square per page so that students can count
// the few that decide the p99. The previous settings are dashed, and the two delays can be dragged along the axis.

import type { PlayText } from '#text/missions/latency-budget'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { Board, BoardMark, BoardSize, Handle, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import type { BoardContext } from '../../../sim/model/view/play.ts'
import {
  circle,
  grip,
  line,
  mark,
  polyline,
  rect,
  scalePoints,
  strong,
  text,
  textMark,
  wedge,
} from '../../../sim/model/view/shapes.ts'
import { DELAY_RANGES, DELAY_STEP_MS, LATENCY_BUDGET_MS } from '../state.ts'
import type { ClusterPolicy } from '../state.ts'
import { goalStatusOf, HISTOGRAM_COLUMN_COUNT, HISTOGRAM_COLUMN_MS, P99_SAMPLES_MIN } from '../tracking.ts'
import type { LatencyDistribution, LatencySummary } from '../tracking.ts'
import { drawAxis, labelWithin, xOf } from './axis.ts'
import type { Plot } from './axis.ts'

const WIDE = { plot: { left: 110, right: 950, top: 104, bottom: 380 }, titleY: 54, titlePx: 30, labelPx: 24 }
const COMPACT = { plot: { left: 12, right: 378, top: 104, bottom: 256 }, titleY: 68, titlePx: 17, labelPx: 14 }
const layoutOf = ({ isCompact }: BoardSize) => (isCompact ? COMPACT : WIDE)

/** Squares shrink through these steps as the tallest column grows. After the last they are flattened. */
const SQUARES_PER_ROW = [2, 3, 4]
/** Rows that are lower than this merge into a solid bar. */
const ROW_PX_MIN = 5
/** The number of earlier results that the title lists. */
const RESULTS_SHOWN_MAX = 3

// Icons, in a circle of radius 1
const TICK: Point[] = [
  [-0.5, 0],
  [-0.12, 0.38],
  [0.5, -0.35],
]
const CLOCK_HANDS: Point[] = [
  [0, -0.6],
  [0, 0],
  [0.45, 0.3],
]

/** Each flag has its own row, from the top of the plot, so that their labels never collide. */
const FLAGS = ['p50', 'p99', 'previous p99'] as const

const DELAYS = [
  { name: 'hedgeDelayMs', kind: 'set-hedge-delay' },
  { name: 'giveUpDelayMs', kind: 'set-give-up-delay' },
] as const

interface Scale {
  perRow: number
  squareWidth: number
  rowHeight: number
}

function scaleFor({ left, right, top, bottom }: Plot, tallest: number): Scale {
  const columnWidth = (right - left) / HISTOGRAM_COLUMN_COUNT - 1
  const fits = (perRow: number): boolean => (Math.ceil(tallest / perRow) * columnWidth) / perRow <= bottom - top
  const perRow = SQUARES_PER_ROW.find(fits) ?? Math.max(...SQUARES_PER_ROW)
  const squareWidth = columnWidth / perRow
  // Rounding keeps the scale, and so the other columns, unchanged when one page is added.
  const rowsMax = 8 * Math.ceil(tallest / perRow / 8)
  return { perRow, squareWidth, rowHeight: fits(perRow) ? squareWidth : (bottom - top) / rowsMax }
}

function drawColumn(count: number, column: number, plot: Plot, { perRow, squareWidth, rowHeight }: Scale): BoardMark {
  const fromMs = column * HISTOGRAM_COLUMN_MS
  const paint: Paint = { fill: fromMs >= LATENCY_BUDGET_MS ? 'ink' : 'answer' }
  const barHeight = Math.max(ROW_PX_MIN, (count / perRow) * rowHeight)
  const square = (index: number): Shape => {
    const at: Point = [(index % perRow) * squareWidth, -(Math.floor(index / perRow) + 1) * rowHeight]
    return rect(at, squareWidth - 1.5, rowHeight - 1.5, paint, 1)
  }
  const shapes =
    rowHeight < ROW_PX_MIN
      ? [rect([0, -barHeight], perRow * squareWidth - 1, barHeight, paint, 1)]
      : Array.from({ length: count }, (_, index) => square(index))
  return mark(`column ${column}`, [xOf(plot, fromMs) + 1, plot.bottom], shapes)
}

function drawOutline(columns: readonly number[], plot: Plot, { perRow, rowHeight }: Scale): BoardMark {
  const points = columns.flatMap((count, column): Point[] => {
    const y = count === 0 ? 0 : -Math.round(Math.max(ROW_PX_MIN, (count / perRow) * rowHeight))
    return [column, column + 1].map(edge => [xOf(plot, edge * HISTOGRAM_COLUMN_MS), y])
  })
  return mark('previous', [0, plot.bottom], [polyline(points, { stroke: 'ink-2', dash: 'dashed' })])
}

/** Draws a labelled line at a latency. */
function drawFlag(key: (typeof FLAGS)[number], ms: number, label: string, size: BoardSize): BoardMark {
  const isMain = key === 'p99'
  const { plot, labelPx } = layoutOf(size)
  const x = xOf(plot, ms)
  const y = plot.top + labelPx * (0.8 + 1.5 * FLAGS.indexOf(key))
  const font = isMain ? strong(labelPx, 'ground') : { sizePx: size.fontPxMin }
  const width = estimateTextWidth(label, font.sizePx) + 8
  const isLeft = x + width > plot.right
  const pole: Paint = isMain ? { stroke: 'ink', strokeWidth: 3 } : { stroke: 'ink-2', strokeWidth: 1.5 }
  return mark(
    key,
    [x, y],
    [
      line([0, -labelPx / 2], [0, plot.bottom - y], key === 'previous p99' ? { ...pole, dash: 'dashed' } : pole),
      rect([isLeft ? -width : 0, -0.65 * labelPx], width, 1.3 * labelPx, { fill: isMain ? 'ink' : 'raised' }),
      text([isLeft ? -width / 2 : width / 2, 0], label, font),
    ],
  )
}

/** Rounds a latency to whole seconds, but never from over the budget to within it. */
export const roundLatencyMs = (ms: number): number =>
  Math.max(Math.round(ms / 1_000) * 1_000, ms > LATENCY_BUDGET_MS ? LATENCY_BUDGET_MS + 1_000 : 0)

const formatLatency = (ms: number, t: PlayText['board']): string => t.seconds({ ms: roundLatencyMs(ms) })

function drawFlags({ current, previous }: LatencySummary, size: BoardSize, { board: t }: PlayText): BoardMark[] {
  const describeTail = ({ pageCount, p99Ms }: LatencyDistribution): string =>
    (pageCount < P99_SAMPLES_MIN ? t.slowest : t.p99)({ time: formatLatency(p99Ms, t) })
  return [
    current && drawFlag('p50', current.p50Ms, t.p50({ time: formatLatency(current.p50Ms, t) }), size),
    current && drawFlag('p99', current.p99Ms, describeTail(current), size),
    previous && drawFlag('previous p99', previous.p99Ms, t.before({ time: formatLatency(previous.p99Ms, t) }), size),
  ].filter(flag => flag !== null)
}

/** Returns how the current settings are doing, and the p99 under the first, the latest and the current ones. */
function describeResults(summary: LatencySummary, { board: t }: PlayText): { title: string; detail: string } {
  const { current, history } = summary
  const status = goalStatusOf(summary)
  const earlier = history.filter((_, age) => age < RESULTS_SHOWN_MAX - 1 || age === history.length - 1).toReversed()
  const latest = status === 'measuring' || current === null ? '?' : formatLatency(current.p99Ms, t)
  const trail = [...earlier.map(({ p99Ms }) => formatLatency(p99Ms, t)), latest].join(' → ')
  const { pageCount, missCount } = current ?? { pageCount: 0, missCount: 0 }
  // The title has no running count, which would change too fast to read.
  const title = {
    measuring: t.measuring({ count: P99_SAMPLES_MIN }),
    missed: t.overBudget({ percent: Math.ceil((100 * missCount) / pageCount) }),
    overloading: t.overloading,
    met: t.goalMet({ time: latest }),
  }[status]
  return { title, detail: earlier.length === 0 ? t.p99Meaning : t.p99({ time: trail }) }
}

/** Draws a circle that fills while pages are counted, and then a tick or, if the goal is missed, a clock. */
function drawStatusIcon(summary: LatencySummary, radius: number): Shape[] {
  const status = goalStatusOf(summary)
  const stroke = (points: readonly Point[], color: 'on-accent' | 'ink'): Shape =>
    polyline(scalePoints(points, radius), { stroke: color, strokeWidth: radius / 4.5 })
  if (status === 'met') return [circle([0, 0], radius, { fill: 'accent' }), stroke(TICK, 'on-accent')]
  if (status !== 'measuring') return [circle([0, 0], radius, { stroke: 'ink' }), stroke(CLOCK_HANDS, 'ink')]
  const share = (summary.current?.pageCount ?? 0) / P99_SAMPLES_MIN
  return [circle([0, 0], radius, { stroke: 'ink-3' }), wedge(0, share, 0, radius, { fill: 'ink-2' })]
}

/** Draws a delay as a line through the plot. On the wide board it ends in a slider. */
function drawDelay(
  { name, kind }: (typeof DELAYS)[number],
  row: number,
  policy: ClusterPolicy,
  context: BoardContext,
  t: PlayText,
): BoardMark[] {
  const { size, explored } = context
  const { plot } = layoutOf(size)
  const valueMs = explored[name] ?? policy[name]
  const label = t.board[name]({ ms: valueMs })
  const x = xOf(plot, valueMs)
  const y = plot.bottom + (size.isCompact ? 34 + 18 * row : 58 + 48 * row)
  const pointer = mark(
    `${name} pointer`,
    [x, plot.bottom],
    [
      line([0, plot.top - plot.bottom], [0, 0], { stroke: 'accent-ink', dash: 'dotted' }),
      circle([0, 1], size.isCompact ? 4 : 6, { fill: 'accent-ink' }),
    ],
  )
  if (size.isCompact)
    return [pointer, mark(name, [x, y], [labelWithin(plot, x, 0, label, strong(size.fontPxMin, 'accent-ink'))])]
  const { shapes, width } = grip(label, size.fontPxMin)
  const handle: Handle = {
    kind: 'slide',
    label,
    size: [width, 44],
    name,
    value: policy[name],
    valueText: t.board.seconds({ ms: valueMs }),
    ...DELAY_RANGES[name],
    step: DELAY_STEP_MS,
    pxPerStep: xOf(plot, DELAY_STEP_MS) - plot.left,
    sets: { action: { kind }, field: name },
  }
  return [pointer, mark(name, [x, y], shapes, handle)]
}

export function drawHistogram(
  summary: LatencySummary,
  policy: ClusterPolicy,
  context: BoardContext,
  t: PlayText,
): Board {
  const { size } = context
  const { plot, titleY, titlePx } = layoutOf(size)
  const { current, previous } = summary
  // The outline is scaled to as many pages as the squares, so that their shapes can be compared.
  const pageCount = Math.max(P99_SAMPLES_MIN, current?.pageCount ?? 0)
  const outline = previous?.columns.map(count => (count * pageCount) / previous.pageCount) ?? []
  const columns = current?.columns ?? []
  const scale = scaleFor(plot, Math.max(1, ...columns, ...outline))
  const { title, detail } = describeResults(summary, t)
  const radius = 0.6 * titlePx
  const textX = 2 * radius + 10
  const titleColor = goalStatusOf(summary) === 'met' ? 'accent-ink' : 'ink'
  return {
    summary: `${title}. ${detail}.`,
    marks: [
      ...drawAxis(plot, size, t),
      ...DELAYS.flatMap((delay, row) => drawDelay(delay, row, policy, context, t)),
      ...columns.flatMap((count, column) => (count === 0 ? [] : [drawColumn(count, column, plot, scale)])),
      ...(previous === null ? [] : [drawOutline(outline, plot, scale)]),
      ...drawFlags(summary, size, t),
      mark('status', [plot.left + radius, titleY], drawStatusIcon(summary, radius)),
      textMark('title', [plot.left + textX, titleY], title, { ...strong(titlePx, titleColor), anchor: 'start' }),
      textMark('detail', [plot.left + textX, titleY + titlePx + 2], detail, {
        sizePx: size.fontPxMin,
        anchor: 'start',
      }),
    ],
  }
}
