/** Geometry of the projector view in CSS pixels, for any number of clusters and nodes. */

export interface Size {
  width: number
  height: number
}
export interface Spot {
  x: number
  y: number
}
/** The centre and size of the area assigned to one cluster. */
export interface Place extends Spot, Size {}

/** Size of a cluster's card at scale 1, as with six clusters at 1366x768. */
const ISLAND: Size = { width: 400, height: 262 }
/** Margin between a node and the edge of its cluster's cell. */
const EDGE_PX = 6
/** The arc of nodes at scale 1. `dropPx` is how far the outermost nodes lie below the topmost. */
const RIM = { radiusPx: 17, dropPx: 46, widthPxMax: 460 }

/** A row is added only if it enlarges the cells by this factor. */
const ROW_GAIN = 1.1

/**
 * Divides an area into `count` cells, choosing the number of rows that makes them largest. `aspectRatio` is a cluster's
 * width divided by its height.
 */
export function islandPlaces(count: number, sea: Size, shape = ISLAND.width / ISLAND.height): Place[] {
  const columnsIn = (rows: number): number => Math.ceil(count / rows)
  const room = (rows: number): number => Math.min(sea.width / columnsIn(rows) / shape, sea.height / rows)
  let rows = 1
  for (let more = 2; more <= count; more++) if (room(more) > ROW_GAIN * room(rows)) rows = more
  const columns = columnsIn(rows)
  const width = sea.width / columns
  const height = sea.height / rows
  return Array.from({ length: count }, (_, at) => {
    const row = Math.floor(at / columns)
    // Centre the last row if it has fewer cells.
    const spare = columns - Math.min(columns, count - row * columns)
    return { x: ((at % columns) + 0.5 + spare / 2) * width, y: (row + 0.5) * height, width, height }
  })
}

/** Returns the scale factor for text and nodes in a cell. */
export const sizeIn = ({ width, height }: Size): number =>
  Math.min(1.3, Math.max(0.55, Math.min(width / ISLAND.width, height / ISLAND.height)))

/**
 * Places nodes on a shallow arc above the cluster's name, from left to right. `height` is the space needed above the
 * name; the outermost nodes hang beside it.
 */
export function rimOf(nodes: number, place: Size): { radiusPx: number; spots: Spot[]; height: number } {
  const size = sizeIn(place)
  const radiusPx = RIM.radiusPx * size
  const reach = Math.min(place.width / 2 - radiusPx - EDGE_PX, (RIM.widthPxMax / 2) * size)
  return {
    radiusPx,
    height: 2 * radiusPx + 0.3 * RIM.dropPx * size,
    spots: Array.from({ length: nodes }, (_, at) => {
      const along = nodes === 1 ? 0 : (2 * at) / (nodes - 1) - 1
      return { x: reach * along, y: radiusPx + RIM.dropPx * size * along * along }
    }),
  }
}

/** Places nodes in a ring with the first on top. `nameY` is where the cluster's name fits between them. */
export function ringOf(nodes: number, place: Size): { radiusPx: number; spots: Spot[]; nameY: number } {
  const side = Math.min(place.width, place.height)
  const radiusPx = Math.min(34, 0.105 * side)
  const ring = Math.min(4.4 * radiusPx, side / 2 - radiusPx - EDGE_PX)
  const spots = Array.from({ length: nodes }, (_, at) => {
    const angle = Math.PI * ((2 * at) / nodes - 0.5)
    return { x: ring * Math.cos(angle), y: ring * Math.sin(angle) }
  })
  const heights = spots.map(({ y }) => y)
  return {
    radiusPx,
    spots,
    // Halfway between the nearest nodes above and below the centre.
    nameY: (Math.max(...heights.filter(y => y < 1)) + Math.min(...heights.filter(y => y > -1))) / 2,
  }
}

/** Font sizes by role: at scale 1, and the smallest that a class can read. */
export const FONT_SIZES = { name: [28, 18], figure: [64, 32], text: [18, 15] } as const
/** Line heights relative to the font size. These and the gaps below must match the projector's stylesheet. */
const LINE = { name: 1.2, metric: 1.1, text: 1.35, sentence: 1.25 }
const SENTENCE_GAP_PX = 4
const ABOVE_PX = 8
/** Average width of a character divided by its font size. */
const WIDE = 0.5

/** Returns the font size for a role in a cell. */
export const fontSizePx = (what: keyof typeof FONT_SIZES, place: Size): number =>
  Math.max(FONT_SIZES[what][1], FONT_SIZES[what][0] * sizeIn(place))

/** A shorter cell shows only the main metrics. */
const WHOLE_PX = 220

export const hasRoom = (place: Size): boolean => place.height >= WHOLE_PX

/**
 * Estimates how many sentences fit below the metrics, reserving a line for the number omitted. The first sentence
 * always counts as fitting.
 */
export function howManyFit(sentences: readonly string[], place: Size): number {
  const text = fontSizePx('text', place)
  const size = sizeIn(place)
  // The first line of text contains a larger number.
  const headerPx =
    LINE.name * fontSizePx('name', place) + LINE.metric * fontSizePx('figure', place) + 1.2 * LINE.text * text
  const others = hasRoom(place) ? LINE.text * text : 0
  const room = place.height - ABOVE_PX - headerPx - others - 8 * size
  const inLine = (0.9 * place.width - 14) / (WIDE * text)
  const highPx = (lines: number): number => lines * LINE.sentence * text + SENTENCE_GAP_PX
  const upTo = (count: number): number =>
    sentences.slice(0, count).reduce((sum, { length }) => sum + highPx(Math.ceil(length / inLine)), 0)
  let count = sentences.length
  while (count > 1 && upTo(count) + (count < sentences.length ? highPx(1) : 0) > room) count--
  return count
}
