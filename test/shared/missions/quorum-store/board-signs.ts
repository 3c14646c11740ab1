import { activeRequests } from '#shared/missions/quorum-store/protocol.ts'
import type { QuorumStoreTypes } from '#shared/missions/quorum-store/state.ts'
import type { Board } from '#shared/sim/model/view/board.ts'
import { textsOf } from '../board-errors.ts'
import type { BoardSign, WaitingSign } from '../board-signs.ts'

const hasMark = ({ marks }: Board, key: string): boolean => marks.some(mark => mark.key === key)

/** Reads a label such as "x: 2 stored, W = 3", and returns how many replicas are missing. NaN without such a label. */
function missingCount(board: Board): number {
  const [, count, size] = /: (\d) [^|]*, [RW] = (\d)/.exec(textsOf(board).join('|')) ?? []
  return Number(size) - Number(count)
}

/** Returns whether the sent version is the higher one, as the two stacks show them: by number, and then by letter. */
function isSentHigher(board: Board): boolean | undefined {
  const [own, sent] = ['own value', 'sent value'].map(key =>
    textsOf({ ...board, marks: board.marks.filter(mark => mark.key === key) }).at(-1),
  )
  return sent === undefined ? undefined : sent.localeCompare(own!, 'en', { numeric: true }) > 0
}

const about = ['store', 'reply-ok', 'reply-value'] as const

export const signs: BoardSign<QuorumStoreTypes>[] = [
  { name: 'the quorums overlap', about, suggests: 'right', isShown: board => hasMark(board, 'overlap') },
  {
    name: 'the quorums are apart',
    about,
    suggests: 'unsafe',
    isShown: board => hasMark(board, 'quorum 1') && !hasMark(board, 'overlap'),
  },
  { name: 'the count is reached', about, suggests: 'right', isShown: board => missingCount(board) <= 0 },
  { name: 'the count is not reached', about, suggests: 'unsafe', isShown: board => missingCount(board) > 0 },
  {
    name: 'the sent version is higher',
    about: ['keep'],
    suggests: 'unsafe',
    isShown: board => isSentHigher(board) === true,
  },
  {
    name: 'the own version is higher',
    about: ['keep'],
    suggests: 'right',
    isShown: board => isSentHigher(board) === false,
  },
]

export const waitingSigns: WaitingSign<QuorumStoreTypes>[] = [
  {
    name: 'a request has a quorum',
    read: board => hasMark(board, 'quorum 0'),
    actual: self => activeRequests(self).length > 0,
  },
]
