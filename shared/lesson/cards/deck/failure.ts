import type { Point } from '../../../sim/model/view/board.ts'
import { line } from '../shapes.ts'
import {
  arrow,
  bracket,
  fog,
  hatch,
  heading,
  label,
  lane,
  CONTENT_LEFT_X,
  lostMessageCross,
  midpoint,
  node,
  note,
  packet,
  CONTENT_RIGHT_X,
  labelledPacket,
  partitionLine,
  timeLine,
} from '../picture.ts'
import type { ConceptCardShape, NodeStyle } from '../picture.ts'
import type { ConceptCardPictures } from '../card.ts'

/** Draws A waiting for B, whose state is hidden by fog. */
const silentPeerRow = (y: number, style: NodeStyle, cause: string): ConceptCardShape[] => [
  node([110, y], 'A', { radius: 30, ring: 0 }),
  fog([180, y - 36], 400, 72),
  node([710, y], 'B', { radius: 32, ...style }),
  heading([775, y], cause, { anchor: 'start', sizePx: 28 }),
]

const sevens = (y: number, xs: readonly number[]): ConceptCardShape[] => xs.map(x => packet([x, y], 'answer', 36, '7'))

export const pictures: ConceptCardPictures<'silence' | 'slow-or-dead' | 'failures' | 'byzantine'> = {
  silence: labels => [
    note([110, 22], labels.waits),
    note([678, 22], labels.behind, { anchor: 'start' }),
    ...silentPeerRow(88, { state: 'crashed' }, labels.dead),
    ...silentPeerRow(186, { state: 'paused' }, labels.slow),
    ...silentPeerRow(284, {}, labels.cut),
    partitionLine(630, 236, 328),
  ],

  'slow-or-dead'(labels) {
    const y = 180
    const xAt = (seconds: number): number => 140 + seconds * 15
    const heartbeatTimes = [0, 6, 20, 26]
    const timeout = (seconds: number, name: string): ConceptCardShape[] => [
      line(
        [
          [xAt(seconds), 76],
          [xAt(seconds), 264],
        ],
        { color: 'strong', dash: 'dashed' },
      ),
      heading([xAt(seconds), 52], name),
    ]
    return [
      fog([xAt(28), 100], CONTENT_RIGHT_X - xAt(28), 160),
      ...lane(y, 'A'),
      note([xAt(0) - 26, 128], labels.heard, { anchor: 'start' }),
      note([CONTENT_RIGHT_X, 286], labels.time, { anchor: 'end' }),
      ...heartbeatTimes.map(seconds => packet([xAt(seconds), y], 'beat', 42)),
      ...heartbeatTimes.slice(1).flatMap((seconds, index) => {
        const before = heartbeatTimes[index] ?? 0
        return [
          bracket(xAt(before) + 4, xAt(seconds) - 4, 228, 'above'),
          heading([xAt((before + seconds) / 2), 254], `${seconds - before} s`),
        ]
      }),
      ...timeout(34, labels.short),
      ...timeout(47, labels.long),
    ]
  },

  failures(labels) {
    const [crash, omission, timing, byzantine] = [76, 144, 212, 286]
    const rows = [
      [crash, labels.crash],
      [omission, labels.omission],
      [timing, labels.timing],
      [byzantine, labels.byzantine],
    ] as const
    return [
      note([256, 22], labels.should, { anchor: 'start' }),
      label([650, 22], labels.deadline),
      line(
        [
          [650, 40],
          [650, 326],
        ],
        { color: 'strong', dash: 'dashed' },
      ),
      ...rows.flatMap(([y, name]) => [
        heading([CONTENT_LEFT_X, y], name, { anchor: 'start' }),
        ...timeLine(y, 222),
        node([196, y], 'A', { radius: 22 }),
      ]),
      ...sevens(crash, [280, 376]),
      hatch([430, crash - 14], 470, 28),
      ...sevens(omission, [280, 472, 568]),
      lostMessageCross([374, omission]),
      ...sevens(timing, [690, 750, 810, 870]),
      ...sevens(byzantine, [280, 376, 472]),
      labelledPacket([584, byzantine - 19], 100, 'answer', labels.toB, { height: 32 }),
      labelledPacket([584, byzantine + 19], 100, 'answer', labels.toC, { height: 32 }),
    ]
  },

  byzantine(labels) {
    const triangle = (x: number, title: string, orderToC: 'attack' | 'retreat'): ConceptCardShape[] => {
      const [b, a, c]: [Point, Point, Point] = [
        [x, 88],
        [x - 170, 286],
        [x + 170, 286],
      ]
      const message = (from: Point, to: Point, order: 'attack' | 'retreat'): ConceptCardShape[] => [
        ...arrow(from, to, 36),
        labelledPacket(midpoint(from, to), 112, order === 'attack' ? 'order' : 'beat', labels[order], { height: 36 }),
      ]
      return [
        heading([x, 26], title),
        ...message(b, a, 'attack'),
        ...message(b, c, orderToC),
        ...message(c, a, 'retreat'),
        node(b, 'B'),
        node(a, 'A'),
        node(c, 'C'),
      ]
    }
    return [...triangle(245, labels.lieutenantLies, 'attack'), ...triangle(715, labels.commanderLies, 'retreat')]
  },
}
