// The boxes, text and lines of a card's picture. Lengths are in canvas pixels.

import type { Point } from '../../sim/model/view/board.ts'

/** The style of a box. `told`: solid ink. `quiet`: one of many. `empty`: an outline. */
type BoxStyle = 'told' | 'quiet' | 'empty'

export interface TextStyle {
  /** Default: 13. */
  sizePx?: 13 | 15 | 18 | 22 | 28 | 40
  /** Default: centred. */
  anchor?: 'start' | 'end'
  /** Default: muted. `on-told` is for text on a solid box. */
  color?: 'strong' | 'on-told'
}

export interface LineStyle {
  /** Default: solid. */
  dash?: 'dashed' | 'dotted'
  /** Default: muted. */
  color?: 'strong' | 'own'
}

/** A graphical primitive. */
export type PlainMark =
  /** `at` is the top left corner. */
  | { kind: 'box'; at: Point; width: number; height: number; tone: BoxStyle }
  /** One line of text. `at` is its anchor, at half its height. */
  | ({ kind: 'text'; at: Point; text: string } & TextStyle)
  | ({ kind: 'line'; points: readonly Point[] } & LineStyle)

export const box = (at: Point, width: number, height: number, tone: BoxStyle): PlainMark => ({
  kind: 'box',
  at,
  width,
  height,
  tone,
})

export const text = (at: Point, content: string, style: TextStyle = {}): PlainMark => ({
  kind: 'text',
  at,
  text: content,
  ...style,
})

export const line = (points: readonly Point[], style: LineStyle = {}): PlainMark => ({ kind: 'line', points, ...style })

/** Returns a text colour that is legible on a box of this style. */
function textStyleOn(tone: BoxStyle): TextStyle {
  if (tone === 'told') return { color: 'on-told' }
  return tone === 'empty' ? { color: 'strong' } : {}
}

/** Returns a box with one centred line of text. */
export const labelledBox = (
  [x, y]: Point,
  width: number,
  height: number,
  tone: BoxStyle,
  content: string,
  style: TextStyle = {},
): PlainMark[] => [
  box([x, y], width, height, tone),
  text([x + width / 2, y + height / 2], content, { ...textStyleOn(tone), ...style }),
]
