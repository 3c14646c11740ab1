import { PARTS } from '#shared/missions/place.ts'
import type { Part, Stop } from '#shared/missions/place.ts'
import type { Point } from '#shared/sim/model/shown/drawing.ts'

/**
 * The map of the course as a grid: a band of rows for each part of the lesson, and each stop to the right of all that
 * it needs. Lengths are in cells, counted from the upper left corner.
 */

interface Cell {
  stop: Stop
  column: number
  row: number
}

interface Band {
  part: Part
  row: number
  rows: number
}

/** A line from a stop to one that needs it, by their ids. */
export interface Way {
  from: string
  to: string
  points: readonly Point[]
}

export interface MapLayout {
  columns: number
  rows: number
  bands: readonly Band[]
  /** In the order of the course. */
  cells: readonly Cell[]
  ways: readonly Way[]
}

/** The share of a cell's width that its stop takes. The rest is the gutter, in which ways run up and down. */
export const STOP_WIDTH = 0.86

/** Lays out stops that come in the order of the course. A part without a stop has no band. */
export function layOut(stops: readonly Stop[]): MapLayout {
  const columnOf = new Map<string, number>()
  for (const { id, needs } of stops) columnOf.set(id, Math.max(-1, ...needs.map(need => columnOf.get(need) ?? -1)) + 1)
  const bands: Band[] = []
  const cells: Cell[] = []
  let rows = 0
  for (const part of PARTS) {
    const top = rows
    for (const stop of stops.filter(one => one.part === part)) {
      const column = columnOf.get(stop.id) ?? 0
      const row = top + cells.filter(cell => cell.row >= top && cell.column === column).length
      cells.push({ stop, column, row })
      rows = Math.max(rows, row + 1)
    }
    if (rows > top) bands.push({ part, row: top, rows: rows - top })
  }
  const ways = cells.flatMap(to =>
    cells
      .filter(from => to.stop.needs.includes(from.stop.id))
      .map(from => ({ from: from.stop.id, to: to.stop.id, points: route(from, to, cells) })),
  )
  return {
    columns: Math.max(0, ...cells.map(cell => cell.column + 1)),
    rows,
    bands,
    cells: cells.toSorted((one, other) => one.stop.classNumber - other.stop.classNumber),
    ways,
  }
}

/**
 * Where in the gutter to its right the ways from a stop run up and down. Each stop has a track of its own, the lowest
 * the leftmost: so a way that comes down from above joins a row only after that row's own way has left it.
 */
function trackOf(from: Cell, cells: readonly Cell[]): number {
  const turning = cells.filter(
    one => one.column === from.column && cells.some(to => to.row !== one.row && to.stop.needs.includes(one.stop.id)),
  )
  const below = turning.filter(one => one.row > from.row).length
  return from.column + STOP_WIDTH + ((1 - STOP_WIDTH) * (below + 1)) / (turning.length + 2)
}

/** Along the row of `to` where that is free, and else between two rows. */
function route(from: Cell, to: Cell, cells: readonly Cell[]): Point[] {
  const track = trackOf(from, cells)
  const [fromY, toY] = [from.row + 0.5, to.row + 0.5]
  const isFree = !cells.some(({ row, column }) => row === to.row && column > from.column && column < to.column)
  const betweenY = from.row > to.row ? to.row + 1 : to.row
  const beforeX = to.column - (1 - STOP_WIDTH) / 4
  const middle: Point[] = isFree
    ? [[track, toY]]
    : [
        [track, betweenY],
        [beforeX, betweenY],
        [beforeX, toY],
      ]
  return [[from.column + STOP_WIDTH, fromY], [track, fromY], ...middle, [to.column, toY]]
}
