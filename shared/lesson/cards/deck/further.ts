import { box, labelledBox, line } from '../shapes.ts'
import type { Point } from '../../../sim/model/view/board.ts'
import {
  arrow,
  heading,
  label,
  CONTENT_LEFT_X,
  node,
  note,
  packet,
  rowName,
  labelledPacket,
  partitionLine,
  timeLine,
} from '../picture.ts'
import type { ConceptCardShape } from '../picture.ts'
import type { ConceptCardPictures } from '../card.ts'

/** Draws an event whose time is known only as an interval. */
const uncertaintyInterval = (at: Point, name: string): ConceptCardShape[] =>
  labelledBox(at, 260, 36, 'told', name, { sizePx: 22 })

const list = (x: number, title: string, items: readonly string[]): ConceptCardShape[] => [
  box([x, 36], 250, 268, 'empty'),
  note([x + 125, 68], title),
  ...items.flatMap((item, row) => labelledBox([x + 24, 100 + row * 64], 202, 52, 'told', item, { sizePx: 28 })),
]

/** Draws a node's reply: a cart and its version vector. */
const version = (y: number, nodeId: string, cart: string, vector: readonly number[]): ConceptCardShape[] => [
  labelledPacket([480, y], 250, 'answer', cart, { pointsLeft: true, height: 56 }),
  ...vector.flatMap((count, index) =>
    labelledBox([626 + index * 62, y - 28], 56, 56, 'empty', String(count), { sizePx: 28 }),
  ),
  line(
    [
      [756, y],
      [838, y],
    ],
    { color: 'strong' },
  ),
  node([886, y], nodeId, { radius: 40 }),
]

export const pictures: ConceptCardPictures<'truetime' | 'snapshots' | 'crdt' | 'or-set' | 'kafka' | 'dynamo'> = {
  truetime: labels => [
    ...rowName(104, labels.overlap, labels.doubt),
    ...timeLine(104, 240),
    note([280, 30], labels.earliest),
    note([540, 30], labels.latest),
    ...[280, 540].map(x =>
      line(
        [
          [x, 44],
          [x, 104],
        ],
        { dash: 'dashed' },
      ),
    ),
    ...uncertaintyInterval([280, 62], 'x'),
    ...uncertaintyInterval([440, 110], 'y'),
    ...rowName(256, labels.gap, labels.sure),
    ...timeLine(256, 240),
    ...uncertaintyInterval([280, 214], 'x'),
    ...uncertaintyInterval([620, 262], 'y'),
    ...[540, 620].map(x =>
      line(
        [
          [x, 204],
          [x, 298],
        ],
        { dash: 'dashed' },
      ),
    ),
    label([580, 188], labels.wait),
  ],

  snapshots: labels => [
    ...labelledBox([CONTENT_LEFT_X, 150], 222, 70, 'quiet', 'x = 4', { sizePx: 28 }),
    ...labelledBox([260, 150], 356, 70, 'told', 'x = 7', { sizePx: 28 }),
    ...labelledBox([620, 150], 290, 70, 'empty', 'x = 9', { sizePx: 28 }),
    note([830, 128], labels.uncommitted),
    ...timeLine(250, CONTENT_LEFT_X),
    label([260, 282], '141'),
    label([620, 282], '150'),
    heading([420, 50], labels.earlyRead),
    heading([700, 50], labels.lateRead),
    ...[420, 700].flatMap(x => arrow([x, 72], [x, 144])),
  ],

  crdt: labels => [
    partitionLine(480),
    ...list(CONTENT_LEFT_X, labels.list, [labels.milk, labels.eggs, labels.bread]),
    node([356, 170], 'A', { radius: 40 }),
    node([604, 170], 'B', { radius: 40 }),
    ...list(676, labels.list, [labels.eggs, labels.bread]),
  ],

  'or-set': labels => [
    partitionLine(480),
    ...list(CONTENT_LEFT_X, labels.title, [labels.holdsA, labels.seenA]),
    node([356, 170], 'A', { radius: 40 }),
    node([604, 170], 'B', { radius: 40 }),
    ...list(676, labels.title, [labels.holdsB, labels.seenB]),
  ],

  kafka: labels => [
    node([CONTENT_LEFT_X + 40, 170], 'A', { radius: 40 }),
    ...[76, 264].flatMap(y => {
      const nearY = 170 + (y - 170) / 3
      return [
        line(
          [
            [110, nearY],
            [190, y],
            [370, y],
          ],
          { color: 'strong' },
        ),
        ...arrow([370, y], [448, nearY]),
        packet([280, y], 'order', 52, '3'),
      ]
    }),
    line(
      [
        [280, 116],
        [280, 224],
      ],
      { color: 'strong', dash: 'dotted' },
    ),
    heading([296, 170], '×2', { anchor: 'start', sizePx: 28 }),
    node([486, 170], 'B', { radius: 40 }),
    heading([554, 110], labels.log, { anchor: 'start' }),
    ...[0, 1, 2, 3, 4].flatMap(index => {
      const at = [554 + index * 76, 136] as const
      return index < 3 ? labelledBox(at, 68, 68, 'told', String(index + 1), { sizePx: 28 }) : box(at, 68, 68, 'empty')
    }),
  ],

  dynamo: labels => [
    labelledPacket([CONTENT_LEFT_X + 95, 180], 190, 'client', labels.cart, { height: 56 }),
    ...arrow([344, 108], [236, 160]),
    ...arrow([344, 252], [236, 200]),
    note([685, 30], labels.vector),
    note([654, 56], 'A'),
    note([716, 56], 'B'),
    ...version(102, 'A', labels.first, [2, 1]),
    ...version(258, 'B', labels.second, [1, 2]),
  ],
}
