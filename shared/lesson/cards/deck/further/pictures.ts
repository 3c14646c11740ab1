import { box, labelled, line } from '../../../../missions/marks.ts'
import type { Point } from '../../../../sim/model/shown/drawing.ts'
import { arrow, heading, label, LEFT, node, note, packet, rowName, slip, tear, timeLine } from '../../picture.ts'
import type { CardMark } from '../../picture.ts'
import type { Pictures } from '../../card.ts'
import type { english } from './en.ts'

/** Draws an event whose time is known only as an interval. */
const doubt = (at: Point, name: string): CardMark[] => labelled(at, 260, 36, 'told', name, { sizePx: 22 })

const list = (x: number, title: string, items: readonly string[]): CardMark[] => [
  box([x, 36], 250, 268, 'empty'),
  note([x + 125, 68], title),
  ...items.flatMap((item, row) => labelled([x + 24, 100 + row * 64], 202, 52, 'told', item, { sizePx: 28 })),
]

/** Draws a node's reply: a cart and its version vector. */
const version = (y: number, nodeId: string, cart: string, vector: readonly number[]): CardMark[] => [
  slip([480, y], 250, 'answer', cart, { back: true, height: 56 }),
  ...vector.flatMap((count, place) =>
    labelled([626 + place * 62, y - 28], 56, 56, 'empty', String(count), { sizePx: 28 }),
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

export const pictures: Pictures<typeof english> = {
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
    ...doubt([280, 62], 'x'),
    ...doubt([440, 110], 'y'),
    ...rowName(256, labels.gap, labels.sure),
    ...timeLine(256, 240),
    ...doubt([280, 214], 'x'),
    ...doubt([620, 262], 'y'),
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

  crdt: labels => [
    tear(480),
    ...list(LEFT, labels.list, [labels.milk, labels.eggs, labels.bread]),
    node([356, 170], 'A', { radius: 40 }),
    node([604, 170], 'B', { radius: 40 }),
    ...list(676, labels.list, [labels.eggs, labels.bread]),
  ],

  kafka: labels => [
    node([LEFT + 40, 170], 'A', { radius: 40 }),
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
        packet([280, y], 'order', '3', 52),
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
    ...[0, 1, 2, 3, 4].flatMap(place => {
      const at = [554 + place * 76, 136] as const
      return place < 3 ? labelled(at, 68, 68, 'told', String(place + 1), { sizePx: 28 }) : box(at, 68, 68, 'empty')
    }),
  ],

  dynamo: labels => [
    slip([LEFT + 95, 180], 190, 'customer', labels.cart, { height: 56 }),
    ...arrow([344, 108], [236, 160]),
    ...arrow([344, 252], [236, 200]),
    note([685, 30], labels.vector),
    note([654, 56], 'A'),
    note([716, 56], 'B'),
    ...version(102, 'A', labels.first, [2, 1]),
    ...version(258, 'B', labels.second, [1, 2]),
  ],
}
