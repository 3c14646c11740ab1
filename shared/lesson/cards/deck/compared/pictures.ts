import { box, line, text } from '../../../../missions/marks.ts'
import type { Pictures } from '../../card.ts'
import { arrow, note } from '../../picture.ts'
import type { CardMark } from '../../picture.ts'
import { columnX, TABLE } from '../../table.ts'
import type { english } from './en.ts'

const HEAD_TOP = 62

/** Draws a column header: a mission's name, and the protocol's name in the literature. */
const head = (column: number, name: string, known: string): CardMark[] => [
  box([columnX(column) - TABLE.column / 2 + 2, HEAD_TOP], TABLE.column - 4, TABLE.headHeight - HEAD_TOP, 'told'),
  text([columnX(column), HEAD_TOP + 13], name, { sizePx: 15, color: 'on-told' }),
  text([columnX(column), HEAD_TOP + 31], known, { sizePx: 13, color: 'on-told' }),
]

/**
 * Draws an arrow between two headers, running along `y`. Its ends are moved inwards from the headers' centres by
 * `inset`.
 */
function hop(from: number, to: number, caption: string, y = 42, inset = 24): CardMark[] {
  const side = Math.sign(to - from)
  const [fromX, toX] = [columnX(from) + side * inset, columnX(to) - side * inset]
  return [
    line(
      [
        [fromX, HEAD_TOP],
        [fromX, y],
        [toX, y],
        [toX, y + 1],
      ],
      { color: 'strong' },
    ),
    ...arrow([toX, y], [toX, HEAD_TOP - 2]),
    note([(fromX + toX) / 2, y - 11], caption, { sizePx: 15, color: 'strong' }),
  ]
}

export const pictures: Pictures<typeof english> = {
  compared: labels => [
    ...head(0, labels.store, labels.storeIs),
    ...head(1, labels.paxos, labels.paxosIs),
    ...head(2, labels.log, labels.logIs),
    ...head(3, labels.election, labels.electionIs),
    ...head(4, labels.lease, labels.leaseIs),
    ...hop(0, 1, labels.promises),
    ...hop(1, 2, labels.many),
    ...hop(3, 2, labels.leader),
    ...hop(4, 3, labels.alone),
    ...hop(2, 4, labels.keeps, 19, 0),
  ],
}
