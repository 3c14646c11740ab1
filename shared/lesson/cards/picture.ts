// Card pictures are data instead of image files, so that one definition serves both languages and both themes and uses
// the game's current symbols. Positions are set by hand and labels do not wrap: check both languages after a change.

import { line, text } from '../../missions/marks.ts'
import type { LineStyle, PlainMark, Point, TextStyle } from '../../sim/model/shown/drawing.ts'

/**
 * The picture of a card is plain data: the marks of a mission's drawing, and the glyphs of the stage. Lengths are px of
 * its canvas, which a wall of 1920x1080 shows twice as large; x runs to the right, y down.
 */

export const CANVAS = { width: 960, height: 340 } as const
/** Where the idea above and the question below begin and end. */
export const LEFT = 34
export const RIGHT = CANVAS.width - LEFT

type Family = 'beat' | 'ask' | 'answer' | 'order' | 'customer'

export interface NodeLook {
  /** Absent: 28. */
  radius?: number
  state?: 'crashed' | 'paused' | 'suspected'
  leads?: true
  /** How much of its outer ring is left, from 0 to 1. Absent: it has none. */
  ring?: number
}

export interface PacketLook {
  /** An answer that says no. */
  hollow?: true
  /** An answer that points to the left. */
  back?: true
}

/** A place in the fog that is known. */
export interface Clearing {
  at: Point
  radius: number
}

/** `at` is the middle of a node, a packet, an event and an icon, and the upper left corner of fog and hatch. */
export type CardMark =
  | PlainMark
  | ({ kind: 'node'; at: Point; letter: string } & NodeLook)
  | { kind: 'packet'; at: Point; family: Family; letter: string; size: number }
  /** A packet drawn out, so that words fit into it. */
  | ({ kind: 'slip'; at: Point; family: Family; words: string; width: number; height: number } & PacketLook)
  /** More links than could be told apart. */
  | { kind: 'fan'; from: Point; to: readonly Point[] }
  | { kind: 'event'; at: Point }
  | { kind: 'icon'; at: Point; name: 'clock' | 'disk' | 'cross'; size: number }
  | { kind: 'fog'; at: Point; width: number; height: number; clearings: readonly Clearing[] }
  | { kind: 'hatch'; at: Point; width: number; height: number }
  | { kind: 'tear'; x: number; top: number; bottom: number }
  | { kind: 'tear-ring'; at: Point; radius: number }

export const node = (at: Point, letter: string, look: NodeLook = {}): CardMark => ({
  kind: 'node',
  at,
  letter,
  ...look,
})

export const packet = (at: Point, family: Family, letter: string, size = 30): CardMark => ({
  kind: 'packet',
  at,
  family,
  letter,
  size,
})

export const slip = (
  at: Point,
  width: number,
  family: Family,
  words: string,
  look: PacketLook & { height?: number } = {},
): CardMark => ({ kind: 'slip', at, family, words, width, height: 40, ...look })

export const fan = (from: Point, to: readonly Point[]): CardMark => ({ kind: 'fan', from, to })

export const event = (at: Point): CardMark => ({ kind: 'event', at })

export const icon = (at: Point, name: 'clock' | 'disk', size = 26): CardMark => ({ kind: 'icon', at, name, size })

/** Here a message is lost. */
export const lost = (at: Point): CardMark => ({ kind: 'icon', at, name: 'cross', size: 48 })

export const fog = (at: Point, width: number, height: number, clearings: readonly Clearing[] = []): CardMark => ({
  kind: 'fog',
  at,
  width,
  height,
  clearings,
})

export const hatch = (at: Point, width: number, height: number): CardMark => ({ kind: 'hatch', at, width, height })

/** A cut from top to bottom; without more, through the whole picture. */
export const tear = (x: number, top = 12, bottom = CANVAS.height + 10): CardMark => ({ kind: 'tear', x, top, bottom })

export const tearRing = (at: Point, radius: number): CardMark => ({ kind: 'tear-ring', at, radius })

/** Words in three weights. */
export const heading = (at: Point, words: string, style: TextStyle = {}): PlainMark =>
  text(at, words, { sizePx: 22, ink: 'strong', ...style })
export const label = (at: Point, words: string, style: TextStyle = {}): PlainMark =>
  text(at, words, { sizePx: 18, ink: 'strong', ...style })
export const note = (at: Point, words: string, style: TextStyle = {}): PlainMark =>
  text(at, words, { sizePx: 18, ...style })

/** The name of a row at the left edge, and a remark below it. */
export const rowName = (y: number, name: string, remark: string): PlainMark[] => [
  heading([LEFT, y - 14], name, { anchor: 'start' }),
  note([LEFT, y + 15], remark, { anchor: 'start' }),
]

/** A line with a head. `gap`: it begins and ends so far from the two points, which is the room of what stands there. */
export function arrow(from: Point, to: Point, gap = 0, style: LineStyle = { ink: 'strong' }): PlainMark[] {
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]]
  const length = Math.sqrt(dx * dx + dy * dy)
  const point = (along: number, aside = 0): Point => [
    from[0] + (dx * along - dy * aside) / length,
    from[1] + (dy * along + dx * aside) / length,
  ]
  const tip = length - gap
  const { dash: _solid, ...head } = style
  return [line([point(gap), point(tip)], style), line([point(tip - 11, -7), point(tip), point(tip - 11, 7)], head)]
}

/** Half way between two points. */
export const between = ([x, y]: Point, [toX, toY]: Point): Point => [(x + toX) / 2, (y + toY) / 2]

/** A node at the left edge, and its line of time. */
export const lane = (y: number, letter: string): CardMark[] => [
  ...timeLine(y),
  node([LEFT + 26, y], letter, { radius: 26 }),
]

/** A line on which time runs to the right. */
export const timeLine = (y: number, fromX = LEFT + 60): PlainMark[] => arrow([fromX, y], [RIGHT, y], 0, {})

/** A bracket along `y`, whose ends point up or down at what it holds. */
export function bracket(fromX: number, toX: number, y: number, holds: 'above' | 'below'): PlainMark {
  const endY = y + (holds === 'above' ? -10 : 10)
  return line(
    [
      [fromX, endY],
      [fromX, y],
      [toX, y],
      [toX, endY],
    ],
    { ink: 'strong' },
  )
}
