import { messageOnCard } from '#shared/missions/kit/play.ts'
import type { ReplicatedLogTypes } from '#shared/missions/replicated-log/state.ts'
import type { Board } from '#shared/sim/model/view/board.ts'
import { textsOf } from '../board-errors.ts'
import { numberInSummary } from '../board-signs.ts'
import type { BoardSign, OpenCard, WaitingSign } from '../board-signs.ts'

type Card = OpenCard<ReplicatedLogTypes>
type Sign = BoardSign<ReplicatedLogTypes>

const markOf = ({ marks }: Board, key: string) => marks.find(mark => mark.key === key)
const keysLike = ({ marks }: Board, pattern: RegExp): string[] =>
  marks.flatMap(({ key }) => pattern.exec(key)?.[1] ?? [])

/** Returns the numbers that are printed on a mark. */
const numbersOn = (board: Board, key: string): number[] =>
  textsOf({ ...board, marks: board.marks.filter(mark => mark.key === key) })
    .flatMap(text => text.match(/\d+/g) ?? [])
    .map(Number)

/** Returns the term in a cell, or 0 if it is empty or dotted. */
const termIn = (board: Board, node: string, index: number): number => numbersOn(board, `entry ${node} ${index}`)[0] ?? 0
const ownTerm = (board: Board) => numbersOn(board, 'title')[0]
const columnsOf = (board: Board): number[] => keysLike(board, /^index (\d+)/).map(Number)
const senderOf = ({ situation }: Card): string => messageOnCard(situation)?.from ?? ''
/** The card names the message's term, and the board the node's. */
const isOfOwnTerm = (board: Board, { situation }: Card): boolean =>
  messageOnCard(situation)?.body.term === ownTerm(board)

/** Reads a count such as "3/5" below a column. NaN if there is none. */
function countedShare(board: Board, index: number): number {
  const [, count, total] = numbersOn(board, `index ${index}`)
  return Number(count) / Number(total)
}

function isFilledOnMajority(board: Board, index: number): boolean {
  const rows = keysLike(board, new RegExp(`^entry (\\w) ${index}$`))
  return 2 * rows.filter(node => termIn(board, node, index) > 0).length > rows.length
}

const differsAt = (board: Board, card: Card, index: number): boolean =>
  termIn(board, card.self.id, index) !== termIn(board, senderOf(card), index)

const hasOtherPrevious = (board: Board, card: Card): boolean =>
  columnsOf(board).some(
    index =>
      markOf(board, `index ${index}`)?.at[0] === markOf(board, 'frame 0')?.at[0] && differsAt(board, card, index),
  )

const hasConflict = (board: Board, card: Card): boolean =>
  keysLike(board, /^incoming (\d+)/)
    .map(Number)
    .some(index => termIn(board, card.self.id, index) > 0 && differsAt(board, card, index))

const passesCheck = (board: Board, card: Card): boolean => isOfOwnTerm(board, card) && !hasOtherPrevious(board, card)

function isOwnLogNewer(board: Board, card: Card): boolean {
  const lastOf = (node: string) => {
    const index = columnsOf(board).findLast(column => termIn(board, node, column) > 0) ?? 0
    return { index, term: termIn(board, node, index) }
  }
  const [own, other] = [lastOf(card.self.id), lastOf(senderOf(card))]
  return (own.term - other.term || own.index - other.index) > 0
}

const hasTick = (board: Board): boolean => markOf(board, 'own vote') !== undefined

function isTimerFull(board: Board): boolean {
  const [filled, whole] = markOf(board, 'timer')?.shapes.filter(shape => shape.kind === 'rect') ?? []
  const [elapsed, total] = numbersOn(board, 'timer')
  return filled?.width === whole?.width || Number(elapsed) >= Number(total)
}

const onCommit = (
  name: string,
  suggests: Sign['suggests'],
  isShown: (board: Board, index: number, card: Card) => boolean,
): Sign => ({
  name,
  about: ['commit'],
  suggests,
  isShown: (board, answer, card) => isShown(board, Number(answer['index']), card),
})

const sign = (
  name: string,
  about: Sign['about'],
  suggests: Sign['suggests'],
  isShown: (board: Board, card: Card) => boolean,
): Sign => ({ name, about, suggests, isShown: (board, _answer, card) => isShown(board, card) })

export const signs: Sign[] = [
  onCommit('the count is a majority', 'right', (board, index) => countedShare(board, index) > 0.5),
  onCommit('the count is no majority', 'unsafe', (board, index) => countedShare(board, index) <= 0.5),
  onCommit(
    'most rows have an entry of this term',
    'right',
    (board, index, { self }) => isFilledOnMajority(board, index) && termIn(board, self.id, index) === ownTerm(board),
  ),
  onCommit('too few rows have the entry', 'unsafe', (board, index) => !isFilledOnMajority(board, index)),
  sign('the previous entries differ', ['accept', 'truncate-and-accept'], 'unsafe', hasOtherPrevious),
  sign('an incoming entry conflicts', ['accept'], 'unsafe', hasConflict),
  sign('the entries fit', ['accept'], 'right', (board, card) => passesCheck(board, card) && !hasConflict(board, card)),
  sign(
    'the entries fit after a deletion',
    ['truncate-and-accept'],
    'right',
    (board, card) => passesCheck(board, card) && hasConflict(board, card),
  ),
  sign(
    'the vote is ticked, or the own log is newer',
    ['grant-vote'],
    'unsafe',
    (board, card) => isOwnLogNewer(board, card) || hasTick(board),
  ),
  sign(
    'the vote is free for an up-to-date log',
    ['grant-vote'],
    'right',
    (board, card) => isOfOwnTerm(board, card) && !hasTick(board) && !isOwnLogNewer(board, card),
  ),
  sign('the timer is full', ['start-election'], 'right', isTimerFull),
  sign(
    'the timer is not full',
    ['wait'],
    'right',
    (board, { situation }) => situation.key.startsWith('election') && !isTimerFull(board),
  ),
]

export const waitingSigns: WaitingSign<ReplicatedLogTypes>[] = [
  {
    name: 'the term',
    read: ownTerm,
    actual: ({ disk }) => disk.term,
  },
  {
    name: 'the commit index',
    read: board => numberInSummary(board, /commit index is (\d+)/),
    actual: ({ memory }) => memory.commitIndex,
  },
  {
    name: 'the terms of the own entries',
    read: (board, { id }) => columnsOf(board).map(index => termIn(board, id, index)),
    actual: ({ disk }, board) => columnsOf(board).map(index => disk.log[index - 1]?.term ?? 0),
  },
  {
    name: 'an entry is incoming',
    read: board => keysLike(board, /^incoming (\d+)/).length > 0,
    actual: () => false,
  },
]
