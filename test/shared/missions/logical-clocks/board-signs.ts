import { operationOn } from '#shared/missions/logical-clocks/play/board.ts'
import { heldMessage, pairToCompare } from '#shared/missions/logical-clocks/protocol.ts'
import { lamportClock } from '#shared/missions/logical-clocks/state.ts'
import type { LogicalClocksTypes } from '#shared/missions/logical-clocks/state.ts'
import type { Board, BoardMark } from '#shared/sim/model/view/board.ts'
import { textsOf } from '../board-errors.ts'
import { findInSummary, numberInSummary } from '../board-signs.ts'
import type { BoardSign, WaitingSign } from '../board-signs.ts'

type Sign = BoardSign<LogicalClocksTypes>
/** Reads whether the board allows an answer. Null if it does not say. */
type Reading = (...shown: Parameters<Sign['isShown']>) => boolean | null

const SIDES = [0, 1]

const marksOf = ({ marks }: Board, prefix: string): BoardMark[] => marks.filter(({ key }) => key.startsWith(prefix))
const labelsOf = (board: Board, prefix: string): string[] => textsOf({ ...board, marks: marksOf(board, prefix) })
const headingsOf = (board: Board): string[] => SIDES.map(side => labelsOf(board, `vector ${side} label`).join())

const exceedEachOther = (vectors: number[][]): boolean[] =>
  vectors.map((vector, side) => vector.some((value, seat) => value > (vectors[1 - side]?.[seat] ?? 0)))

/** The ways to read, for each of the two vectors, whether it is greater in some entry. */
const COMPARISONS: Record<string, (board: Board) => boolean[] | null> = {
  numbers: board =>
    exceedEachOther(
      SIDES.map(side => labelsOf(board, `vector ${side} entry`).map(cell => Number(cell.replace(/\D/, '')))),
    ),
  'numbers in the summary': ({ summary }) =>
    exceedEachOther(summary.match(/\d+(, \d+)+/g)?.map(vector => vector.split(', ').map(Number)) ?? []),
  'filled entries'(board) {
    const isFilled = ({ shapes: [cell] }: BoardMark): boolean => cell?.kind === 'rect' && cell.fill === 'ink'
    if (marksOf(board, 'sign').length === 0) return null
    return SIDES.map(side => marksOf(board, `vector ${side} entry`).some(isFilled))
  },
}

const signsOf = (kind: 'apply' | 'answer', name: string, read: Reading): Sign[] =>
  [true, false].map(allows => ({
    name: `the ${name} ${allows ? 'allow' : 'forbid'} ${kind}`,
    about: [kind],
    suggests: allows ? 'right' : 'unsafe',
    isShown: (...shown) => read(...shown) === allows,
  }))

/** Returns the signs about a delivery. They do not apply while the student explores other operations. */
const deliverySigns = (name: string, isComplete: (board: Board) => boolean | null): Sign[] =>
  signsOf('apply', name, (board, _answer, { situation }) =>
    headingsOf(board)[0] === `${operationOn(situation)?.id} needs` ? isComplete(board) : null,
  )

export const signs: Sign[] = [
  ...Object.entries(COMPARISONS).flatMap(([name, compare]) => [
    ...deliverySigns(name, board => {
      const isGreater = compare(board)
      return isGreater && !isGreater[0]
    }),
    ...signsOf('answer', name, (board, answer, { self }) => {
      const pair = pairToCompare(self)
      const headings = headingsOf(board)
      const isGreater = compare(board)
      if (isGreater === null || !pair?.every(({ id }) => headings.includes(id))) return null
      if (answer['relation'] === 'concurrent') return isGreater.every(Boolean)
      const earlier = pair[answer['relation'] === 'before' ? 0 : 1]
      return !isGreater[headings.indexOf(earlier.id)]
    }),
  ]),
  ...deliverySigns('gaps in the queue and on the lanes', board =>
    marksOf(board, 'sign').length === 0 ? null : !board.marks.some(({ key }) => /^(held )?gap /.test(key)),
  ),
  ...deliverySigns('missing dependencies in the summary', ({ summary }) =>
    summary.includes('Missing dependencies') ? summary.includes('Missing dependencies: 0') : null,
  ),
]

export const waitingSigns: WaitingSign<LogicalClocksTypes>[] = [
  {
    name: 'the Lamport clock',
    read: board => numberInSummary(board, /Lamport clock is (\d+)/),
    actual: ({ disk }) => lamportClock(disk.timestamp),
  },
  {
    name: 'the operations that are held back',
    read: board => findInSummary(board, /(\w+) is held back/),
    actual: self => [heldMessage(self)].flatMap(message => message?.body.entry.id ?? []),
  },
]
