// The icons of the items and of a tag. Each is centred on the origin.

import type { BoardColor, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import {
  arcPoints,
  centredRect,
  circle,
  cross,
  polygon,
  polyline,
  scalePoints,
  strong,
  text,
} from '../../../sim/model/view/shapes.ts'
import type { Item } from '../state.ts'

/** Turns a flat list of coordinates into points. */
const points = (...values: number[]): Point[] =>
  values.flatMap((x, index): Point[] => (index % 2 === 0 ? [[x, values[index + 1] ?? 0]] : []))

const egg = (x: number, y: number): Point[] => [
  ...arcPoints([x, y], -0.25, 0.25, 15, 26),
  ...arcPoints([x, y], 0.25, 0.75, 15, 16),
]

/** The outlines of each item and the lines on it, within 64 by 66 px. */
const ICONS: { readonly [I in Item]: { outlines: Point[][]; lines: Point[][] } } = {
  milk: {
    outlines: [points(-20, 32, -20, -12, -13, -25, -13, -33, 13, -33, 13, -25, 20, -12, 20, 32)],
    lines: [
      points(-20, -12, 20, -12),
      points(-13, -25, 13, -25),
      [[0, -3], ...arcPoints([0, 14], 0.18, 0.82, 8), [0, -3]],
    ],
  },
  bread: {
    outlines: [[...arcPoints([0, 8], -0.25, 0.25, 31, 28), ...points(29, 24, -29, 24)]],
    lines: [points(-17, -7, -11, 6), points(-3, -11, 3, 3), points(11, -8, 17, 5)],
  },
  eggs: { outlines: [egg(-16, 2), egg(16, 10)], lines: [] },
  booking: {
    outlines: [points(-25, -32, -12, -32, -6, 5, 25, 5, 25, 18, 14, 18, 14, 32, -12, 32, -12, 18, -17, 18)],
    lines: [points(-12, 18, 14, 18)],
  },
}

/** Returns an item's icon: filled if it is present, crossed out if it is absent, and dotted while that is undecided. */
export function itemIcon(item: Item, status: 'present' | 'absent' | 'open', color: BoardColor, scale: number): Shape[] {
  const { outlines, lines } = ICONS[item]
  const outlined = (paint: Paint): Shape[] => outlines.map(path => polygon(scalePoints(path, scale), paint))
  if (status === 'present')
    return [...outlined({ fill: color }), ...lines.map(path => polyline(scalePoints(path, scale), { stroke: 'stage' }))]
  if (status === 'open') return outlined({ stroke: color, strokeWidth: 2.5, dash: 'dotted' })
  const paint = { stroke: color, strokeWidth: 1 + 1.5 * scale }
  return [...outlined(paint), polyline(scalePoints(points(-29, 30, 29, -26), scale), paint)]
}

export interface TagSize {
  width: number
  height: number
  fontPx: number
}

export const tagOutline = ({ width, height }: TagSize, paint: Paint): Shape =>
  polygon(
    scalePoints(points(-0.5, 0.5, -0.5, -0.24, -0.22, -0.5, 0.22, -0.5, 0.5, -0.24, 0.5, 0.5), width, height),
    paint,
  )

const tagLabel = ({ height, fontPx }: TagSize, name: string, color: BoardColor): Shape[] =>
  name === '' ? [] : [text([0, 0.18 * height], name, strong(fontPx, color))]

/** Returns a tag that a replica holds. */
export const liveTag = (size: TagSize, name: string, color: BoardColor): Shape[] => [
  tagOutline(size, { fill: color }),
  circle([0, -0.28 * size.height], 0.065 * size.height, { fill: 'stage' }),
  ...tagLabel(size, name, color === 'accent' ? 'on-accent' : 'stage'),
]

/** Returns a tag that a replica has seen and no longer holds. */
export function removedTag(size: TagSize, name: string): Shape[] {
  return [
    tagOutline(size, { fill: 'raised', stroke: 'edge', strokeWidth: 1 }),
    ...cross([0, -0.22 * size.height], 0.09 * size.height, { stroke: 'ink-3' }),
    ...tagLabel(size, name, 'ink-3'),
  ]
}

/** Returns the place of a tag that a replica has not seen, or about which it has not decided. */
export const outlinedTag = (size: TagSize, name: string, dash: 'dashed' | 'dotted'): Shape[] => [
  tagOutline(size, {
    fill: 'stage',
    stroke: dash === 'dashed' ? 'accent-ink' : 'ink',
    strokeWidth: name === '' ? 1.5 : 2.5,
    dash,
  }),
  ...tagLabel(size, name, dash === 'dashed' ? 'accent-ink' : 'ink'),
]

/** Returns the button that shows whether a replica has seen a tag. */
export const checkButton = ({ width, height, fontPx }: TagSize): Shape[] => [
  centredRect(width, height, { fill: 'stage', stroke: 'accent-ink', strokeWidth: 2 }),
  text([0, 0], '?', strong(Math.max(fontPx, 0.55 * height), 'accent-ink')),
]
