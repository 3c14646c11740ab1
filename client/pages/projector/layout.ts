/** Geometry of the projector view in CSS pixels, for any number of clusters and nodes. */

export interface Size {
  width: number
  height: number
}
export interface Point {
  x: number
  y: number
}
/** The centre and size of the area assigned to one cluster. */
export interface GridCell extends Point, Size {}

/** Size of a cluster's card at scale 1, as with six clusters at 1366x768. */
const CARD_SIZE: Size = { width: 400, height: 262 }
/** Margin between a node and the edge of its cluster's cell. */
const EDGE_PX = 6
/** The arc of nodes at scale 1. `dropPx` is how far the outermost nodes lie below the topmost. */
const ARC = { radiusPx: 17, dropPx: 46, widthPxMax: 460 }

/** A row is added only if it enlarges the cells by this factor. */
const ROW_GAIN = 1.1

/**
 * Divides an area into `count` cells, choosing the number of rows that makes them largest. `aspectRatio` is a cluster's
 * width divided by its height.
 */
export function layOutGrid(count: number, area: Size, aspectRatio = CARD_SIZE.width / CARD_SIZE.height): GridCell[] {
  const columnsIn = (rows: number): number => Math.ceil(count / rows)
  const cellHeight = (rows: number): number => Math.min(area.width / columnsIn(rows) / aspectRatio, area.height / rows)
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

/** Returns the scale factor for text and nodes in a cell. */
export const cellScale = ({ width, height }: Size): number =>
  Math.min(1.3, Math.max(0.55, Math.min(width / CARD_SIZE.width, height / CARD_SIZE.height)))

/**
 * Places nodes on a shallow arc above the cluster's name, from left to right. `height` is the space needed above the
 * name; the outermost nodes hang beside it.
 */
export function layOutArc(nodes: number, cell: Size): { radiusPx: number; points: Point[]; height: number } {
  const scale = cellScale(cell)
  const radiusPx = ARC.radiusPx * scale
  const reach = Math.min(cell.width / 2 - radiusPx - EDGE_PX, (ARC.widthPxMax / 2) * scale)
  return {
    radiusPx,
    height: 2 * radiusPx + 0.3 * ARC.dropPx * scale,
    points: Array.from({ length: nodes }, (_, index) => {
      const along = nodes === 1 ? 0 : (2 * index) / (nodes - 1) - 1
      return { x: reach * along, y: radiusPx + ARC.dropPx * scale * along * along }
    }),
  }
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

/** Font sizes by role: at scale 1, and the smallest that a class can read. */
export const FONT_SIZES = { name: [28, 18], metric: [44, 24], text: [18, 15] } as const
/** Line heights relative to the font size. These and the gaps below must match the projector's stylesheet. */
const LINE_HEIGHTS = { name: 1.2, metric: 1.1, text: 1.35, sentence: 1.25 }
const SENTENCE_GAP_PX = 4
const PADDING_TOP_PX = 8
/** Average width of a character divided by its font size. */
const CHAR_ASPECT_RATIO = 0.5

/** Returns the font size for a role in a cell. */
export const fontSizePx = (role: keyof typeof FONT_SIZES, cell: Size): number =>
  Math.max(FONT_SIZES[role][1], FONT_SIZES[role][0] * cellScale(cell))

/**
 * Estimates how many sentences fit below the metrics, reserving a line for the number omitted. The first sentence
 * always counts as fitting.
 */
export function countFittingSentences(sentences: readonly string[], cell: Size): number {
  const textPx = fontSizePx('text', cell)
  const scale = cellScale(cell)
  // The name, the stars, and a line each for availability and safety.
  const headerPx =
    LINE_HEIGHTS.name * fontSizePx('name', cell) +
    LINE_HEIGHTS.metric * fontSizePx('metric', cell) +
    2 * LINE_HEIGHTS.text * textPx
  const availablePx = cell.height - PADDING_TOP_PX - headerPx - 8 * scale
  const charsPerLine = (0.9 * cell.width - 14) / (CHAR_ASPECT_RATIO * textPx)
  const heightPx = (lines: number): number => lines * LINE_HEIGHTS.sentence * textPx + SENTENCE_GAP_PX
  const heightOfFirst = (count: number): number =>
    sentences.slice(0, count).reduce((sum, { length }) => sum + heightPx(Math.ceil(length / charsPerLine)), 0)
  let count = sentences.length
  while (count > 1 && heightOfFirst(count) + (count < sentences.length ? heightPx(1) : 0) > availablePx) count--
  return count
}
