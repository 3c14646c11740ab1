// The sizes and the geometry that the layout and the drawing of a sequence diagram share. Lengths are in the units
// of the figure's view box.

import type { LaneState, MessageArrow, RequestBar } from '#shared/sim/model/view/sequence.ts'
import type { Bounds, Point } from '#shared/sim/model/view/board.ts'
import { texts } from '#text/sequence'

export const FONT = 15
export const SMALL_FONT = 13
export const BAR_HEIGHT = 26
export const LABEL_HEIGHT = 22
export const TIMER_HEIGHT = 17
export const MARK_RADIUS = 13
/** The space on each side of a text in a bar or a label. */
export const PADDING = 6

/** Upper bounds in em, measured in the strong weight. The boards' average per character is too loose for a label. */
const CHARACTER_WIDTHS: readonly (readonly [characters: string, em: number])[] = [
  ["'!,.:;ijí|·", 0.3],
  [' ()[]l', 0.35],
  ['"-_frt{}', 0.4],
  ['/1I', 0.45],
  ['*z7?¿Laácksvxy~–×', 0.55],
  ['+239<>EFJTbdeéghnñoópquú−', 0.6],
  ['$4568=BPRSVYZ±', 0.65],
  ['0ACDHKUX', 0.7],
  ['#&GNOw', 0.75],
  ['@Q…MWm', 0.9],
]
const EM_BY_CHARACTER = new Map(
  CHARACTER_WIDTHS.flatMap(([characters, em]) => Array.from(characters, character => [character, em] as const)),
)

/** Returns a width that the text does not exceed. An unknown character counts as a full em. */
export function textWidth(text: string, font = FONT): number {
  let width = 0
  for (const character of text) width += font * (EM_BY_CHARACTER.get(character) ?? 1)
  return width
}

/** Returns the width of a box around the text. */
export const paddedWidth = (text: string, font = FONT): number => textWidth(text, font) + 2 * PADDING

/** Tests whether a message is drawn as delayed. One that is lost in the end is drawn only as lost. */
export const showsDelay = ({ isDelayed, fate }: MessageArrow): boolean => isDelayed && fate !== 'lost'

/** Returns the word beside a message's content, which says that it is a lie or delayed. */
export const remarkOn = (message: MessageArrow): string | null =>
  message.isLie ? texts.lie : showsDelay(message) ? texts.delayed : null

/** Returns the widths of the parts of a message's label: its content in a shape, and its remark. */
export function messageWidths(message: MessageArrow): { content: number; remark: number } {
  const remark = remarkOn(message)
  return {
    content: paddedWidth(message.label) + PADDING,
    remark: remark === null ? 0 : textWidth(remark, SMALL_FONT) + PADDING,
  }
}

/** Returns the widths of the parts of a request's bar. The client's number follows an icon. */
export const requestWidths = ({ client, label, reply }: RequestBar): Record<'client' | 'label' | 'reply', number> => ({
  client: 22 + textWidth(String(client), SMALL_FONT),
  label: paddedWidth(label),
  reply: reply === null ? 0 : paddedWidth(reply),
})

/** The start of a label says something if it has a word of four letters, or a number. */
const MEANINGFUL = /\p{L}{4}|\d/u

/**
 * Returns as many whole words of a state's label as fit into a width, with an ellipsis if that is not all. If those say
 * nothing, it returns the short label, or else an empty text.
 */
export function truncateLabel({ label, shortLabel = '' }: Omit<LaneState, 'tone'>, width: number): string {
  const starts = Array.from(label.matchAll(/[\p{L}\d)\]](?=[,:]? )/gu), ({ index }) => label.slice(0, index + 1))
    .filter(start => MEANINGFUL.test(start) && start !== shortLabel)
    .map(start => `${start}…`)
  return [label, ...starts.toReversed(), shortLabel].find(text => textWidth(text) <= width) ?? ''
}

export interface TextBox {
  text: string
  box: Bounds
}

export type Segment = readonly [start: Point, end: Point]

export const boxAround = ([x, y]: Point, width: number, height = width): Bounds => ({
  left: x - width / 2,
  top: y - height / 2,
  right: x + width / 2,
  bottom: y + height / 2,
})

export const centerOf = ({ left, top, right, bottom }: Bounds): Point => [(left + right) / 2, (top + bottom) / 2]

export const grow = ({ left, top, right, bottom }: Bounds, margin: number): Bounds => ({
  left: left - margin,
  top: top - margin,
  right: right + margin,
  bottom: bottom + margin,
})

/** Returns the point at a share of the way, from 0 to 1. */
export const pointAlong = ([[x1, y1], [x2, y2]]: Segment, share: number): Point => [
  x1 + (x2 - x1) * share,
  y1 + (y2 - y1) * share,
]

/** Tests whether a segment, which must not run leftwards, passes through a box. */
export function crosses(segment: Segment, box: Bounds): boolean {
  if (segment[1][0] < box.left || segment[0][0] > box.right) return false
  // Destructuring is slow until the function has been optimised, and a layout calls it many thousand times.
  const x1 = segment[0][0]
  const y1 = segment[0][1]
  const x2 = segment[1][0]
  const y2 = segment[1][1]
  const entryY = x1 >= box.left ? y1 : y1 + ((y2 - y1) * (box.left - x1)) / (x2 - x1)
  const exitY = x2 <= box.right ? y2 : y1 + ((y2 - y1) * (box.right - x1)) / (x2 - x1)
  return Math.min(entryY, exitY) < box.bottom && Math.max(entryY, exitY) > box.top
}
