import { box, labelledBox } from '../shapes.ts'
import { heading, CONTENT_LEFT_X, node, note } from '../picture.ts'
import type { ConceptCardShape } from '../picture.ts'
import type { ConceptCardPictures } from '../card.ts'

const SLOT_SIZE = 48
const SLOT_SPACING = 55

/** Draws a column of nodes, each with a row of slots. A slot holds a key or null. */
const nodesWithSlots = (
  x: number,
  nodeIds: string,
  slotsOf: (row: number) => readonly (number | null)[],
): ConceptCardShape[] =>
  nodeIds.split('').flatMap((nodeId, row) => {
    const y = 104 + row * 84
    return [
      node([x + 28, y], nodeId),
      ...slotsOf(row).flatMap((key, index) => {
        const at = [x + 70 + index * SLOT_SPACING, y - SLOT_SIZE / 2] as const
        return key === null
          ? box(at, SLOT_SIZE, SLOT_SIZE, 'empty')
          : labelledBox(at, SLOT_SIZE, SLOT_SIZE, 'told', String(key), { sizePx: 28 })
      }),
    ]
  })

const KEYS = [1, 2, 3, 4, 5, 6]

export const pictures: ConceptCardPictures<'replication-sharding' | 'copy-or-split'> = {
  'replication-sharding': labels => [
    heading([CONTENT_LEFT_X, 42], labels.replication, { anchor: 'start' }),
    ...nodesWithSlots(CONTENT_LEFT_X, 'ABC', () => KEYS),
    heading([533, 42], labels.sharding, { anchor: 'start' }),
    ...nodesWithSlots(533, 'ABC', row => KEYS.map(key => (Math.ceil(key / 2) === row + 1 ? key : null))),
  ],

  'copy-or-split': labels => [
    heading([CONTENT_LEFT_X, 42], labels.copies, { anchor: 'start' }),
    ...nodesWithSlots(CONTENT_LEFT_X, 'ABC', () => [1, 2, 3]),
    ...labelledBox([302, 164], SLOT_SIZE, SLOT_SIZE, 'told', '4', { sizePx: 28 }),
    note([326, 232], labels.full),
    heading([434, 42], labels.both, { anchor: 'start' }),
    ...nodesWithSlots(434, 'ABC', () => [1, 2, null]),
    ...nodesWithSlots(698, 'DEF', () => [3, 4, null]),
  ],
}
