// The icons of `byzantine`. Attack points up and shows crossed swords. Retreat points down and shows a turning arrow.
// Each is drawn on a grid of 56 px around the origin, and then scaled.

import type { BoardColor, BoardSize, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import {
  arcPoints,
  centredRect,
  circle,
  ellipse,
  polygon,
  polyline,
  strong,
  text,
} from '../../../sim/model/view/shapes.ts'
import type { Lie, Order } from '../state.ts'
import type { Vote } from '../votes.ts'

const GRID_PX = 56

export interface Icon {
  /** `unknown` is a message that may still come, and `nothing` one that did not. */
  content: Order | 'unknown' | 'nothing'
  /** Drawn as an outline: supposed or ignored, rather than counted. */
  isOutline?: boolean
  badge?: 'late' | 'signed' | 'unsigned'
}

export const ORDER_COLORS = {
  attack: { fill: 'ask', ink: 'on-ask', line: 'ask-line' },
  retreat: { fill: 'beat', ink: 'on-packet', line: 'beat' },
} as const

/** Returns the points with these x and y coordinates, which alternate, at a scale. */
const pointsOf = (scale: number, ...numbers: number[]): Point[] =>
  numbers.flatMap((x, index): Point[] => (index % 2 === 0 ? [[x * scale, (numbers[index + 1] ?? 0) * scale]] : []))

function drawSwords(scale: number, ink: BoardColor): Shape[] {
  return [-1, 1].flatMap(side => [
    polygon(pointsOf(scale, 15 * side, -13, 14 * side, -6, -12 * side, 20, -15 * side, 17, 8 * side, -12), {
      fill: ink,
    }),
    polyline(pointsOf(scale, -14 * side, 7, -2 * side, 19), { stroke: ink, strokeWidth: 3.5 * scale }),
  ])
}

function drawTurningArrow(scale: number, ink: BoardColor): Shape[] {
  const turn = arcPoints([4 * scale, -3 * scale], 0, 0.5, 8 * scale)
  const shaft = [...pointsOf(scale, -7, -11), ...turn, ...pointsOf(scale, -6, 5)]
  return [
    polyline(shaft, { stroke: ink, strokeWidth: 4.5 * scale }),
    polygon(pointsOf(scale, -16, -11, -5, -19, -5, -3), { fill: ink }),
  ]
}

function drawBadge(badge: NonNullable<Icon['badge']>, scale: number): Shape[] {
  const strokes = {
    late: [pointsOf(scale, 20, 11, 20, 19, 26, 22)],
    signed: [pointsOf(scale, 14, 19, 19, 24, 27, 14)],
    unsigned: [pointsOf(scale, 15, 14, 25, 24), pointsOf(scale, 25, 14, 15, 24)],
  }[badge]
  return [
    circle([20 * scale, 19 * scale], 12 * scale, { fill: 'ink', stroke: 'stage', strokeWidth: 2 * scale }),
    ...strokes.map(points => polyline(points, { stroke: 'stage', strokeWidth: 3 * scale })),
  ]
}

export function drawIcon({ content, isOutline = false, badge }: Icon, sizePx: number, size: BoardSize): Shape[] {
  const scale = sizePx / GRID_PX
  if (content === 'unknown' || content === 'nothing')
    return [
      centredRect(50 * scale, 50 * scale, { fill: 'stage', stroke: 'ink-3', dash: 'dotted' }, 6),
      text([0, 0], content === 'unknown' ? '?' : '–', strong(Math.max(size.fontPxMin, sizePx * 0.45), 'ink-3')),
    ]
  const { fill, ink, line } = ORDER_COLORS[content]
  const up = content === 'attack' ? scale : -scale
  const paint: Paint = isOutline ? { fill: 'stage', stroke: line, dash: 'dashed' } : { fill }
  return [
    polygon(pointsOf(up, -25, 26, -25, -11, 0, -28, 25, -11, 25, 26), paint),
    ...(content === 'attack' ? drawSwords : drawTurningArrow)(scale, isOutline ? line : ink),
    ...(badge === undefined ? [] : drawBadge(badge, scale)),
  ]
}

/** Returns the icon of a message as it arrived. */
export function messageIcon({ status, order }: Vote, usesSignatures: boolean): Icon {
  if (order === null) return { content: status === 'due' ? 'unknown' : 'nothing' }
  if (status === 'missing') return { content: order, isOutline: true, badge: 'late' }
  if (status === 'unsigned') return { content: order, isOutline: true, badge: 'unsigned' }
  return usesSignatures ? { content: order, badge: 'signed' } : { content: order }
}

/** Returns the icon of what a vote counts as. Without signatures, a missing one counts as retreat. */
export const voteIcon = (vote: Vote, usesSignatures: boolean): Icon =>
  vote.status === 'missing' && !usesSignatures
    ? { content: 'retreat', badge: 'late' }
    : messageIcon(vote, usesSignatures)

export function lieIcon(lie: Lie | undefined): Icon {
  if (lie === undefined) return { content: 'unknown' }
  if (lie === 'late-attack') return { content: 'attack', isOutline: true, badge: 'late' }
  return { content: lie === 'silence' ? 'nothing' : lie }
}

/** Returns the traitor's mask on a disc. */
export function drawMask(radius: number): Shape[] {
  const scale = radius / 26
  const half = (side: number): Shape[] => [
    polygon(pointsOf(scale, 0, -7, 10 * side, -10, 20 * side, -9, 19 * side, 3, 13 * side, 10, 6 * side, 10, 0, 4), {
      fill: 'stage',
      stroke: 'stage',
      strokeWidth: 1,
    }),
    ellipse([10 * side * scale, -scale], 5 * scale, 3 * scale, { fill: 'ink' }),
  ]
  return [circle([0, 0], radius, { fill: 'ink' }), ...half(-1), ...half(1)]
}
