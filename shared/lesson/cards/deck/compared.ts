import { box, line, text } from '../shapes.ts'
import type { ConceptCardPictures } from '../card.ts'
import { arrow, note } from '../picture.ts'
import type { ConceptCardShape } from '../picture.ts'
import { columnX, TABLE_LAYOUT } from '../table.ts'

const HEADER_TOP = 62

/** Draws a column header: a mission's name, and the protocol's name in the literature. */
const columnHeader = (column: number, name: string, alias: string): ConceptCardShape[] => [
  box(
    [columnX(column) - TABLE_LAYOUT.column / 2 + 2, HEADER_TOP],
    TABLE_LAYOUT.column - 4,
    TABLE_LAYOUT.headHeight - HEADER_TOP,
    'told',
  ),
  text([columnX(column), HEADER_TOP + 13], name, { sizePx: 15, color: 'on-told' }),
  text([columnX(column), HEADER_TOP + 31], alias, { sizePx: 13, color: 'on-told' }),
]

/**
 * Draws an arrow between two headers, running along `y`. Its ends are moved inwards from the headers' centres by
 * `inset`.
 */
function headerArrow(from: number, to: number, caption: string, y = 42, inset = 24): ConceptCardShape[] {
  const side = Math.sign(to - from)
  const [fromX, toX] = [columnX(from) + side * inset, columnX(to) - side * inset]
  return [
    line(
      [
        [fromX, HEADER_TOP],
        [fromX, y],
        [toX, y],
        [toX, y + 1],
      ],
      { color: 'strong' },
    ),
    ...arrow([toX, y], [toX, HEADER_TOP - 2]),
    note([(fromX + toX) / 2, y - 11], caption, { sizePx: 15, color: 'strong' }),
  ]
}

export const pictures: ConceptCardPictures<'compared'> = {
  compared: labels => [
    ...columnHeader(0, labels.store, labels.storeIs),
    ...columnHeader(1, labels.paxos, labels.paxosIs),
    ...columnHeader(2, labels.log, labels.logIs),
    ...columnHeader(3, labels.election, labels.electionIs),
    ...columnHeader(4, labels.lease, labels.leaseIs),
    ...headerArrow(0, 1, labels.promises),
    ...headerArrow(1, 2, labels.many),
    ...headerArrow(3, 2, labels.leader),
    ...headerArrow(4, 3, labels.alone),
    ...headerArrow(2, 4, labels.keeps, 19, 0),
  ],
}
