import { acceptorState, instanceOf } from '#shared/missions/paxos/protocol.ts'
import type { PaxosTypes } from '#shared/missions/paxos/state.ts'
import type { Board, BoardMark } from '#shared/sim/model/view/board.ts'
import { textsOf } from '../board-errors.ts'
import { numberInSummary } from '../board-signs.ts'
import type { BoardSign, OpenCard, WaitingSign } from '../board-signs.ts'

type Card = OpenCard<PaxosTypes>

const marksOf = ({ marks }: Board, key: RegExp): BoardMark[] => marks.filter(mark => key.test(mark.key))
const textOf = (marks: BoardMark[]): string => textsOf({ summary: '', marks }).join()
const labelOf = (board: Board): string => textOf(marksOf(board, /^own label/))
const isMajority = (board: Board, count: number): boolean => 2 * count > marksOf(board, /^column/).length
const hasOverlap = (board: Board): boolean => marksOf(board, /^overlap/).length > 0

/** Returns the gates in the table, the highest first. */
const gatesOf = (board: Board) =>
  marksOf(board, /^accepted/)
    .map(mark => ({ y: mark.at[1], name: textOf([mark]) }))
    .toSorted((a, b) => a.y - b.y)

/** Returns the highest gate in the table, or else the client's. */
const gateToPropose = (board: Board): string => gatesOf(board)[0]?.name ?? textOf(marksOf(board, /^requested value/))

/** Returns whether the label, such as "Ballot 22: 3 promises", counts a majority. */
const countsMajority = (board: Board, word: 'promise' | 'accepted'): boolean =>
  isMajority(board, Number(new RegExp(`(\\d+) ${word}`).exec(labelOf(board))?.[1] ?? 0))

/** Returns whether the gate on the Reply button is called chosen, or fills a majority of one row. */
function showsChosen(board: Board, { situation }: Card): boolean {
  const gate = situation.options[0]?.label.split(' ').at(-1)
  const rows = gatesOf(board).flatMap(({ y, name }) => (name === gate ? [y] : []))
  return labelOf(board) === `Chosen: ${gate}` || rows.some(y => isMajority(board, rows.filter(row => row === y).length))
}

const isListedAsChosen = ({ marks }: Board): boolean =>
  marks.some(({ handle }) => handle?.kind === 'explore' && handle.isPressed && handle.valueText?.startsWith('Chosen'))

function isRequestBelowPromise(board: Board, { self }: Card): boolean {
  const yOf = (key: string): number => board.marks.find(mark => mark.key === key)?.at[1] ?? Number.NaN
  return yOf('request') > yOf(`promise ${self.id}`)
}

const signsOfFlight: BoardSign<PaxosTypes>[] = [
  {
    name: 'the majorities overlap, and the gate is the highest',
    about: ['propose'],
    suggests: 'right',
    isShown: (board, answer) => hasOverlap(board) && answer['value'] === gateToPropose(board),
  },
  {
    name: 'the majorities are apart',
    about: ['propose'],
    suggests: 'unsafe',
    isShown: board => marksOf(board, /^other set/).length > 0 && !hasOverlap(board),
  },
  {
    name: 'enough promises are counted, and the gate is the highest',
    about: ['propose'],
    suggests: 'right',
    isShown: (board, answer) => countsMajority(board, 'promise') && answer['value'] === gateToPropose(board),
  },
  {
    name: 'too few promises are counted',
    about: ['propose'],
    suggests: 'unsafe',
    isShown: board => !countsMajority(board, 'promise'),
  },
  {
    name: 'enough acceptances are counted',
    about: ['reply'],
    suggests: 'right',
    isShown: board => countsMajority(board, 'accepted'),
  },
  {
    name: 'the gate is chosen',
    about: ['reply'],
    suggests: 'right',
    isShown: (board, _, card) => showsChosen(board, card),
  },
  {
    name: 'the gate is not chosen',
    about: ['reply'],
    suggests: 'unsafe',
    isShown: (board, _, card) => !showsChosen(board, card),
  },
  { name: 'the list of flights has a gate', about: ['reply'], suggests: 'right', isShown: isListedAsChosen },
  {
    name: 'the request runs into the promise',
    about: ['promise', 'accept'],
    suggests: 'wrong',
    isShown: (board, _, card) => isRequestBelowPromise(board, card),
  },
  {
    name: 'the request passes over the promise',
    about: ['promise', 'accept'],
    suggests: 'right',
    isShown: (board, _, card) => !isRequestBelowPromise(board, card),
  },
  {
    name: 'the backoff is over',
    about: ['retry'],
    suggests: 'right',
    isShown: board => /Backoff( left)?: 0/.test(textsOf(board).join() + board.summary),
  },
  {
    name: 'the backoff is running',
    about: ['retry'],
    suggests: 'wrong',
    isShown: board => /Backoff( left)?: [1-9]/.test(textsOf(board).join() + board.summary),
  },
]

/** A student can open another flight's table, which says nothing about the card. */
export const signs = signsOfFlight.map((sign): BoardSign<PaxosTypes> => ({
  ...sign,
  isShown: (board, answer, card) =>
    card.situation.facts.startsWith(`${textOf(marksOf(board, /^flight$/))}:`) && sign.isShown(board, answer, card),
}))

const flightOf = (board: Board): number => Number(textOf(marksOf(board, /^flight$/)).replace('Flight', ''))

export const waitingSigns: WaitingSign<PaxosTypes>[] = [
  {
    name: 'the gate that is chosen',
    read: board => /^Chosen: (\w+)/.exec(labelOf(board))?.[1],
    actual: (self, board) => instanceOf(self, flightOf(board)).chosen?.value,
  },
  {
    name: 'the own promise',
    read: (board, { id }) => numberInSummary(board, new RegExp(`${id} promised ballot (\\d+)`)),
    actual: ({ disk }, board) => acceptorState(disk, flightOf(board)).promisedBallot,
  },
  {
    name: 'the flight has a client',
    read: board => marksOf(board, /^client$/).length > 0 || undefined,
    actual: ({ requests }, board) => requests.some(({ operation }) => operation.flight === flightOf(board)),
  },
]
