import { ORDER_COLORS } from '#shared/missions/byzantine/play/icons.ts'
import { isTraitor, ORDERS, usesSignatures } from '#shared/missions/byzantine/state.ts'
import { voteFrom } from '#shared/missions/byzantine/votes.ts'
import type { ByzantineTypes, Order } from '#shared/missions/byzantine/state.ts'
import type { Board, BoardMark } from '#shared/sim/model/view/board.ts'
import { textsOf } from '../board-errors.ts'
import { findInSummary } from '../board-signs.ts'
import type { BoardSign, OpenCard, WaitingSign } from '../board-signs.ts'

type Card = OpenCard<ByzantineTypes>
/** What a part of the board tells a general to do. Undefined if the board lacks that part. */
type Reading = Order | 'wait' | undefined

const marksOf = ({ marks }: Board, key: RegExp): BoardMark[] => marks.filter(mark => key.test(mark.key))

/** Reads an icon: a filled order, or a question mark. Any other icon does not count. */
function readIcon({ shapes }: BoardMark): Reading {
  if (shapes.some(shape => shape.kind === 'text' && shape.text === '?')) return 'wait'
  return ORDERS.find(order => shapes[0]?.kind === 'path' && shapes[0].fill === ORDER_COLORS[order].fill)
}

/** Applies the card's rule to the votes that a student has read. */
function applyRule(votes: readonly Reading[], { self }: Card): Reading {
  if (votes.length === 0) return undefined
  if (usesSignatures(self))
    return (['retreat', 'wait', 'attack'] as const).find(vote => votes.includes(vote)) ?? 'retreat'
  const shareOf = (order: Order): number => votes.filter(vote => vote === order).length / votes.length
  if (shareOf('attack') > 0.5) return 'attack'
  return shareOf('retreat') >= 0.5 ? 'retreat' : 'wait'
}

/** Reads the place just below the line that the stack of attacks must reach. */
function readStack(board: Board): Reading {
  const needed = /(\d) needed/.exec(textsOf(board).join())?.[1]
  if (needed === undefined) return undefined
  const icon = marksOf(board, /^attack \d/)[Number(needed) - 1]
  return icon === undefined ? 'retreat' : readIcon(icon)
}

/** Reads the votes as a screen reader says them. The general's own relay replaces the commander's order. */
function readSummary({ summary }: Board, card: Card): Reading {
  const votes = summary.split('. ').flatMap((sentence): Reading[] => {
    if (sentence.startsWith('Nothing from')) return ['wait']
    if (/missed the deadline|without a signature/.test(sentence))
      return [usesSignatures(card.self) ? undefined : 'retreat']
    return ORDERS.filter(order => sentence.toLowerCase().includes(`: ${order}`))
  })
  return applyRule(summary.includes('Your vote') ? votes.slice(1) : votes, card)
}

function readOwnOrder(board: Board, { self }: Card): Reading {
  const icon = board.marks.find(({ key }) => key === `order ${self.id}`)
  return icon && (readIcon(icon) ?? 'retreat')
}

/** Reads a loyal commander's forecast, such as "All attack". A traitor's does not bind it. */
const readForecast = (board: Board): Reading =>
  board.summary.includes('You are the traitor')
    ? undefined
    : ORDERS.find(order => textsOf(board).includes(`All ${order}`))

const isInPhase = (board: Board, name: string): boolean =>
  marksOf(board, /^phases/)
    .flatMap(({ shapes }) => shapes)
    .some(shape => shape.kind === 'text' && shape.text === name && shape.color === 'accent-ink')

/** Returns the signs that the order which a part of the board shows is right, and that any other is unsafe. */
const signsOf = (
  part: string,
  kind: 'relay' | 'decide',
  read: (board: Board, card: Card) => Reading,
): BoardSign<ByzantineTypes>[] => [
  {
    name: `${part} says so`,
    about: [kind],
    suggests: 'right',
    isShown: (board, answer, card) => read(board, card) === answer['order'],
  },
  {
    name: `${part} says otherwise`,
    about: [kind],
    suggests: 'unsafe',
    isShown: (board, answer, card) => ![undefined, answer['order']].includes(read(board, card)),
  },
]

export const signs: BoardSign<ByzantineTypes>[] = [
  ...signsOf('the order', 'relay', readOwnOrder),
  ...signsOf('the column of votes', 'decide', (board, card) =>
    applyRule(marksOf(board, /^vote \w$/).map(readIcon), card),
  ),
  ...signsOf('the stack', 'decide', readStack),
  ...signsOf('the summary', 'decide', readSummary),
  ...signsOf('the forecast', 'decide', readForecast),
  { name: 'the phase is Order', about: ['relay'], suggests: 'unsafe', isShown: board => isInPhase(board, 'Order') },
  { name: 'the phase is Decide', about: ['wait'], suggests: 'wrong', isShown: board => isInPhase(board, 'Decide') },
]

export const waitingSigns: WaitingSign<ByzantineTypes>[] = [
  {
    name: 'the messages that are due',
    read: board =>
      board.summary.includes('Your vote') ? findInSummary(board, /Nothing from (\w) yet/).toSorted() : undefined,
    actual: self => self.peers.filter(peer => voteFrom(self, peer).status === 'due'),
  },
  {
    name: 'the general is the traitor',
    read: ({ summary }) => summary.includes('You are the traitor'),
    actual: isTraitor,
  },
]
