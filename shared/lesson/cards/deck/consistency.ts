import { box } from '../shapes.ts'
import { heading, label, CONTENT_LEFT_X, node, rowName, labelledPacket, partitionLine } from '../picture.ts'
import type { ConceptCardShape } from '../picture.ts'
import type { ConceptCardPictures } from '../card.ts'

/** Draws a node on one side of the partition, with a client's request and the node's reply. */
function requestAndReply(
  nodeId: 'A' | 'B',
  y: number,
  request: string,
  answer: string,
  style: { hollow?: true } = {},
): ConceptCardShape[] {
  const side = nodeId === 'A' ? -1 : 1
  const x = 550 + side * 286
  return [
    node([550 + side * 130, y], nodeId, { radius: 38 }),
    labelledPacket([x, y - 25], 176, 'client', request),
    labelledPacket([x, y + 25], 176, 'answer', answer, nodeId === 'A' ? { ...style, pointsLeft: true } : style),
  ]
}

export const pictures: ConceptCardPictures<'cap' | 'degrade'> = {
  cap: labels => [
    partitionLine(550),
    ...rowName(90, labels.bank, labels.holds),
    ...requestAndReply('A', 90, labels.take, labels.ok),
    ...requestAndReply('B', 90, labels.take, labels.notNow, { hollow: true }),
    heading([CONTENT_LEFT_X, 244], labels.chat, { anchor: 'start' }),
    ...requestAndReply('A', 244, labels.lunch, labels.sent),
    ...requestAndReply('B', 244, labels.hungry, labels.sent),
  ],

  degrade(labels) {
    const columns = [
      [632, labels.goOn],
      [748, labels.wait],
      [864, labels.repair],
    ] as const
    return [
      partitionLine(166),
      node([72, 186], 'A', { radius: 38 }),
      node([260, 186], 'B', { radius: 38 }),
      ...columns.map(([x, name]) => label([x, 48], name)),
      ...[labels.price, labels.cart, labels.pay].flatMap((request, row) => {
        const y = 104 + row * 82
        return [
          labelledPacket([450, y], 210, 'client', request, { height: 48 }),
          ...columns.map(([x]) => box([x - 24, y - 24], 48, 48, 'empty')),
        ]
      }),
    ]
  },
}
