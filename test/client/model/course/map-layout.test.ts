import { describe, expect, test } from 'vitest'
import { layOutCourseMap, STOP_WIDTH } from '#client/model/course/map-layout.ts'
import type { MapEdge } from '#client/model/course/map-layout.ts'
import { courseStops as registered } from '#shared/missions/registry.ts'
import { eight, four, fourteen } from './planned.ts'

interface Box {
  left: number
  right: number
  top: number
  bottom: number
}

/** Returns an edge's straight segments as degenerate boxes. */
const piecesOf = ({ points }: MapEdge): Box[] =>
  points.slice(1).map(([x, y], at) => {
    const [xBefore, yBefore] = points[at]!
    return {
      left: Math.min(x, xBefore),
      right: Math.max(x, xBefore),
      top: Math.min(y, yBefore),
      bottom: Math.max(y, yBefore),
    }
  })

/** Returns whether two segments overlap along their length. Crossing does not count. */
function runTogether(one: Box, other: Box): boolean {
  const wide = Math.min(one.right, other.right) - Math.max(one.left, other.left)
  const high = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top)
  return wide >= 0 && high >= 0 && wide + high > 0
}

describe.each([
  ['the registry', registered],
  ['4 missions', four],
  ['8 missions', eight],
  ['14 missions', fourteen],
])('course map of %s', (_, stops) => {
  const { columns, rows, bands, cells, edges: ways } = layOutCourseMap(stops)
  const cellOf = (id: string) => cells.find(cell => cell.stop.id === id)!

  test("gives each stop its own cell in its part's band, in course order", () => {
    expect(cells.map(cell => cell.stop)).toEqual(stops)
    expect(new Set(cells.map(({ column, row }) => `${column} ${row}`)).size).toBe(stops.length)
    for (const { stop, row } of cells)
      expect(bands.find(band => row >= band.row && row < band.row + band.rows)?.part).toBe(stop.part)
  })

  test('has no empty row and fits a 1024x600 screen', () => {
    expect(new Set(cells.map(cell => cell.row)).size).toBe(rows)
    expect(columns).toBeLessThanOrEqual(4)
    expect(rows).toBeLessThanOrEqual(7)
  })

  test('has an edge from each prerequisite, which is placed to the left', () => {
    expect(ways.map(({ from, to }) => `${from} ${to}`).toSorted()).toEqual(
      stops.flatMap(({ id, needs }) => needs.map(need => `${need} ${id}`)).toSorted(),
    )
    for (const way of ways) {
      const [from, to] = [cellOf(way.from), cellOf(way.to)]
      expect(from.column).toBeLessThan(to.column)
      expect(way.points[0]).toEqual([from.column + STOP_WIDTH, from.row + 0.5])
      expect(way.points.at(-1)).toEqual([to.column, to.row + 0.5])
    }
  })

  test('routes no edge through a stop', () => {
    const through = ways.filter(way =>
      piecesOf(way).some(({ left, right, top, bottom }) =>
        cells.some(({ column, row }) => right > column && left < column + STOP_WIDTH && bottom > row && top < row + 1),
      ),
    )
    expect(through).toEqual([])
  })

  test('overlaps edges only if they share a start or an end', () => {
    const joined = ways.flatMap(one =>
      ways
        .filter(other => one.from !== other.from && one.to !== other.to)
        .filter(other => piecesOf(one).some(piece => piecesOf(other).some(next => runTogether(piece, next))))
        .map(other => `${one.from} to ${one.to}, with ${other.from} to ${other.to}`),
    )
    expect(joined).toEqual([])
  })
})
