/**
 * A card that compares has a table, whose words wrap and can be read out. Its picture is then the head of that table.
 * Lengths are px of the picture's canvas.
 */

/** The room at the card's edge, the two columns of names, and the height of the picture. */
export const TABLE = { edge: 20, group: 78, row: 62, column: 156, headHeight: 104 } as const

/** The middle of a column, counted from 0. */
export const columnX = (column: number): number => TABLE.edge + TABLE.group + TABLE.row + (column + 0.5) * TABLE.column

/** What holds for one column, or for several side by side. */
export type TableCell = string | readonly [columns: number, words: string]

/** Rows under one name. A row that is alone in its group has no name of its own. */
interface TableGroup {
  name: string
  rows: readonly { name?: string; cells: readonly TableCell[] }[]
}

export interface CardTable {
  /** As the picture names them. */
  columns: readonly string[]
  groups: readonly TableGroup[]
}

/** How many columns a cell takes, and its words. */
export const spanned = (cell: TableCell): readonly [columns: number, words: string] =>
  typeof cell === 'string' ? [1, cell] : cell
