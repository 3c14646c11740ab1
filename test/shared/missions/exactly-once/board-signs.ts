import { pendingPayments } from '#shared/missions/exactly-once/protocol.ts'
import type { ExactlyOnceTypes } from '#shared/missions/exactly-once/state.ts'
import type { Board } from '#shared/sim/model/view/board.ts'
import { textsOf } from '../board-errors.ts'
import { findInSummary } from '../board-signs.ts'
import type { BoardSign, WaitingSign } from '../board-signs.ts'

type Sign = BoardSign<ExactlyOnceTypes>

const sign = (
  name: string,
  kind: Sign['about'][number],
  suggests: Sign['suggests'],
  isShown: Sign['isShown'],
): Sign => ({ name, about: [kind], suggests, isShown })

const marksOf = ({ marks }: Board, prefix: string) => marks.filter(({ key }) => key.startsWith(prefix))

/** Reads an amount and its limit from a text, and returns what is left. NaN if the pattern does not match. */
function leftIn(text: string, pattern: RegExp): number {
  const [, amount, limit] = pattern.exec(text) ?? []
  return Number(limit) - Number(amount)
}

// A till

/** Returns what the client pays in each story, as the board stands or with one of its "what if" buttons pressed. */
function totalsOf(board: Board, pressed?: 'what if sameKey' | 'what if newKey'): number[] {
  const button = board.marks.find(({ handle }) => handle?.kind === 'explore' && handle.isPressed)
  const texts = button?.key === pressed ? textsOf({ ...board, marks: marksOf(board, 'ledger ') }) : []
  return texts.filter(text => text.startsWith('$')).map(text => Number(text.slice(1)))
}

const secondsLeft = (board: Board): number => leftIn(textsOf(board).join('|'), /^\D+(\d+)\ss.*timeout (\d+)\ss/)

/** Returns how far the dot is from the end of the last timeout's bar. NaN without them. */
function pixelsLeft(board: Board): number {
  const bar = marksOf(board, 'timeout').at(-1)
  const [dot] = marksOf(board, 'now')
  return dot !== undefined && bar?.shapes[0]?.kind === 'rect' ? bar.at[0] + bar.shapes[0].width - dot.at[0] : NaN
}

const tillSigns = [
  sign('the charge is confirmed', 'reply-paid', 'right', ({ summary }) => summary.includes('Charged and confirmed')),
  sign(
    'the client pays in every story',
    'reply-paid',
    'right',
    board => totalsOf(board).length > 0 && !totalsOf(board).includes(0),
  ),
  sign('the client pays nothing in a story', 'reply-paid', 'unsafe', board => totalsOf(board).includes(0)),
  sign('the client pays in a story', 'reply-not-charged', 'unsafe', board => totalsOf(board).some(total => total > 0)),
  sign('the ledger is unknown', 'reply-paid', 'unsafe', board => textsOf(board).includes('?')),
  sign(
    'the same key makes the totals equal',
    'retry',
    'safe',
    board => new Set(totalsOf(board, 'what if sameKey')).size === 1,
  ),
  sign(
    'a new key leaves them different',
    'charge-with-new-key',
    'unsafe',
    board => new Set(totalsOf(board, 'what if newKey')).size > 1,
  ),
  sign('the dot has reached the end', 'retry', 'right', board => pixelsLeft(board) <= 0),
  sign('the dot is on its way', 'wait', 'right', board => pixelsLeft(board) > 0),
  sign('the seconds have reached the timeout', 'wait', 'wrong', board => secondsLeft(board) <= 0),
  sign('the seconds are below the timeout', 'wait', 'right', board => secondsLeft(board) > 0),
]

// The bank

/** Returns whether the key on the charge that can be dragged appears again below it, in the ledger. */
function isKeyInLedger(board: Board): boolean {
  const head = board.marks.find(({ handle }) => handle?.kind === 'drag')!
  const [key] = textsOf({ ...board, marks: [head] })
  return textsOf({ ...board, marks: board.marks.filter(({ at }) => at[1] > head.at[1]) }).includes(key!)
}

const isKeyReadOutTwice = ({ summary }: Board): boolean => /processing (\S+)\. Your ledger has \1,/.test(summary)

/** Returns the queue's free places according to its empty slots, its title and the summary. */
const freePlaces = (board: Board): number[] => [
  marksOf(board, 'slot').length,
  ...[textsOf(board).join('|'), board.summary].map(text => leftIn(text, /: (\d+) of (\d+)/)),
]

const bankSigns = [
  sign('the ledger shows the key', 'ack-duplicate', 'right', isKeyInLedger),
  sign('the ledger lacks the key', 'book', 'right', board => !isKeyInLedger(board)),
  sign('the summary repeats the key', 'ack-duplicate', 'right', isKeyReadOutTwice),
  sign('the summary does not repeat the key', 'book', 'right', board => !isKeyReadOutTwice(board)),
  sign('the queue has room', 'enqueue', 'right', board => freePlaces(board).some(count => count > 0)),
  sign('the queue is full', 'enqueue', 'unsafe', board => freePlaces(board).some(count => count <= 0)),
]

export const signs = [...tillSigns, ...bankSigns]

export const waitingSigns: WaitingSign<ExactlyOnceTypes>[] = [
  {
    name: 'no customer is waiting',
    read: board => textsOf(board).includes('No customer is waiting.') || undefined,
    actual: ({ requests }) => requests.length === 0,
  },
  {
    name: 'a timeout is running',
    read: board => marksOf(board, 'now').length > 0,
    actual: self => pendingPayments(self).length > 0,
  },
  {
    name: 'the charge that the bank processes',
    read: board => findInSummary(board, /processing (\S+)\./),
    actual: ({ memory }) => memory.queue.slice(0, 1).map(({ key }) => key),
  },
]
