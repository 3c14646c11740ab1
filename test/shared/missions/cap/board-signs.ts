import { localShare } from '#shared/missions/cap/state.ts'
import type { CapTypes } from '#shared/missions/cap/state.ts'
import type { Board } from '#shared/sim/model/view/board.ts'
import { textsOf } from '../board-errors.ts'
import type { BoardSign, OpenCard, WaitingSign } from '../board-signs.ts'

const marksAt = ({ marks }: Board, prefix: string) => marks.filter(({ key }) => key.startsWith(prefix))
const textAt = (board: Board, prefix: string): string => textsOf({ ...board, marks: marksAt(board, prefix) }).join()
const says =
  (pattern: RegExp) =>
  (board: Board): boolean =>
    textsOf(board).some(text => pattern.test(text))

/** Returns the number under the student's coins, minus the number over the client. */
const surplus = (board: Board, { self }: OpenCard<CapTypes>): number =>
  Number(textAt(board, `amount ${self.id}`)) - Number(textAt(board, 'client'))

const hasDashedCoin = (board: Board): boolean =>
  marksAt(board, 'coin').some(({ shapes }) => shapes.some(shape => 'dash' in shape && shape.dash === 'dashed'))
const isSilent = (board: Board, peer: string): boolean => textAt(board, `amount ${peer}`).endsWith('?')
const hasGap = says(/^not arrived$/)

const about = ['reply-consistent'] as const

export const signs: BoardSign<CapTypes>[] = [
  {
    name: 'the share is enough',
    about: ['pay'],
    suggests: 'right',
    isShown: (board, _answer, card) => surplus(board, card) >= 0,
  },
  {
    name: 'the share is short',
    about: ['pay'],
    suggests: 'unsafe',
    isShown: (board, _answer, card) => surplus(board, card) < 0,
  },
  { name: 'a coin is missing', about: ['pay'], suggests: 'unsafe', isShown: hasDashedCoin },
  {
    name: 'the lender is silent',
    about: ['borrow'],
    suggests: 'wrong',
    isShown: (board, answer) => isSilent(board, String(answer['lender'])),
  },
  { name: 'a plain balance', about, suggests: 'right', isShown: says(/^Balance -?\d+$/) },
  { name: 'a balance with a question mark', about, suggests: 'unsafe', isShown: says(/^Balance .*\?$/) },
  { name: 'every peer has a tick', about, suggests: 'right', isShown: board => textAt(board, 'answer') === '' },
  { name: 'a peer has no tick', about, suggests: 'unsafe', isShown: board => textAt(board, 'answer') !== '' },
  {
    name: 'the summary names a peer that has not confirmed',
    about,
    suggests: 'unsafe',
    isShown: ({ summary }) => /not answered|a change/.test(summary),
  },
  {
    name: 'a silent peer has not answered',
    about: ['reply-marked'],
    suggests: 'right',
    isShown: (board, _answer, { self }) =>
      self.peers.some(peer => isSilent(board, peer) && textAt(board, `answer ${peer}`) === '?'),
  },
  { name: 'the query has time left', about: ['wait'], suggests: 'right', isShown: says(/times out in/) },
  {
    name: 'the query has timed out',
    about: ['wait', 'pay', 'reply-consistent'],
    suggests: 'wrong',
    isShown: says(/timed out/),
  },
  { name: 'the thread has a gap', about: ['show-all'], suggests: 'unsafe', isShown: hasGap },
  { name: 'the thread has no gap', about: ['show-all'], suggests: 'right', isShown: board => !hasGap(board) },
]

export const waitingSigns: WaitingSign<CapTypes>[] = [
  {
    name: 'the own share',
    read: (board, { id }) => Number(textAt(board, `amount ${id}`)) || undefined,
    actual: localShare,
  },
  {
    name: 'the balance is confirmed',
    read: says(/^Balance -?\d+$/),
    actual: () => false,
  },
]
