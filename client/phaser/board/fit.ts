// How large a board is drawn, on a canvas or as an SVG. A page reserves at least `readableArea` for it, and scrolls if
// the rest does not fit.

import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import type { BoardSize } from '#shared/sim/model/view/board.ts'
import { toRem } from '../../style/rem.ts'

/**
 * The rendered size of a board's smallest text, at the default font size. It is the largest whole size at which the
 * compact board fits a window of 320 px.
 */
export const BOARD_TEXT_PX_MIN = 10
/** An area that is less than this many times as wide as it is high gets the compact board. */
const WIDE_ASPECT_MIN = 1.6
/** An area in which the wide board would be smaller than this gets the compact board. */
const WIDE_SCALE_MIN = 0.6

/**
 * Returns the smallest area in which a board is readable, as CSS custom properties. The area grows with the browser's
 * font size setting until it is as wide as the window.
 */
export function readableArea({ width, height, fontPxMin }: BoardSize) {
  const lengthOf = (boardPx: number): string =>
    `min(${toRem(Math.ceil((boardPx * BOARD_TEXT_PX_MIN) / fontPxMin))}, ${(100 * boardPx) / width}vw)`
  return { '--board-width-min': lengthOf(width), '--board-height-min': lengthOf(height) }
}

/**
 * Chooses the board size for an area in CSS pixels, and the scale at which it fits. `fontScale` is the browser's font
 * size setting as a multiple of its default.
 */
export function fitBoard(width: number, height: number, fontScale = 1): { size: BoardSize; scale: number } {
  const scaleOf = (size: BoardSize): number => Math.min(width / size.width, height / size.height)
  const isWide = width >= WIDE_ASPECT_MIN * height && scaleOf(WIDE_BOARD) >= WIDE_SCALE_MIN * fontScale
  const size = isWide ? WIDE_BOARD : COMPACT_BOARD
  return { size, scale: scaleOf(size) }
}
