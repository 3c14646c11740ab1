import { namedIn, wholeArrows } from '../../../../../shared/lesson/sheets/detector/machine.ts'
import type { WholeArrow } from '../../../../../shared/lesson/sheets/detector/machine.ts'
import type { Answers } from '../../../../../shared/lesson/sheets/detector/shape.ts'

/**
 * Where a student's states and arrows are drawn, in px, with x = 0 in the middle. States stand in one column, in the
 * order in which they were written, so that nothing jumps while one types. Arrows that go down bow out to the right and
 * those that go up to the left. Each touches its own words, which stand in an outer column where no line passes.
 */

export const STATE_WIDTH = 150
export const STATE_HEIGHT = 32
export const LINE_HEIGHT = 16
/** How far from the middle an arrow turns, and its words begin. */
export const TURN_X = STATE_WIDTH / 2 + 44
export const HALF_WIDTH = TURN_X + 166
/** Letters of a usual width that fit between the turn and the edge. */
const LINE_CHARS_MAX = 23
const WORDS_APART = 10
const GAP_LEAST = 26

export interface PlacedArrow extends WholeArrow {
  side: -1 | 1
  lines: string[]
  /** Where it leaves, where it turns beside the middle of its words, and where it ends. */
  fromY: number
  turnY: number
  toY: number
}

export interface Layout {
  height: number
  states: { state: number; y: number }[]
  arrows: PlacedArrow[]
}

/** Words in lines; one that is longer than a line is broken. */
function linesOf(words: string): string[] {
  const line = new RegExp(`\\S.{0,${LINE_CHARS_MAX - 1}}(?=\\s|$)|\\S{${LINE_CHARS_MAX}}`, 'gu')
  return words.trim().match(line) ?? []
}

const heightOf = (arrows: readonly PlacedArrow[]): number =>
  arrows.reduce((sum, { lines }) => sum + Math.max(1, lines.length) * LINE_HEIGHT + WORDS_APART, 0)

/**
 * Lays a machine out so that no words cover others. The column is a pile of bands: state 0, the gap below it, state 1,
 * and so on. An arrow's words go to the emptiest gap that it passes, those of a loop to its state; a band is as high as
 * its words need.
 */
export function layOut(machine: Answers): Layout {
  const named = namedIn(machine),
    bands = Array.from({ length: Math.max(0, 2 * named.length - 1) }, (): PlacedArrow[] => []),
    onSide = (band: number, side: number): PlacedArrow[] => bands[band]?.filter(one => one.side === side) ?? [],
    bandOf = (state: number): number => 2 * named.indexOf(state),
    lengthOf = ({ from, to }: WholeArrow): number => Math.abs(bandOf(from) - bandOf(to))
  for (const arrow of wholeArrows(machine).toSorted((a, b) => lengthOf(a) - lengthOf(b))) {
    const side = arrow.to < arrow.from ? -1 : 1,
      top = Math.min(bandOf(arrow.from), bandOf(arrow.to)),
      middle = top + lengthOf(arrow) / 2,
      [band = top] = Array.from({ length: lengthOf(arrow) / 2 }, (_, gap) => top + 1 + 2 * gap).toSorted(
        (a, b) => onSide(a, side).length - onSide(b, side).length || Math.abs(a - middle) - Math.abs(b - middle),
      )
    bands[band]?.push({ ...arrow, side, lines: linesOf(arrow.when), fromY: 0, turnY: 0, toY: 0 })
  }
  const middles: number[] = []
  let height = 0
  for (const band of bands.keys()) {
    const sides = [onSide(band, -1), onSide(band, 1)],
      bandHeight = Math.max(band % 2 === 0 ? STATE_HEIGHT : GAP_LEAST, ...sides.map(heightOf)),
      middle = height + bandHeight / 2
    for (const pile of sides)
      for (const [place, arrow] of pile.entries())
        arrow.turnY = middle - heightOf(pile) / 2 + heightOf(pile.slice(0, place)) + heightOf([arrow]) / 2
    middles.push(middle)
    height += bandHeight
  }
  const yOf = (state: number): number => middles[bandOf(state)] ?? 0,
    arrows = bands.flat()
  for (const arrow of arrows) {
    // An arrow leaves and ends on the halves of its states that face each other, so that tails and tips never meet.
    arrow.fromY = yOf(arrow.from) + (arrow.side * STATE_HEIGHT) / 4
    arrow.toY = yOf(arrow.to) - (arrow.side * STATE_HEIGHT) / 4
  }
  return { height, states: named.map(state => ({ state, y: yOf(state) })), arrows }
}
