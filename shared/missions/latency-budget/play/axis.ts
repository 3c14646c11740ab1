// The latency axis of the trace of a page.

import type { PlayText } from '#text/missions/latency-budget'
import { formatSeconds } from '../../../i18n/format.ts'
import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { BoardMark, BoardSize, Font, Shape } from '../../../sim/model/view/board.ts'
import { line, mark, rect, strong, text } from '../../../sim/model/view/shapes.ts'
import { clamp } from '../../../util/arithmetic.ts'
import { CLIENT_DEADLINE_MS, LATENCY_BUDGET_MS } from '../state.ts'

/** The edges of a plot, whose width spans the latencies from 0 to the client's deadline. */
export interface Plot {
  left: number
  right: number
  top: number
  bottom: number
}

const TICKS_MS = [0, 10_000, 20_000, 40_000, 50_000]

/** Maps a latency to its position in a plot. */
export const xOf = ({ left, right }: Plot, ms: number): number =>
  left + ((right - left) * clamp(ms, 0, CLIENT_DEADLINE_MS)) / CLIENT_DEADLINE_MS

/** Returns a label for a mark at `x`. It is centred, unless it would then cross the left or right edge of `plot`. */
export function labelWithin({ left, right }: Plot, x: number, y: number, content: string, font: Font): Shape {
  const halfWidth = estimateTextWidth(content, font.sizePx) / 2
  return text([clamp(x, left + halfWidth, right - halfWidth) - x, y], content, font)
}

/** Draws the axis below a plot, and shades the latencies that exceed the budget. */
export function drawAxis(plot: Plot, { isCompact, fontPxMin }: BoardSize, t: PlayText): BoardMark[] {
  const { left, right, top, bottom } = plot
  const budgetX = xOf(plot, LATENCY_BUDGET_MS)
  const y = fontPxMin
  const font = { sizePx: fontPxMin }
  const budget = t.board.budget({ ms: LATENCY_BUDGET_MS })
  const ticks = TICKS_MS.filter(
    ms => Math.abs(xOf(plot, ms) - budgetX) > estimateTextWidth(budget, fontPxMin) / 2 + fontPxMin,
  )
  return [
    mark(
      'over budget',
      [budgetX, top],
      [
        rect([0, 0], right - budgetX, bottom - top, { fill: 'ground', opacity: 0.5 }, 0),
        line([0, 0], [0, bottom - top + 4], { stroke: 'ink-2', strokeWidth: isCompact ? 1.5 : 2 }),
      ],
    ),
    mark(
      'axis',
      [0, bottom],
      [
        rect([left, 0], right - left, 2, { fill: 'edge' }, 0),
        ...ticks.map(ms => text([xOf(plot, ms), y], formatSeconds(ms), font)),
        text([budgetX, y], budget, strong(fontPxMin)),
        text([right + 6, y], t.board.seconds({ ms: CLIENT_DEADLINE_MS }), { ...font, anchor: 'end' }),
      ],
    ),
  ]
}
