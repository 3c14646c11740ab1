/** Geometry of the projector's lobby in CSS pixels, for any number of clusters and nodes. */

import type { Point } from '../../phaser/scene.ts'

export interface Size {
  width: number
  height: number
}
/** The centre and size of the area assigned to one cluster. */
export interface GridCell extends Point, Size {}

/** A screen has room to name this many clusters. */
export const NAMED_CLUSTERS_MAX = 12

/** Returns whether the screens sum the clusters up, instead of naming each. */
export const isLargeClass = (clusters: readonly unknown[]): boolean => clusters.length > NAMED_CLUSTERS_MAX

/** Margin between a node and the edge of its cluster's cell. */
const EDGE_PX = 6

/** A row is added only if it enlarges the cells by this factor. */
const ROW_GAIN = 1.1

/** Divides an area into `count` cells, choosing the number of rows that fits the largest square into each. */
export function layOutGrid(count: number, area: Size): GridCell[] {
  const columnsIn = (rows: number): number => Math.ceil(count / rows)
  const cellHeight = (rows: number): number => Math.min(area.width / columnsIn(rows), area.height / rows)
  let rows = 1
  for (let candidate = 2; candidate <= count; candidate++)
    if (cellHeight(candidate) > ROW_GAIN * cellHeight(rows)) rows = candidate
  const columns = columnsIn(rows)
  const width = area.width / columns
  const height = area.height / rows
  return Array.from({ length: count }, (_, index) => {
    const row = Math.floor(index / columns)
    // Centre the last row if it has fewer cells.
    const spare = columns - Math.min(columns, count - row * columns)
    return { x: ((index % columns) + 0.5 + spare / 2) * width, y: (row + 0.5) * height, width, height }
  })
}

/** Places nodes in a ring with the first on top. `nameY` is where the cluster's name fits between them. */
export function layOutRing(nodes: number, cell: Size): { radiusPx: number; points: Point[]; nameY: number } {
  const side = Math.min(cell.width, cell.height)
  const radiusPx = Math.min(34, 0.105 * side)
  const ring = Math.min(4.4 * radiusPx, side / 2 - radiusPx - EDGE_PX)
  const points = Array.from({ length: nodes }, (_, index) => {
    const angle = Math.PI * ((2 * index) / nodes - 0.5)
    return { x: ring * Math.cos(angle), y: ring * Math.sin(angle) }
  })
  const heights = points.map(({ y }) => y)
  return {
    radiusPx,
    points,
    // Halfway between the nearest nodes above and below the centre.
    nameY: (Math.max(...heights.filter(y => y < 1)) + Math.min(...heights.filter(y => y > -1))) / 2,
  }
}
