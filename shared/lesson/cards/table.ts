/**
 * The table of a comparison card. Unlike a picture's labels, its text wraps and works with screen readers. The card's
 * picture serves as the table's header. Lengths are px of the picture's canvas.
 */

import type { CardsText } from '#text/lesson/cards'

/**
 * The card's margin, the widths of the two label columns and of a data column, and the height of the header picture.
 */
export const TABLE_LAYOUT = { edge: 20, group: 78, row: 62, column: 156, headHeight: 104 } as const

/** Returns the centre of a zero-based data column. */
export const columnX = (column: number): number =>
  TABLE_LAYOUT.edge + TABLE_LAYOUT.group + TABLE_LAYOUT.row + (column + 0.5) * TABLE_LAYOUT.column

/** The text of a cell, optionally with the number of columns that it spans. */
export type TableCell = string | readonly [columns: number, words: string]

/** Rows under one name. The only row of a group needs no name of its own. */
interface TableGroup {
  name: string
  rows: readonly { name?: string; cells: readonly TableCell[] }[]
}

export interface ConceptCardTable {
  /** Column names, as in the picture. */
  columns: readonly string[]
  groups: readonly TableGroup[]
}

/** Returns a cell's column span and text. */
export const normalizeCell = (cell: TableCell): readonly [columns: number, words: string] =>
  typeof cell === 'string' ? [1, cell] : cell

const PROTOCOLS = ['store', 'paxos', 'log', 'election', 'lease'] as const

/** Lays out the table of the card that compares five protocols. */
export function comparisonTable({ labels, table }: CardsText['compared']): ConceptCardTable {
  const { gives, safety, clocks, links, nodes, disk, liveness, uses } = table
  return {
    columns: PROTOCOLS.map(id => labels[id]),
    groups: [
      { name: gives.name, rows: [{ cells: PROTOCOLS.map(id => gives[id]) }] },
      {
        name: safety,
        rows: [
          {
            name: clocks.name,
            cells: [
              [3, clocks.quorums],
              [2, clocks.leases],
            ],
          },
          { name: links.name, cells: [[5, links.all]] },
          { name: nodes.name, cells: [[5, nodes.all]] },
          { name: disk.name, cells: PROTOCOLS.map(id => disk[id]) },
        ],
      },
      { name: liveness.name, rows: [{ cells: [liveness.store, [3, liveness.consensus], liveness.lease] }] },
      { name: uses.name, rows: [{ cells: PROTOCOLS.map(id => uses[id]) }] },
    ],
  }
}
