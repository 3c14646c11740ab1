// Lays out a student's state machine, in px, with x = 0 at the centre. States form one column in the order they were
// entered, so that nothing jumps while typing. Downward arrows pass on the right and upward arrows on the left, each in
// its own vertical lane. Labels go outside the lanes.

import { namedStates, completeArrows } from '#shared/lesson/sheets/detector/state-machine.ts'
import type { CompleteArrow } from '#shared/lesson/sheets/detector/state-machine.ts'
import type { Answers } from '#shared/lesson/sheets/detector/schema.ts'

export const STATE_WIDTH = 150
export const STATE_HEIGHT = 32
export const LINE_HEIGHT = 16
/** Distance of the lanes from the centre. Labels start beyond them. */
const LANES_X = { min: STATE_WIDTH / 2 + 22, max: STATE_WIDTH / 2 + 64 } as const
const LANE_GAP_MAX = 16
export const LABEL_X = LANES_X.max + 12
export const HALF_WIDTH = LABEL_X + 150
/** Characters of average width that fit between `LABEL_X` and the edge. */
const LINE_CHARS_MAX = 22
const LABEL_GAP = 10
const STATE_GAP_MIN = 26

export interface PlacedArrow extends CompleteArrow {
  side: -1 | 1
  lines: string[]
  fromY: number
  toY: number
  /** Distance of the arrow's lane from the centre. */
  laneX: number
  /** Vertical centre of the label. */
  labelY: number
}

export interface StateMachineLayout {
  height: number
  states: { state: number; y: number }[]
  arrows: PlacedArrow[]
}

const LINE_PATTERN = new RegExp(`[^ ].{0,${LINE_CHARS_MAX - 1}}(?= |$)|[^ ]{${LINE_CHARS_MAX}}`, 'gu')

/** Wraps text into lines. Keeps a number with the next word, and breaks words that are longer than a line. */
const wrapText = (text: string): string[] =>
  text.trim().replaceAll(/\s+/g, ' ').replaceAll(/(\d) /g, '$1\u00a0').match(LINE_PATTERN) ?? []

/** Assigns each arrow on one side the innermost lane that is free along its whole length, shortest arrows first. */
function chooseLanes(arrows: readonly PlacedArrow[]): void {
  const lanes: PlacedArrow[][] = []
  const ends = ({ fromY, toY }: PlacedArrow) => ({ top: Math.min(fromY, toY), bottom: Math.max(fromY, toY) })
  const lengthOf = ({ fromY, toY }: PlacedArrow): number => Math.abs(toY - fromY)
  for (const arrow of arrows.toSorted((a, b) => lengthOf(a) - lengthOf(b))) {
    const { top, bottom } = ends(arrow)
    const free = lanes.find(lane => lane.map(ends).every(other => other.bottom < top || other.top > bottom))
    if (free === undefined) lanes.push([arrow])
    else free.push(arrow)
  }
  const gap = Math.min(LANE_GAP_MAX, (LANES_X.max - LANES_X.min) / Math.max(1, lanes.length - 1))
  for (const [index, lane] of lanes.entries())
    for (const arrow of lane) arrow.laneX = LANES_X.max - (lanes.length - 1 - index) * gap
}

const heightOf = (arrows: readonly PlacedArrow[]): number =>
  arrows.reduce((sum, { lines }) => sum + Math.max(1, lines.length) * LINE_HEIGHT + LABEL_GAP, 0)

/**
 * Lays out a state machine without overlapping labels. The column is a stack of bands: state 0, the gap below it, state
 * 1, and so on. An arrow's label goes in the emptiest gap that it passes, and a loop's label beside its state. Each
 * band is as tall as its labels need.
 */
export function layOutStateMachine(machine: Answers): StateMachineLayout {
  const labelledStates = namedStates(machine)
  const bands = Array.from({ length: Math.max(0, 2 * labelledStates.length - 1) }, (): PlacedArrow[] => [])
  const onSide = (band: number, side: number): PlacedArrow[] =>
    bands[band]?.filter(candidate => candidate.side === side) ?? []
  const bandOf = (state: number): number => 2 * labelledStates.indexOf(state)
  const lengthOf = ({ from, to }: CompleteArrow): number => Math.abs(bandOf(from) - bandOf(to))
  for (const arrow of completeArrows(machine).toSorted((a, b) => lengthOf(a) - lengthOf(b))) {
    const side = arrow.to < arrow.from ? -1 : 1
    const top = Math.min(bandOf(arrow.from), bandOf(arrow.to))
    const middle = top + lengthOf(arrow) / 2
    const [band = top] = Array.from({ length: lengthOf(arrow) / 2 }, (_, gap) => top + 1 + 2 * gap).toSorted(
      (a, b) => onSide(a, side).length - onSide(b, side).length || Math.abs(a - middle) - Math.abs(b - middle),
    )
    bands[band]?.push({ ...arrow, side, lines: wrapText(arrow.when), fromY: 0, toY: 0, laneX: 0, labelY: 0 })
  }
  const middles: number[] = []
  let height = 0
  for (const band of bands.keys()) {
    const sides = [onSide(band, -1), onSide(band, 1)]
    const bandHeight = Math.max(band % 2 === 0 ? STATE_HEIGHT : STATE_GAP_MIN, ...sides.map(heightOf))
    const middle = height + bandHeight / 2
    for (const stack of sides)
      for (const [index, arrow] of stack.entries())
        arrow.labelY = middle - heightOf(stack) / 2 + heightOf(stack.slice(0, index)) + heightOf([arrow]) / 2
    middles.push(middle)
    height += bandHeight
  }
  const yOf = (state: number): number => middles[bandOf(state)] ?? 0
  const arrows = bands.flat()
  for (const arrow of arrows) {
    // Arrows start and end on the facing halves of their states, so that tails and heads never meet.
    arrow.fromY = yOf(arrow.from) + (arrow.side * STATE_HEIGHT) / 4
    arrow.toY = yOf(arrow.to) - (arrow.side * STATE_HEIGHT) / 4
  }
  for (const side of [-1, 1]) chooseLanes(arrows.filter(candidate => candidate.side === side))
  return { height, states: labelledStates.map(state => ({ state, y: yOf(state) })), arrows }
}
