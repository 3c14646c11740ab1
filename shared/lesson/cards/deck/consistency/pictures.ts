import { box } from '../../../../missions/marks.ts'
import { heading, label, LEFT, node, rowName, slip, tear } from '../../picture.ts'
import type { CardMark } from '../../picture.ts'
import type { Pictures } from '../../card.ts'
import type { english } from './en.ts'

/** Draws a node on one side of the partition, with a client's request and the node's reply. */
function desk(nodeId: 'A' | 'B', y: number, request: string, answer: string, look: { hollow?: true } = {}): CardMark[] {
  const side = nodeId === 'A' ? -1 : 1
  const x = 550 + side * 286
  return [
    node([550 + side * 130, y], nodeId, { radius: 38 }),
    slip([x, y - 25], 176, 'customer', request),
    slip([x, y + 25], 176, 'answer', answer, nodeId === 'A' ? { ...look, back: true } : look),
  ]
}

export const pictures: Pictures<typeof english> = {
  cap: labels => [
    tear(550),
    ...rowName(90, labels.bank, labels.holds),
    ...desk('A', 90, labels.take, labels.ok),
    ...desk('B', 90, labels.take, labels.notNow, { hollow: true }),
    heading([LEFT, 244], labels.chat, { anchor: 'start' }),
    ...desk('A', 244, labels.lunch, labels.sent),
    ...desk('B', 244, labels.hungry, labels.sent),
  ],

  degrade(labels) {
    const columns = [
      [632, labels.goOn],
      [748, labels.wait],
      [864, labels.repair],
    ] as const
    return [
      tear(166),
      node([72, 186], 'A', { radius: 38 }),
      node([260, 186], 'B', { radius: 38 }),
      ...columns.map(([x, name]) => label([x, 48], name)),
      ...[labels.price, labels.cart, labels.pay].flatMap((request, row) => {
        const y = 104 + row * 82
        return [
          slip([450, y], 210, 'customer', request, { height: 48 }),
          ...columns.map(([x]) => box([x - 24, y - 24], 48, 48, 'empty')),
        ]
      }),
    ]
  },
}
