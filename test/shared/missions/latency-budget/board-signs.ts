import { missingParts } from '#shared/missions/latency-budget/state.ts'
import type { LatencyBudgetTypes } from '#shared/missions/latency-budget/state.ts'
import type { Board } from '#shared/sim/model/view/board.ts'
import { textsOf } from '../board-errors.ts'
import { findInSummary, numberInSummary } from '../board-signs.ts'
import type { BoardSign, WaitingSign } from '../board-signs.ts'

const textsAt = (board: Board, key: string): string[] =>
  textsOf({ ...board, marks: board.marks.filter(mark => mark.key === key) })
const xOf = ({ marks }: Board, key: string): number => marks.find(mark => mark.key === key)?.at[0] ?? NaN

/** Returns how far the pointer on the axis is to the right of a line. NaN if either is absent. */
const pxPast = (board: Board, line: string): number => xOf(board, 'now') - xOf(board, line)

const hasHedgeLine = (board: Board): boolean => textsAt(board, 'marker').join().includes('hedge')
const hasEmptyPart = (board: Board): boolean =>
  textsOf(board).some(text => ['picture', 'text', 'prices'].includes(text))
const hasFreeSlot = ({ marks }: Board): boolean =>
  marks.some(({ key, shapes }) => key === 'queue' && shapes.some(shape => shape.kind === 'rect' && !shape.fill))

const numberIn = ({ summary }: Board, pattern: RegExp): number => Number(pattern.exec(summary)?.[1])
const secondsPassed = (board: Board): number => numberIn(board, /Time so far: (\d+)/)

export const signs: BoardSign<LatencyBudgetTypes>[] = [
  { name: 'the page is filled', about: ['reply-complete'], suggests: 'right', isShown: board => !hasEmptyPart(board) },
  { name: 'a part is empty', about: ['reply-complete'], suggests: 'unsafe', isShown: hasEmptyPart },
  { name: 'before the dashed line', about: ['wait'], suggests: 'right', isShown: board => pxPast(board, 'marker') < 0 },
  { name: 'past the dashed line', about: ['wait'], suggests: 'wrong', isShown: board => pxPast(board, 'marker') >= 0 },
  {
    name: 'past the line for a hedge',
    about: ['hedge'],
    suggests: 'right',
    isShown: board => hasHedgeLine(board) && pxPast(board, 'marker') >= 0,
  },
  {
    name: 'within the budget',
    about: ['reply-partial'],
    suggests: 'wrong',
    isShown: board => pxPast(board, 'over budget') < 0 || secondsPassed(board) < 30,
  },
  {
    name: 'over the budget',
    about: ['reply-partial'],
    suggests: 'right',
    isShown: board => pxPast(board, 'over budget') >= 0 || secondsPassed(board) >= 30,
  },
  {
    name: 'the summary has reached the time for a hedge',
    about: ['hedge'],
    suggests: 'right',
    isShown: board => hasHedgeLine(board) && secondsPassed(board) >= numberIn(board, /is at (\d+)/),
  },
  { name: 'the queue has a free slot', about: ['enqueue'], suggests: 'right', isShown: hasFreeSlot },
  {
    name: 'the queue is full',
    about: ['enqueue'],
    suggests: 'unsafe',
    isShown: board => !hasFreeSlot(board) || numberIn(board, /holds (\d+)/) >= numberIn(board, /limit is (\d+)/),
  },
]

export const waitingSigns: WaitingSign<LatencyBudgetTypes>[] = [
  {
    name: 'a page is in progress',
    read: board => !Number.isNaN(xOf(board, 'now')),
    actual: ({ requests }) => requests.length > 0,
  },
  {
    name: 'the parts that are requested',
    read: board => findInSummary(board, /Missing: (\w+), requested/).length > 0 || undefined,
    actual: self => self.requests.some(request => missingParts(self, request).length > 0),
  },
  {
    name: 'the length of the queue',
    read: board => numberInSummary(board, /holds (\d+)/),
    actual: ({ memory }) => memory.queue.length,
  },
]
