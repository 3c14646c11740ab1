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
]

export const waitingSigns: WaitingSign<QuorumStoreTypes>[] = [
  {
    name: 'a request has a quorum',
    read: board => hasMark(board, 'quorum 0'),
    actual: self => activeRequests(self).length > 0,
  },
]
