import { labelledBox } from '../shapes.ts'
import type { Point } from '../../../sim/model/view/board.ts'
import { arrow, event, heading, icon, lane, CONTENT_LEFT_X, node, note, labelledPacket } from '../picture.ts'
import type { ConceptCardShape } from '../picture.ts'
import type { ConceptCardPictures } from '../card.ts'

/** Draws a clock's reading and whose clock it is. */
const clockReading = ([x, y]: Point, time: string, owner: string): ConceptCardShape[] => [
  icon([x - 50, y], 'clock', 30),
  heading([x - 28, y], time, { anchor: 'start', sizePx: 28 }),
  note([x + 60, y + 2], owner, { anchor: 'start' }),
]

/** Draws a square centred on a point, either empty or with a counter value. */
const counterBox = ([x, y]: Point, size: number, value = ''): ConceptCardShape[] =>
  labelledBox([x - size / 2, y - size / 2], size, size, 'empty', value, { sizePx: size > 60 ? 40 : 28 })

const COLUMNS = [510, 650, 790] as const

const vectorTimestamp = (y: number, nodeId: string, caption: string, counts: readonly number[]): ConceptCardShape[] => [
  node([CONTENT_LEFT_X + 38, y], nodeId, { radius: 38 }),
  heading([130, y], caption, { anchor: 'start' }),
  labelledPacket([650, y], 480, 'order', '', { height: 100 }),
  ...COLUMNS.flatMap((x, index) => counterBox([x, y], 76, String(counts[index]))),
]

export const pictures: ConceptCardPictures<'clocks' | 'lamport' | 'vectors'> = {
  clocks: labels => [
    ...lane(96, 'A'),
    ...lane(244, 'B'),
    labelledPacket([220, 96], 180, 'client', labels.red, { height: 46 }),
    ...clockReading([182, 42], '12:05', labels.byA),
    event([360, 96]),
    ...arrow([360, 96], [490, 244], 11),
    event([490, 244]),
    note([442, 162], labels.tells, { anchor: 'start' }),
    labelledPacket([650, 244], 180, 'client', labels.blue, { height: 46 }),
    ...clockReading([612, 298], '12:03', labels.byB),
  ],

  lamport() {
    const [a, b, c] = [54, 170, 286]
    return [
      ...lane(a, 'A'),
      ...lane(b, 'B'),
      ...lane(c, 'C'),
      ...arrow([320, a], [470, b], 38),
      ...arrow([630, b], [780, c], 38),
      ...counterBox([180, a], 54, '1'),
      ...counterBox([320, a], 54, '2'),
      ...(
        [
          [560, a],
          [470, b],
          [630, b],
          [250, c],
          [780, c],
        ] as const
      ).flatMap(at => counterBox(at, 54)),
    ]
  },

  vectors: labels => [
    note([COLUMNS[0], 26], labels.ofA),
    note([COLUMNS[1], 26], labels.ofB),
    note([COLUMNS[2], 26], labels.ofC),
    ...vectorTimestamp(110, 'A', labels.atA, [2, 1, 0]),
    ...vectorTimestamp(252, 'C', labels.atC, [1, 1, 3]),
  ],
}
