// Draws one replica's state of one item. Each column holds one node's adds, the oldest at the bottom. The outline
// around them is the version vector, so a tag inside it has been seen, and a tag outside it has not. While a card
// asks about a tag, a question mark takes its place, so that the student reads the answer from the vector's numbers.

import type { NodeId } from '../../../sim/model/types.ts'
import type { BoardColor, BoardMark, BoardSize, Handle, Point, Shape } from '../../../sim/model/view/board.ts'
import {
  arcPoints,
  arrow,
  centredRect,
  mark,
  polygon,
  polyline,
  rect,
  strong,
  text,
  textMark,
} from '../../../sim/model/view/shapes.ts'
import { clamp } from '../../../util/arithmetic.ts'
import { covers, includesTag, isSameTag, tagName } from '../or-set.ts'
import type { ItemState, Tag } from '../or-set.ts'
import type { Item } from '../state.ts'
import { checkButton, itemIcon, liveTag, outlinedTag, removedTag, tagOutline } from './shapes.ts'
import type { TagSize } from './shapes.ts'

/** How many adds of each node are drawn. Older ones are counted only in the vector. */
const ROWS = 3

/** Vertical positions and sizes, in px. */
const LAYOUTS = {
  wide: { headingY: 78, top: 140, baseY: 384, rowHeight: 70, countHeight: 38, iconScale: 1, titlePx: 22 },
  compact: { headingY: 78, top: 104, baseY: 246, rowHeight: 41, countHeight: 22, iconScale: 0.5, titlePx: 15 },
}

const layoutOf = ({ isCompact }: BoardSize) => LAYOUTS[isCompact ? 'compact' : 'wide']

/** What the pictures on one board have in common. */
export interface Grid {
  size: BoardSize
  nodes: readonly NodeId[]
  ownId: NodeId
  /** The width of one picture. */
  width: number
  /** The vector whose latest adds must be visible. It is the same for pictures that are compared. */
  extent: ItemState['seen']
  /** The tag in question. It is marked in every picture, inside or outside the outline. */
  probe?: Tag | undefined
}

export type ExploreHandle = Omit<Extract<Handle, { kind: 'explore' }>, 'size'>

export interface StatePicture extends Pick<ItemState, 'tags' | 'seen'> {
  /** The prefix of the keys of its marks. */
  key: string
  left: number
  item: Item
  color: BoardColor
  title: string
  subtitle?: string | undefined
  /** A few words above the tags. */
  note?: string | undefined
  /** The tags that await a verdict. */
  undecided?: readonly Tag[]
  /** A tag to outline, because the student has just decided on it. */
  decided?: Tag | undefined
  handleOf?(tag: Tag): ExploreHandle
  /** Hides the probe and its node's later adds. Touching the cover sets these values, unless it is fixed. */
  cover?: ExploreHandle | 'fixed' | undefined
}

/** Returns the number of a node's adds that lie below the first row. */
function hiddenCount({ extent, probe }: Grid, node: NodeId): number {
  const count = Math.max(0, (extent[node] ?? 0) - ROWS)
  if (probe?.origin !== node) return count
  return Math.max(probe.count - ROWS, Math.min(count, probe.count - 1))
}

const columnWidthOf = ({ width, nodes }: Grid): number => width / nodes.length

function tagSizeOf(grid: Grid): TagSize {
  const { isCompact, fontPxMin } = grid.size
  const width = Math.min(columnWidthOf(grid) - (isCompact ? 4 : 10), isCompact ? 32 : 50)
  return { width, height: layoutOf(grid.size).rowHeight - (isCompact ? 7 : 13), fontPx: width > 44 ? 20 : fontPxMin }
}

function centreOf(grid: Grid, left: number, { origin, count }: Tag): Point {
  const { baseY, rowHeight } = layoutOf(grid.size)
  return [
    left + (grid.nodes.indexOf(origin) + 0.5) * columnWidthOf(grid),
    baseY - (count - hiddenCount(grid, origin) - 0.5) * rowHeight,
  ]
}

function rowCountOf(grid: Grid, { seen, cover }: StatePicture, node: NodeId): number {
  const countMax = cover !== undefined && grid.probe?.origin === node ? grid.probe.count - 1 : Infinity
  return clamp(Math.min(seen[node] ?? 0, countMax) - hiddenCount(grid, node), 0, ROWS)
}

/** Draws the outline of the adds that were seen, and below it the same vector as numbers. */
function drawVector(grid: Grid, picture: StatePicture): Shape[] {
  const { size, nodes, width } = grid
  const { top, baseY, rowHeight, countHeight, titlePx } = layoutOf(size)
  const columnWidth = columnWidthOf(grid)
  const steps = nodes.flatMap((node, column): Point[] => {
    const y = baseY - rowCountOf(grid, picture, node) * rowHeight
    return [
      [column * columnWidth, y],
      [(column + 1) * columnWidth, y],
    ]
  })
  const countY = baseY + (size.isCompact ? 6 : 12)
  const counts = nodes.flatMap((node, column) => {
    const x = (column + 0.5) * columnWidth
    const isProbed = grid.probe?.origin === node
    const letterColor = node === grid.ownId ? 'accent-ink' : 'ink-3'
    return [
      rect([x - columnWidth / 2 + 2, countY], columnWidth - 4, countHeight, { fill: isProbed ? 'ink' : 'ground' }),
      text(
        [x, countY + countHeight / 2],
        String(picture.seen[node] ?? 0),
        strong(titlePx, isProbed ? 'stage' : 'ink-2'),
      ),
      text([x, countY + countHeight + 0.8 * size.fontPxMin], node, strong(size.fontPxMin, letterColor)),
    ]
  })
  return [
    rect([0, top], width, baseY - top, { fill: 'dots', opacity: 0.7 }, 0),
    polygon([[0, baseY], ...steps, [width, baseY]], {
      fill: 'ground',
      stroke: picture.color,
      strokeWidth: size.isCompact ? 2.5 : 4,
    }),
    ...counts,
  ]
}

function drawHeading({ size }: Grid, picture: StatePicture): BoardMark {
  const { key, left, item, tags, undecided = [], color, title, subtitle } = picture
  const { headingY, iconScale, titlePx } = layoutOf(size)
  const status = tags.length > 0 ? 'present' : undecided.length > 0 ? 'open' : 'absent'
  const x = 42 * iconScale
  const dy = subtitle === undefined ? 0 : 0.62 * titlePx
  const titleFont = { ...strong(titlePx, color === 'accent' ? 'accent-ink' : 'ink'), anchor: 'start' } as const
  const subtitleFont = { sizePx: size.fontPxMin, color: 'ink-3', anchor: 'start' } as const
  return mark(
    `${key} heading`,
    [left + 32 * iconScale, headingY],
    [
      ...itemIcon(item, status, status === 'present' ? color : 'ink-2', iconScale),
      text([x, -dy], title, titleFont),
      ...(subtitle === undefined ? [] : [text([x, dy], subtitle, subtitleFont)]),
    ],
  )
}

function drawTag(grid: Grid, picture: StatePicture, tag: Tag): BoardMark {
  const size = tagSizeOf(grid)
  const name = tagName(tag)
  const { key, left, tags, seen, color, undecided = [], decided } = picture
  const draw = (shapes: Shape[], handle?: Handle): BoardMark =>
    mark(`${key} tag ${name}`, centreOf(grid, left, tag), shapes, handle)
  if (includesTag(undecided, tag)) return draw(outlinedTag(size, name, 'dotted'))
  if (!covers(seen, tag)) return draw(outlinedTag(size, name, 'dashed'))
  const isLive = includesTag(tags, tag)
  const isMarked = [isLive ? undefined : grid.probe, decided].some(
    other => other !== undefined && isSameTag(other, tag),
  )
  const handle = isLive ? picture.handleOf?.(tag) : undefined
  return draw(
    [
      ...(isLive ? liveTag(size, name, color) : removedTag(size, name)),
      ...(isMarked ? [tagOutline(size, { stroke: isLive ? 'ink' : 'accent-ink', strokeWidth: 2.5 })] : []),
    ],
    handle && { ...handle, size: [size.width, size.height] },
  )
}

/** Draws a question mark at the probe's place. It hides the outline there, which would suggest an answer. */
function drawCover(grid: Grid, { key, left }: StatePicture, probe: Tag, handle: ExploreHandle | 'fixed'): BoardMark {
  const size = tagSizeOf(grid)
  const margin = grid.size.isCompact ? 3 : 5
  const paint = { fill: 'raised', stroke: 'ink-3', strokeWidth: 1 } as const
  const shapes = [
    centredRect(columnWidthOf(grid) + margin, layoutOf(grid.size).rowHeight + margin, paint),
    ...(handle === 'fixed' ? [text([0, 0], '?', strong(size.fontPx, 'ink-2'))] : checkButton(size)),
  ]
  return mark(
    `${key} cover`,
    centreOf(grid, left, probe),
    shapes,
    handle === 'fixed' ? undefined : { ...handle, size: [size.width, size.height] },
  )
}

function drawNote({ size, width }: Grid, { key, left, note }: StatePicture): BoardMark[] {
  if (note === undefined) return []
  const at: Point = [left + width / 2, layoutOf(size).top + 0.7 * size.fontPxMin]
  return [textMark(`${key} note`, at, note, strong(size.fontPxMin, 'accent-ink'))]
}

export function drawState(grid: Grid, picture: StatePicture): BoardMark[] {
  const { nodes, probe } = grid
  const visible = nodes.flatMap(origin =>
    Array.from({ length: rowCountOf(grid, picture, origin) }, (_, row) => ({
      origin,
      count: hiddenCount(grid, origin) + row + 1,
    })),
  )
  const { cover } = picture
  const unseen = probe === undefined || cover !== undefined || covers(picture.seen, probe) ? [] : [probe]
  return [
    mark(`${picture.key} vector`, [picture.left, 0], drawVector(grid, picture)),
    drawHeading(grid, picture),
    ...drawNote(grid, picture),
    ...[...visible, ...unseen].map(tag => drawTag(grid, picture, tag)),
    ...(probe === undefined || cover === undefined ? [] : [drawCover(grid, picture, probe, cover)]),
  ]
}

/** Draws an arrow from a tag in one picture to its place in another. */
export function drawProbeArrow(grid: Grid, tag: Tag, from: StatePicture, to: StatePicture): BoardMark {
  const { top, rowHeight } = layoutOf(grid.size)
  const [fromX, centreY] = centreOf(grid, from.left, tag)
  const [toX] = centreOf(grid, to.left, tag)
  const y = centreY - rowHeight / 2 - 4
  const rise = Math.min(1.3 * rowHeight, y - top + (grid.size.isCompact ? 2 : 16))
  const headPx = grid.size.isCompact ? 8 : 13
  // Half an ellipse, so that it leaves and arrives vertically.
  const curve = arcPoints([(fromX + toX) / 2, y - headPx], -0.25, 0.25, Math.abs(toX - fromX) / 2, rise - headPx)
  const paint = { stroke: 'accent-ink', strokeWidth: 2.5, dash: 'dashed' } as const
  const path: Point[] = [[fromX, y], ...(fromX < toX ? curve : curve.toReversed())]
  return mark('probe arrow', [0, 0], [polyline(path, paint), ...arrow([toX, y - headPx], [toX, y], paint, headPx)])
}

/** Returns the height at which a sign between two pictures belongs. */
export const middleY = (size: BoardSize): number => layoutOf(size).baseY - 1.5 * layoutOf(size).rowHeight
