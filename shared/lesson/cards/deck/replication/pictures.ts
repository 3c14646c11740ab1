import { box, labelled } from '../../../../missions/marks.ts'
import { heading, LEFT, node, note } from '../../picture.ts'
import type { CardMark } from '../../picture.ts'
import type { Pictures } from '../../card.ts'
import type { english } from './en.ts'

const PLACE = 48
const STEP = 55

/** Draws a column of nodes, each with a row of slots. A slot holds a key or null. */
const shelves = (x: number, nodeIds: string, placesOf: (row: number) => readonly (number | null)[]): CardMark[] =>
  nodeIds.split('').flatMap((nodeId, row) => {
    const y = 104 + row * 84
    return [
      node([x + 28, y], nodeId),
      ...placesOf(row).flatMap((key, place) => {
        const at = [x + 70 + place * STEP, y - PLACE / 2] as const
        return key === null
          ? box(at, PLACE, PLACE, 'empty')
          : labelled(at, PLACE, PLACE, 'told', String(key), { sizePx: 28 })
      }),
    ]
  })

const KEYS = [1, 2, 3, 4, 5, 6]

export const pictures: Pictures<typeof english> = {
  'replication-sharding': labels => [
    heading([LEFT, 42], labels.replication, { anchor: 'start' }),
    ...shelves(LEFT, 'ABC', () => KEYS),
    heading([533, 42], labels.sharding, { anchor: 'start' }),
    ...shelves(533, 'ABC', row => KEYS.map(key => (Math.ceil(key / 2) === row + 1 ? key : null))),
  ],

  'copy-or-split': labels => [
    heading([LEFT, 42], labels.copies, { anchor: 'start' }),
    ...shelves(LEFT, 'ABC', () => [1, 2, 3]),
    ...labelled([302, 164], PLACE, PLACE, 'told', '4', { sizePx: 28 }),
    note([326, 232], labels.full),
    heading([434, 42], labels.both, { anchor: 'start' }),
    ...shelves(434, 'ABC', () => [1, 2, null]),
    ...shelves(698, 'DEF', () => [3, 4, null]),
  ],
}
