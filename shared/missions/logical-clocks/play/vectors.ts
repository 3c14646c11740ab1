// The panel that compares two vectors entry by entry. On the wide board they stand on end, with each entry on its
// node's lane. On the compact board they lie one above the other.

import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { BoardMark, Point, Shape } from '../../../sim/model/view/board.ts'
import { centredRect, line, mark, polyline, strong, text } from '../../../sim/model/view/shapes.ts'
import { eventShapes } from './layout.ts'
import type { EventStyle, Layout } from './layout.ts'

export interface Vector {
  label: string
  /** Set if the label is the id of an operation, which is then drawn as its symbol. */
  style?: EventStyle
  /** Set if the values count operations. They then read like operations, such as B3, and not like a clock. */
  countsOperations?: boolean
  /** Indexed by seat. */
  values: readonly number[]
}

/** What stands between two entries: how they compare, how much the second has grown, or nothing. */
export type Annotation = 'signs' | 'growth' | 'none'

export const WIDE_PANEL_X = 1206
/** The row of the compact board that names the entries. */
export const COMPACT_HEADER_Y = 237

function panelGeometry({ size, yOf, lanePitch }: Layout, count: number) {
  if (!size.isCompact)
    return {
      cell: [58, Math.min(58, lanePitch - 8)] as const,
      fontPx: 28,
      cellAt: (side: number, seat: number): Point => [WIDE_PANEL_X + (side - 0.5) * 144, yOf(seat)],
      labelAt: (side: number): Point => [WIDE_PANEL_X + (side - 0.5) * 144, yOf(0) - 68],
      nameAt: (seat: number): Point => [WIDE_PANEL_X - 126, yOf(seat)],
    }
  const pitch = 304 / count
  const xOf = (seat: number): number => 82 + (seat + 0.5) * pitch
  const rowY = (side: number): number => 261 + side * 42
  return {
    cell: [pitch - 8, 24] as const,
    fontPx: 18,
    cellAt: (side: number, seat: number): Point => [xOf(seat), rowY(side)],
    labelAt: (side: number): Point => [42, rowY(side) + 3 - side * 3],
    nameAt: (seat: number): Point => [xOf(seat), COMPACT_HEADER_Y],
  }
}

/** Returns the sign for less, equal or greater. Less and greater are turned by a quarter on the compact board. */
function signShapes(difference: number, isCompact: boolean): Shape[] {
  const unit = isCompact ? 4 : 11
  const point = (x: number, y: number): Point => (isCompact ? [y * unit * 1.4, x * unit] : [x * unit, y * unit])
  const [halfWidth, halfGap] = isCompact ? [6, 2.5] : [unit, 0.4 * unit]
  if (difference === 0)
    return [-halfGap, halfGap].map(y => line([-halfWidth, y], [halfWidth, y], { stroke: 'ink-3', strokeWidth: 2 }))
  const tip = Math.sign(difference)
  const points = [point(-tip, -1.1), point(tip, 0), point(-tip, 1.1)]
  return [polyline(points, { stroke: 'ink', strokeWidth: isCompact ? 3 : 5 })]
}

export function vectorMarks(
  vectors: readonly [Vector, Vector],
  annotation: Annotation,
  ownId: NodeId,
  layout: Layout,
): BoardMark[] {
  const { isCompact, fontPxMin } = layout.size
  const nodes = NODE_IDS.slice(0, vectors[0].values.length)
  const { cell, fontPx, cellAt, labelAt, nameAt } = panelGeometry(layout, nodes.length)
  const valuesAt = (seat: number): number[] => vectors.map(({ values }) => values[seat] ?? 0)
  const sides = vectors.flatMap(({ label, style, values, countsOperations }, side) => {
    const [[x0, y0], [x1, y1]] = [cellAt(side, 0), cellAt(side, nodes.length - 1)]
    const frame = centredRect(x1 - x0 + cell[0] + 6, y1 - y0 + cell[1] + 6, { fill: 'ground' }, 5)
    const heading =
      style === undefined ? [text([0, 0], label, strong(fontPxMin))] : eventShapes(layout, label, style, true)
    const cells = values.map((value, seat) => {
      const isGreater = annotation !== 'none' && value > Math.min(...valuesAt(seat))
      const operation = value === 0 ? '–' : `${nodes[seat]}${value}`
      const content = countsOperations ? operation : String(value)
      const fits = content.length <= (countsOperations ? 2 : 3)
      return mark(`vector ${side} entry ${seat}`, cellAt(side, seat), [
        centredRect(cell[0], cell[1], { fill: isGreater ? 'ink' : 'raised' }),
        text([0, 0], content, strong(fits ? fontPx : fontPxMin, isGreater ? 'stage' : 'ink-2')),
      ])
    })
    return [
      mark(`vector ${side}`, cellAt(side, (nodes.length - 1) / 2), [frame]),
      mark(`vector ${side} label`, labelAt(side), heading),
      ...cells,
    ]
  })
  const signs = nodes.flatMap((id, seat) => {
    const [first = 0, second = 0] = valuesAt(seat)
    const name = text([0, 0], id, strong(fontPxMin, id === ownId ? 'accent-ink' : 'ink-3'))
    const shapes = {
      signs: signShapes(first - second, isCompact),
      growth:
        second > first ? [text([0, 0], `+${second - first}`, strong(isCompact ? fontPxMin : 22, 'accent-ink'))] : [],
      none: [],
    }[annotation]
    return [
      ...(shapes.length === 0 ? [] : [mark(`sign ${id}`, cellAt(0.5, seat), shapes)]),
      mark(`entry ${id}`, nameAt(seat), [name]),
    ]
  })
  return [...sides, ...signs]
}
