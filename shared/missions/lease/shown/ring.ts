import { text } from '../../kit/drawing.ts'
import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { Canvas, Mark, Point, BoxStyle } from '../../../sim/model/view/drawing.ts'
import type { LeaseWords } from '../words/en.ts'

/** A lease as a ring: once round is its length. The own clock runs on a wide ring, the other's on a thin one in it. */

/** In px. `x`, `radius`, `band`: of the wide ring. `left`: where the words beside it begin. */
const SIZES = {
  wide: { x: 150, radius: 108, band: 16, left: 330, row: 25, headPx: 22, rowPx: 15, numberPx: 40 },
  compact: { x: 88, radius: 68, band: 11, left: 196, row: 18, headPx: 15, rowPx: 13, numberPx: 28 },
} as const
export const sizesOf = ({ isCompact }: Canvas) => SIZES[isCompact ? 'compact' : 'wide']

/** A stretch of time on one of the three tracks, in ms from the beginning of the lease, with its name in the legend. */
export interface Stretch {
  track: 'outside' | 'own' | 'other'
  fromMs: number
  toMs: number
  tone: BoxStyle
  name?: string
}

const WIDTH_PX = 4

function arcOf({ track, fromMs, toMs, tone }: Stretch, leaseMs: number, at: Point, canvas: Canvas): Mark {
  const { radius, band } = sizesOf(canvas)
  const turn = (ms: number): number => Math.max(0, Math.min(1, ms / leaseMs))
  return {
    kind: 'arc',
    at,
    radius: radius + { outside: band, own: 0, other: -band }[track],
    width: track === 'own' && tone !== 'unknown' ? band : WIDTH_PX,
    from: turn(fromMs),
    to: turn(toMs),
    tone,
  }
}

/** The ring with two lines in its middle, and from the foot of the canvas upwards a legend of its named stretches. */
export function ring(leaseMs: number, stretches: readonly Stretch[], [big, small]: Middle, canvas: Canvas): Mark[] {
  const { x, radius, band, left, row, numberPx, rowPx } = sizesOf(canvas)
  const y = canvas.height / 2
  const shown = stretches.filter(({ fromMs, toMs }) => Math.min(toMs, leaseMs) > Math.max(fromMs, 0))
  const track: Stretch = { track: 'own', fromMs: 0, toMs: leaseMs, tone: 'quiet' }
  const legend = shown
    .filter(({ name }) => name !== undefined)
    .toReversed()
    .flatMap((stretch, at): Mark[] => {
      const rowY = canvas.height - 10 - at * (row - 2)
      const { tone, name = '' } = stretch
      const width = stretch.track === 'own' && tone !== 'unknown' ? 6 : 2.5
      return [
        { kind: 'arc', at: [left + 8, rowY], radius: 7.5 - width / 2, width, from: 0, to: 1, tone },
        text([left + 24, rowY], name, { anchor: 'start' }),
      ]
    })
  return [
    ...(shown.length === 0 ? [track] : shown).map(stretch => arcOf(stretch, leaseMs, [x, y], canvas)),
    {
      kind: 'line',
      points: [
        [x, y - radius - band],
        [x, y - radius + band + WIDTH_PX],
      ],
      color: 'strong',
    },
    text([x, y - numberPx / 4], big, { sizePx: numberPx, color: 'strong' }),
    text([x, y + numberPx / 2 + 2], small, { sizePx: rowPx, color: 'strong' }),
    ...legend,
  ]
}

export type Middle = readonly [big: string, small: string]

/** What a ring's middle says of a lease of which so much is left; below 0 it is over. */
export const middleOf = (leftMs: number, say: LeaseWords['drawn']): Middle =>
  leftMs > 0 ? [formatSecondsWithUnit(leftMs, 'whole'), say.left] : [formatSecondsWithUnit(-leftMs, 'whole'), say.over]

/** Beside the ring: a headline, and lines below it. */
export function beside([head = '', ...rows]: readonly string[], canvas: Canvas): Mark[] {
  const { left, row, headPx, rowPx } = sizesOf(canvas)
  return [
    text([left, headPx / 2 + 4], head, { anchor: 'start', sizePx: headPx, color: 'strong' }),
    ...rows.map((words, at) => text([left, headPx + row * (at + 1) - 2], words, { anchor: 'start', sizePx: rowPx })),
  ]
}
