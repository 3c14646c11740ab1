import { labelledBox, line } from '../shapes.ts'
import type { Point } from '../../../sim/model/view/board.ts'
import type { LineStyle } from '../shapes.ts'
import {
  arrow,
  midpoint,
  bracket,
  fanOut,
  hatch,
  heading,
  label,
  lane,
  CONTENT_LEFT_X,
  node,
  note,
  packet,
  CONTENT_RIGHT_X,
  labelledPacket,
  timeLine,
} from '../picture.ts'
import type { ConceptCardShape } from '../picture.ts'
import type { ConceptCardPictures } from '../card.ts'

const TEN = Array.from({ length: 10 }, (_, index) => index)

/** Draws a noisy metric curve along `y` that is raised between `upX` and `downX`. */
function curve(y: number, row: number, [upX, downX]: Point, style: LineStyle): ConceptCardShape {
  const ramp = (x: number): number => Math.max(0, Math.min(1, x / 48))
  const points = Array.from({ length: 70 }, (_, index): Point => {
    const x = 94 + index * 12
    const noise = ((index * index * 7 + index * row * 5 + row * 3) % 11) / 3
    return [x, y - noise - 25 * (ramp(x - upX) - ramp(x - downX))]
  })
  return line(points, style)
}

export const pictures: ConceptCardPictures<'tail' | 'measure-first' | 'loop'> = {
  tail(labels) {
    const gridPoint = (column: number, row: number): Point => [420 + column * 44, 26 + row * 32]
    return [
      fanOut(
        [214, 170],
        TEN.flatMap(row => TEN.map(column => gridPoint(column, row))),
      ),
      labelledPacket([CONTENT_LEFT_X + 90, 170], 180, 'client', labels.page, { height: 52 }),
      ...TEN.flatMap(row =>
        TEN.map(column =>
          node(
            gridPoint(column, row),
            '',
            row === 6 && column === 9 ? { radius: 17, state: 'paused' } : { radius: 11 },
          ),
        ),
      ),
      heading([842, gridPoint(9, 6)[1]], labels.slow, { anchor: 'start' }),
    ]
  },

  'measure-first'(labels) {
    const [beginX, endX, never] = [380, 700, [CONTENT_RIGHT_X, CONTENT_RIGHT_X]] as const
    const raisedRanges: readonly Point[] = [[530, 740], never, [beginX, endX], [600, 800], never, [480, 720]]
    return [
      ...[beginX, endX].map(x =>
        line(
          [
            [x, 10],
            [x, 296],
          ],
          { dash: 'dashed' },
        ),
      ),
      ...raisedRanges.flatMap((upAndDown, row) => {
        const y = 44 + row * 45
        return [
          ...labelledBox([CONTENT_LEFT_X, y - 28], 38, 36, 'empty', '?', { sizePx: 22 }),
          curve(y, row, upAndDown, upAndDown[0] === beginX ? { color: 'strong' } : {}),
        ]
      }),
      ...timeLine(304),
      hatch([beginX, 290], endX - beginX, 28),
      label([beginX - 12, 320], labels.fault, { anchor: 'end' }),
      note([CONTENT_RIGHT_X - 18, 320], labels.time, { anchor: 'end' }),
    ]
  },

  loop(labels) {
    const [a, b, c] = [40, 130, 220]
    const edges = [200, 375, 550, 725, 900] as const
    const message = (from: Point, to: Point, family: 'ask' | 'answer' | 'beat'): ConceptCardShape[] => [
      ...arrow(from, to, 2),
      packet(midpoint(from, to), family, 27),
    ]
    return [
      ...lane(a, 'A'),
      ...lane(b, 'B'),
      ...lane(c, 'C'),
      ...labelledBox([104, a - 15], edges[0] - 104, 30, 'told', labels.leads, { sizePx: 18 }),
      hatch([edges[0], a - 15], edges[3] - edges[0], 30),
      label([edges[0] + 4, a + 32], labels.crashed, { anchor: 'start' }),
      ...message([edges[1], b], [455, c], 'ask'),
      ...message([468, c], [edges[2] - 2, b + 14], 'answer'),
      ...labelledBox([edges[2], b - 15], edges[4] - edges[2], 30, 'told', labels.leads, { sizePx: 18 }),
      ...message([610, b + 14], [700, c], 'beat'),
      ...message([780, b - 14], [870, a], 'beat'),
      ...edges
        .slice(0, -1)
        .flatMap(x => [bracket(x + 4, x + 171, 268, 'above'), heading([x + 87, 298], '?', { sizePx: 28 })]),
      note([CONTENT_LEFT_X, 298], labels.scale, { anchor: 'start' }),
    ]
  },
}
