// The sign of a gate, which stands for a value on the board. Its arrow and its colour both tell the gates apart.

import type { BoardColor, Point, Shape } from '../../../sim/model/view/board.ts'
import { centredRect, polygon, strong, text } from '../../../sim/model/view/shapes.ts'
import type { Gate } from '../state.ts'

const COLORS: { readonly [Value in Gate]: BoardColor } = { north: 'beat', south: 'order', west: 'answer' }

/** An arrow that points north, with a size of 1. */
const ARROW: readonly Point[] = [
  [0, -0.5],
  [0.48, 0.02],
  [0.17, 0.02],
  [0.17, 0.5],
  [-0.17, 0.5],
  [-0.17, 0.02],
  [-0.48, 0.02],
]

const ROTATIONS: { readonly [Value in Gate]: (point: Point) => Point } = {
  north: point => point,
  south: ([x, y]) => [x, -y],
  west: ([x, y]) => [y, x],
}

const arrowOf = (value: Gate, centreY: number, sizePx: number): Shape =>
  polygon(
    ARROW.map(ROTATIONS[value]).map(([x, y]) => [x * sizePx, centreY + y * sizePx]),
    { fill: 'on-packet' },
  )

/** Returns a sign centred on the origin. It shows the gate's name, if one is given, and the arrow, if there is room. */
export function gateSign(value: Gate, width: number, height: number, name?: { text: string; sizePx: number }): Shape[] {
  const background = centredRect(width, height, { fill: COLORS[value] }, 6)
  if (name === undefined) return [background, arrowOf(value, 0, 0.62 * Math.min(width, height))]
  const font = strong(name.sizePx, 'on-packet')
  const arrowPx = 0.8 * height - name.sizePx - 2
  if (arrowPx < 0.7 * name.sizePx) return [background, text([0, 0], name.text, font)]
  return [background, arrowOf(value, -name.sizePx / 2 - 1, arrowPx), text([0, arrowPx / 2 + 1], name.text, font)]
}
