import type { BoardColor, Point, Shape } from '../../../sim/model/view/board.ts'
import { line, polygon } from '../../../sim/model/view/shapes.ts'

/** Returns the sign for a leader, given the foot of its pole. It is as wide as it is high. */
export const pennant = ([x, y]: Point, heightPx: number, color: BoardColor): Shape[] => [
  line([x, y], [x, y - heightPx], { stroke: color }),
  polygon(
    [
      [x, y - heightPx],
      [x + heightPx, y - 0.68 * heightPx],
      [x, y - 0.36 * heightPx],
    ],
    { fill: color },
  ),
]
