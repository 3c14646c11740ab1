// A card's picture is plain data: boxes, text and lines, plus the game's symbols for nodes, messages and
// faults. Lengths are canvas px, which a 1920x1080 projector shows at twice the size. The x axis points right and the y
// axis down.

// Card pictures are data instead of image files, so that one definition serves every language and both themes and uses
// the game's current symbols. Positions are set by hand and labels do not wrap: check each language after a change.

import { line, text } from './shapes.ts'
import type { Point } from '../../sim/model/view/board.ts'
import type { LineStyle, PlainMark, TextStyle } from './shapes.ts'

export const CANVAS = { width: 960, height: 340 } as const
/** The x positions of the left and right margins, aligned with the card's text above and below the picture. */
export const CONTENT_LEFT_X = 34
export const CONTENT_RIGHT_X = CANVAS.width - CONTENT_LEFT_X

type MessageFamily = 'beat' | 'ask' | 'answer' | 'order' | 'client'

export interface NodeStyle {
  /** Defaults to 28. */
  radius?: number
  state?: 'crashed' | 'paused' | 'suspected'
  isLeader?: true
  /** The remaining fraction of its timer ring, from 0 to 1. Absent for no ring. */
  ring?: number
}

export interface PacketStyle {
  /** Marks a negative reply. */
  hollow?: true
  pointsLeft?: true
}

/** A circular opening in the fog. */
export interface Clearing {
  at: Point
  radius: number
}

/** `at` is the centre of a node, packet, event or icon, and the top left corner of fog or hatching. */
export type ConceptCardShape =
  | PlainMark
  | ({ kind: 'node'; at: Point; glyph: string } & NodeStyle)
  | { kind: 'packet'; at: Point; family: MessageFamily; content: string; size: number }
  /** A packet that is wide enough for a caption. */
  | ({ kind: 'slip'; at: Point; family: MessageFamily; caption: string; width: number; height: number } & PacketStyle)
  /** A fan-out with too many links to draw as arrows. */
  | { kind: 'fan'; from: Point; to: readonly Point[] }
  | { kind: 'event'; at: Point }
  | { kind: 'icon'; at: Point; name: 'clock' | 'disk' | 'cross'; size: number }
  | { kind: 'fog'; at: Point; width: number; height: number; clearings: readonly Clearing[] }
  | { kind: 'hatch'; at: Point; width: number; height: number }
  | { kind: 'partition-line'; x: number; top: number; bottom: number }
  | { kind: 'partition-ring'; at: Point; radius: number }

export const node = (at: Point, glyph: string, style: NodeStyle = {}): ConceptCardShape => ({
  kind: 'node',
  at,
  glyph: glyph,
  ...style,
})

export const packet = (at: Point, family: MessageFamily, size = 30, content = ''): ConceptCardShape => ({
  kind: 'packet',
  at,
  family,
  content,
  size,
})

export const labelledPacket = (
  at: Point,
  width: number,
  family: MessageFamily,
  caption: string,
  style: PacketStyle & { height?: number } = {},
): ConceptCardShape => ({ kind: 'slip', at, family, caption, width, height: 40, ...style })

export const fanOut = (from: Point, to: readonly Point[]): ConceptCardShape => ({ kind: 'fan', from, to })

export const event = (at: Point): ConceptCardShape => ({ kind: 'event', at })

export const icon = (at: Point, name: 'clock' | 'disk', size = 26): ConceptCardShape => ({
  kind: 'icon',
  at,
  name,
  size,
})

/** Draws the cross that marks a lost message. */
export const lostMessageCross = (at: Point): ConceptCardShape => ({ kind: 'icon', at, name: 'cross', size: 48 })

export const fog = (
  at: Point,
  width: number,
  height: number,
  clearings: readonly Clearing[] = [],
): ConceptCardShape => ({
  kind: 'fog',
  at,
  width,
  height,
  clearings,
})

export const hatch = (at: Point, width: number, height: number): ConceptCardShape => ({
  kind: 'hatch',
  at,
  width,
  height,
})

/** Draws a vertical partition, by default through the whole picture. */
export const partitionLine = (x: number, top = 12, bottom = CANVAS.height + 10): ConceptCardShape => ({
  kind: 'partition-line',
  x,
  top,
  bottom,
})

export const partitionRing = (at: Point, radius: number): ConceptCardShape => ({ kind: 'partition-ring', at, radius })

/** Text in three levels of emphasis: `heading`, `label` and `note`. */
export const heading = (at: Point, caption: string, style: TextStyle = {}): PlainMark =>
  text(at, caption, { sizePx: 22, color: 'strong', ...style })
export const label = (at: Point, caption: string, style: TextStyle = {}): PlainMark =>
  text(at, caption, { sizePx: 18, color: 'strong', ...style })
export const note = (at: Point, caption: string, style: TextStyle = {}): PlainMark =>
  text(at, caption, { sizePx: 18, ...style })

/** Draws a row's name at the left edge, with a remark below it. */
export const rowName = (y: number, name: string, remark: string): PlainMark[] => [
  heading([CONTENT_LEFT_X, y - 14], name, { anchor: 'start' }),
  note([CONTENT_LEFT_X, y + 15], remark, { anchor: 'start' }),
]

/** Draws an arrow. `gap` shortens both ends to leave room for whatever is at the two points. */
export function arrow(from: Point, to: Point, gap = 0, style: LineStyle = { color: 'strong' }): PlainMark[] {
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]]
  const length = Math.sqrt(dx * dx + dy * dy)
  const point = (along: number, aside = 0): Point => [
    from[0] + (dx * along - dy * aside) / length,
    from[1] + (dy * along + dx * aside) / length,
  ]
  const tip = length - gap
  const { dash: _solid, ...headStyle } = style
  return [line([point(gap), point(tip)], style), line([point(tip - 11, -7), point(tip), point(tip - 11, 7)], headStyle)]
}

export const midpoint = ([x, y]: Point, [toX, toY]: Point): Point => [(x + toX) / 2, (y + toY) / 2]

/** Draws a node at the left edge, and its timeline. */
export const lane = (y: number, glyph: string): ConceptCardShape[] => [
  ...timeLine(y),
  node([CONTENT_LEFT_X + 26, y], glyph, { radius: 26 }),
]

/** Draws a timeline, with time running to the right. */
export const timeLine = (y: number, fromX = CONTENT_LEFT_X + 60): PlainMark[] =>
  arrow([fromX, y], [CONTENT_RIGHT_X, y], 0, {})

/** Draws a horizontal bracket at `y`, whose ends point towards its content. */
export function bracket(fromX: number, toX: number, y: number, contentSide: 'above' | 'below'): PlainMark {
  const endY = y + (contentSide === 'above' ? -10 : 10)
  return line(
    [
      [fromX, endY],
      [fromX, y],
      [toX, y],
      [toX, endY],
    ],
    { color: 'strong' },
  )
}
