import { describe, expect, test } from 'vitest'
import { layOutCourseMap, STOP_WIDTH } from '#client/model/course/map-layout.ts'
import type { MapEdge } from '#client/model/course/map-layout.ts'
import { courseEntries as registered } from '#shared/missions/registry.ts'
import { eightStops, fourStops, fourteenStops } from './stop-fixtures.ts'

interface Box {
  left: number
  right: number
  top: number
  bottom: number
}

/** Returns an edge's straight segments as degenerate boxes. */
const segmentsOf = ({ points }: MapEdge): Box[] =>
  points.slice(1).map(([x, y], index) => {
    const [xBefore, yBefore] = points[index]!
    return {
      left: Math.min(x, xBefore),
      right: Math.max(x, xBefore),
      top: Math.min(y, yBefore),
      bottom: Math.max(y, yBefore),
    }
  })

/** Returns whether two segments overlap along their length. Crossing does not count. */
function overlaps(first: Box, other: Box): boolean {
  const overlapX = Math.min(first.right, other.right) - Math.max(first.left, other.left)
  const overlapY = Math.min(first.bottom, other.bottom) - Math.max(first.top, other.top)
  return overlapX >= 0 && overlapY >= 0 && overlapX + overlapY > 0
}

describe.each([
  ['the registry', registered],
  ['4 missions', fourStops],
  ['8 missions', eightStops],
  ['14 missions', fourteenStops],
])('course map of %s', (_, stops) => {
  const { columns, rows, bands, cells, edges } = layOutCourseMap(stops)
  const cellOf = (id: string) => cells.find(cell => cell.entry.id === id)!

  test("gives each stop its own cell in its part's band, in course order", () => {
    expect(cells.map(cell => cell.entry)).toEqual(stops)
    expect(new Set(cells.map(({ column, row }) => `${column} ${row}`)).size).toBe(stops.length)
    for (const { entry, row } of cells)
      expect(bands.find(band => row >= band.row && row < band.row + band.rows)?.part).toBe(entry.part)
  })

  test('has no empty row and fits a 1024x600 screen', () => {
    expect(new Set(cells.map(cell => cell.row)).size).toBe(rows)
    expect(columns).toBeLessThanOrEqual(4)
    expect(rows).toBeLessThanOrEqual(7)
  })

  test('has an edge from each prerequisite, which is placed to the left', () => {
    expect(edges.map(({ from, to }) => `${from} ${to}`).toSorted()).toEqual(
      stops.flatMap(({ id, prerequisites }) => prerequisites.map(need => `${need} ${id}`)).toSorted(),
    )
    for (const edge of edges) {
      const [from, to] = [cellOf(edge.from), cellOf(edge.to)]
      expect(from.column).toBeLessThan(to.column)
      expect(edge.points[0]).toEqual([from.column + STOP_WIDTH, from.row + 0.5])
      expect(edge.points.at(-1)).toEqual([to.column, to.row + 0.5])
    }
  })

  test('routes no edge through a stop', () => {
    const crossing = edges.filter(edge =>
      segmentsOf(edge).some(({ left, right, top, bottom }) =>
        cells.some(({ column, row }) => right > column && left < column + STOP_WIDTH && bottom > row && top < row + 1),
      ),
    )
    expect(crossing).toEqual([])
  })

  test('overlaps edges only if they share a start or an end', () => {
    const overlapping = edges.flatMap(first =>
      edges
        .filter(other => first.from !== other.from && first.to !== other.to)
        .filter(other => segmentsOf(first).some(segment => segmentsOf(other).some(next => overlaps(segment, next))))
        .map(other => `${first.from} to ${first.to}, with ${other.from} to ${other.to}`),
    )
    expect(overlapping).toEqual([])
  })
})
