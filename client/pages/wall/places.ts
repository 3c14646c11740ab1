/** Where things lie on the wall, in CSS pixels, for any number of clusters and nodes. Pure geometry. */

export interface Size {
  width: number
  height: number
}
export interface Spot {
  x: number
  y: number
}
/** The part of the sea that one cluster has: its middle and its size. */
export interface Place extends Spot, Size {}

/** What an island needs for letters of their own size, as six clusters have it at 1366x768. */
const ISLAND: Size = { width: 400, height: 262 }
/** Between a node and the edge of its cluster's place. */
const EDGE_PX = 6
/** A node of the rim beside letters of their own size, and how much deeper the outermost lie than the topmost. */
const RIM = { radiusPx: 17, dropPx: 46, widthPxMost: 460 }

/** One more row has to make places so many times as large. */
const ROW_GAIN = 1.1

/**
 * Parts of the sea for so many clusters, in the rows that leave each of them the most room. `shape`: how much wider
 * than high a cluster is drawn.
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
    // The last row may have fewer: it stands in the middle.
    const spare = columns - Math.min(columns, count - row * columns)
    return { x: ((at % columns) + 0.5 + spare / 2) * width, y: (row + 0.5) * height, width, height }
  })
}

/** How large letters and nodes are in a place, 1 where they have their own size. */
export const sizeIn = ({ width, height }: Size): number =>
  Math.min(1.3, Math.max(0.55, Math.min(width / ISLAND.width, height / ISLAND.height)))

/**
 * Nodes over the name of their cluster, on a flat arc from left to right. `height`: what the arc needs above the name;
 * the outermost hang down beside it.
 */
export function rimOf(nodes: number, place: Size): { radiusPx: number; spots: Spot[]; height: number } {
  const size = sizeIn(place)
  const radiusPx = RIM.radiusPx * size
  const reach = Math.min(place.width / 2 - radiusPx - EDGE_PX, (RIM.widthPxMost / 2) * size)
  return {
    radiusPx,
    height: 2 * radiusPx + 0.3 * RIM.dropPx * size,
    spots: Array.from({ length: nodes }, (_, at) => {
      const along = nodes === 1 ? 0 : (2 * at) / (nodes - 1) - 1
      return { x: reach * along, y: radiusPx + RIM.dropPx * size * along * along }
    }),
  }
}

/** Nodes in a ring, the first on top, and the height at which their cluster's name finds room between them. */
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
    // Between the nodes next above the middle and those next below.
    nameY: (Math.max(...heights.filter(y => y < 1)) + Math.min(...heights.filter(y => y > -1))) / 2,
  }
}

/** Letters on the wall, by what they say: at their own size, and the smallest that a class can read. */
export const LETTERS = { name: [28, 18], figure: [64, 32], text: [18, 15] } as const
/** As in `wall.css`: how high lines are beside their letters, and what stands between them, in px. */
const LINE = { name: 1.2, figure: 1.1, text: 1.35, sentence: 1.25 }
const SENTENCE_GAP_PX = 4
const ABOVE_PX = 8
/** A letter is so wide beside its height, in the mean. */
const WIDE = 0.5

/** The height of letters in a place. */
export const lettersPx = (what: keyof typeof LETTERS, place: Size): number =>
  Math.max(LETTERS[what][1], LETTERS[what][0] * sizeIn(place))

/** An island lower than this tells its main figures alone. */
const WHOLE_PX = 220

/** Whether a place has room for all figures of a round that is over. */
export const hasRoom = (place: Size): boolean => place.height >= WHOLE_PX

/**
 * How many sentences have room below the figures, the first in any case; a line is kept for how many more there are.
 */
export function howManyFit(sentences: readonly string[], place: Size): number {
  const text = lettersPx('text', place)
  const size = sizeIn(place)
  // The first line of text has a figure in it that is larger.
  const figures =
    LINE.name * lettersPx('name', place) + LINE.figure * lettersPx('figure', place) + 1.2 * LINE.text * text
  const others = hasRoom(place) ? LINE.text * text : 0
  const room = place.height - ABOVE_PX - figures - others - 8 * size
  const inLine = (0.9 * place.width - 14) / (WIDE * text)
  const highPx = (lines: number): number => lines * LINE.sentence * text + SENTENCE_GAP_PX
  const upTo = (count: number): number =>
    sentences.slice(0, count).reduce((sum, { length }) => sum + highPx(Math.ceil(length / inLine)), 0)
  let count = sentences.length
  while (count > 1 && upTo(count) + (count < sentences.length ? highPx(1) : 0) > room) count--
  return count
}
