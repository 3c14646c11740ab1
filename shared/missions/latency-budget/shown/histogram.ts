import { formatSeconds } from '../../../i18n/format.ts'
import { box, line, text } from '../../kit/drawing.ts'
import type { Canvas, Chart, Drawing, Mark, Point } from '../../../sim/model/view/drawing.ts'
import type { Panel } from '../../../sim/model/view/screen.ts'
import { COLUMNS, COLUMN_MS, P99_PAGES_MIN, foldTail, newTail, tailOf } from '../figures/tail.ts'
import type { Spread, Tail, TailState } from '../figures/tail.ts'
import { BUDGET_MS, DEADLINE_MS } from '../timings.ts'
import type { LatencyWords } from '../words/en.ts'

/** The waits of a cluster's customers, one square each, so that the few beyond the p99 can be counted. In px. */

type Say = LatencyWords['histogram']

/** So many squares lie side by side in a column. */
const ABREAST = 4

function layoutOf({ width, height, isCompact }: Canvas, { now }: Tail) {
  const left = 8
  const columnWidth = (width - 2 * left) / COLUMNS
  const top = isCompact ? 22 : 32
  const floor = height - (isCompact ? 36 : 46)
  const pitch = (columnWidth - 1) / ABREAST
  const rows = Math.ceil(Math.max(1, ...(now?.columns ?? [])) / ABREAST)
  return {
    isCompact,
    top,
    floor,
    pitch,
    /** Squares get flatter when the highest column would not fit. */
    rowHeight: Math.min(pitch, (floor - top) / rows),
    xOf: (ms: number): number => left + (columnWidth * ms) / COLUMN_MS,
  }
}
type Layout = ReturnType<typeof layoutOf>

/** Those beyond the budget stand out: by their place too, right of its line. */
const squaresOf = ({ columns }: Spread, { floor, pitch, rowHeight, xOf }: Layout): Mark[] =>
  columns.flatMap((count, column) =>
    Array.from({ length: count }, (_, at) =>
      box(
        [xOf(column * COLUMN_MS) + 1 + (at % ABREAST) * pitch, floor - 1 - (Math.floor(at / ABREAST) + 1) * rowHeight],
        pitch * 0.8,
        rowHeight * 0.8,
        column * COLUMN_MS >= BUDGET_MS ? 'told' : 'quiet',
      ),
    ),
  )

/** The shape of the settings before, as if they had seen as many pages as there are now. */
function outlineOf(before: Spread, pages: number, { top, floor, rowHeight, xOf }: Layout): Mark {
  const points = before.columns.flatMap((count, column): Point[] => {
    const rows = (count * pages) / before.pages / ABREAST
    const y = Math.max(top, floor - (count === 0 ? 0 : Math.max(1, rows)) * rowHeight)
    return [
      [xOf(column * COLUMN_MS), y],
      [xOf((column + 1) * COLUMN_MS), y],
    ]
  })
  return line(points, { dash: 'dashed' })
}

/** An upright line at a wait, with its words on the side that has room. */
function flagOf(ms: number, y: number, words: string, color: 'strong' | 'own', layout: Layout): Mark[] {
  const x = layout.xOf(ms)
  const isLeft = ms > 0.6 * DEADLINE_MS
  return [
    line(
      [
        [x, y - 7],
        [x, layout.floor],
      ],
      { color },
    ),
    text([x + (isLeft ? -6 : 6), y], words, {
      anchor: isLeft ? 'end' : 'start',
      color: 'strong',
      sizePx: layout.isCompact ? 15 : 18,
    }),
  ]
}

function scaleOf({ top, floor, xOf }: Layout, say: Say): Mark[] {
  const y = floor + 10
  return [
    line([
      [xOf(0), floor],
      [xOf(DEADLINE_MS), floor],
    ]),
    line(
      [
        [xOf(BUDGET_MS), top],
        [xOf(BUDGET_MS), floor],
      ],
      { dash: 'dotted' },
    ),
    ...[0, 10_000, 20_000, 40_000, 50_000].map(ms => text([xOf(ms), y], formatSeconds(ms))),
    text([xOf(BUDGET_MS), y], say.objective(formatSeconds(BUDGET_MS)), { color: 'strong' }),
    text([xOf(DEADLINE_MS), y], `${formatSeconds(DEADLINE_MS)} s`, { anchor: 'end' }),
  ]
}

function draw(tail: Tail, canvas: Canvas, say: Say): Drawing {
  const { now, before } = tail
  const layout = layoutOf(canvas, tail)
  const { isCompact, top } = layout
  const titleY = isCompact ? 9 : 13
  const stepY = isCompact ? 22 : 34
  const seconds = (ms: number): string => formatSeconds(ms, 'whole')
  const title = say.title(now?.pages ?? 0)
  const marks = [
    text([2, titleY], title, { anchor: 'start', color: 'strong', sizePx: isCompact ? 15 : 18 }),
    text([canvas.width - 2, titleY], say.squares, { anchor: 'end' }),
    ...scaleOf(layout, say),
  ]
  if (before !== null)
    marks.push(
      outlineOf(before, now?.pages ?? before.pages, layout),
      text([canvas.width - 2, top + 10], say.before, { anchor: 'end' }),
    )
  if (now === null) return { summary: `${title}.`, marks }
  const p50 = say.p50(seconds(now.p50Ms))
  const p99 = (now.pages < P99_PAGES_MIN ? say.slowest : say.p99)(seconds(now.p99Ms))
  const misses = say.misses(now.missedBy, now.missed, now.pages)
  return {
    summary: `${title}. ${p50}, ${p99}. ${misses}`,
    marks: [
      ...marks,
      ...squaresOf(now, layout),
      ...flagOf(now.p50Ms, top + 10 + stepY * 0.8, p50, 'strong', layout),
      ...flagOf(now.p99Ms, top + 10 + stepY * 2, p99, 'own', layout),
      text([2, canvas.height - 8], misses, { anchor: 'start', sizePx: isCompact ? 13 : 15 }),
    ],
  }
}

/** Of too few pages the p99 is only the slowest wait, and is marked as a guess. */
const triedOf = ({ tried }: Tail, { tried: say }: Say): Panel => ({
  kind: 'table',
  title: tried.length === 0 ? say.nothing : say.title,
  head: say.head,
  empty: say.empty,
  rows: tried.map(({ policy, pages, p99Ms }, at) => ({
    key: String(at),
    cells: [
      `${formatSeconds(p99Ms, 'whole')}${pages < P99_PAGES_MIN ? '?' : ''}`,
      formatSeconds(policy.hedgeMs),
      formatSeconds(policy.giveUpMs),
      String(policy.places),
    ],
  })),
})

/** The histogram of L3, in the words of a language. */
export const chartIn = (say: Say): Chart<TailState, Tail> => ({
  task: say.task(formatSeconds(BUDGET_MS)),
  init: newTail,
  fold: foldTail,
  data: tailOf,
  draw: (tail, canvas) => draw(tail, canvas, say),
  historyPanel: tail => triedOf(tail, say),
})
