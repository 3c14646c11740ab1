// The shapes that the pictures of `lease` share. Each is centred on the origin.

import { estimateTextWidth } from '../../../sim/model/view/board.ts'
import type { BoardColor, Paint, Point, Shape } from '../../../sim/model/view/board.ts'
import {
  arcPoints,
  centredRect,
  circle,
  polygon,
  polyline,
  rect,
  strong,
  text,
} from '../../../sim/model/view/shapes.ts'

/** Returns a padlock whose body is `sizePx` wide. */
export function padlock(sizePx: number, state: 'held' | 'free' | 'unknown'): Shape[] {
  const radius = 0.3 * sizePx
  const top = -0.15 * sizePx
  const archY = top - (state === 'free' ? 0.34 : 0.14) * sizePx
  const shackle: Point[] = [
    [-radius, top],
    ...arcPoints([0, archY], -0.25, 0.25, radius),
    [radius, archY + 0.14 * sizePx],
  ]
  const body = (paint: Paint): Shape => rect([-sizePx / 2, top], sizePx, 0.72 * sizePx, paint, sizePx / 9)
  const centre: Point = [0, 0.2 * sizePx]
  if (state === 'unknown') {
    const outline: Paint = { stroke: 'ink-3', dash: 'dotted', strokeWidth: 3 }
    return [polyline(shackle, outline), body(outline), text(centre, '?', strong(0.4 * sizePx, 'ink-3'))]
  }
  const color = state === 'held' ? 'ink' : 'edge'
  return [
    polyline(shackle, { stroke: color, strokeWidth: sizePx / 8 }),
    body({ fill: color }),
    circle(centre, sizePx / 9, { fill: 'stage' }),
  ]
}

/** Returns a sheet of paper that is `widthPx` wide and shows the count. It is dotted unless the count is current. */
export function file(widthPx: number, content: string, isCurrent: boolean): Shape[] {
  const [x, y] = [widthPx / 2, 0.58 * widthPx]
  const fold = widthPx / 4
  const sheet: Point[] = [
    [-x, -y],
    [x - fold, -y],
    [x, fold - y],
    [x, y],
    [-x, y],
  ]
  const corner: Point[] = [
    [x - fold, -y],
    [x - fold, fold - y],
    [x, fold - y],
  ]
  return [
    polygon(sheet, isCurrent ? { fill: 'ink' } : { stroke: 'ink-3', dash: 'dotted', strokeWidth: 3 }),
    polyline(corner, { stroke: isCurrent ? 'stage' : 'ink-3' }),
    text([0, widthPx / 12], content, strong(Math.round(0.33 * widthPx), isCurrent ? 'stage' : 'ink-3')),
  ]
}

/** Returns a label in a rounded outline. */
export const pill = (content: string, fontPx: number, stroke: BoardColor): Shape[] => [
  centredRect(estimateTextWidth(content, fontPx) + fontPx, 1.6 * fontPx, { fill: 'ground', stroke }, fontPx),
  text([0, 0], content, strong(fontPx)),
]
