import { uncommittedWrites } from '#shared/missions/truetime/queries.ts'
import type { TrueTimeTypes } from '#shared/missions/truetime/state.ts'
import type { Board } from '#shared/sim/model/view/board.ts'
import { textsOf } from '../board-errors.ts'
import type { BoardSign, WaitingSign } from '../board-signs.ts'

type Sign = BoardSign<TrueTimeTypes>

const markOf = ({ marks }: Board, key: string) => marks.find(mark => mark.key === key)

/** Returns the number after a label, on the board or in its summary. NaN if there is none. */
const numberAfter = (board: Board, label: string): number =>
  Number(new RegExp(`${label} (\\d+)`).exec([...textsOf(board), board.summary].join('|'))?.[1])

/** Returns how far `earliest` is beyond the commit timestamp: by its line, by its label and in the summary. */
const leadsOfEarliest = (board: Board): number[] => [
  Number(markOf(board, 'earliest')?.at[0]) - Number(markOf(board, 'commit')?.at[0]),
  ...['earliest', 'Earliest is'].map(label => numberAfter(board, label) - numberAfter(board, 'Commit timestamp')),
]

const isHighEnough: Sign['isShown'] = (board, answer) => {
  const latest = numberAfter(board, 'latest was')
  const next = numberAfter(board, 'last used') + 1
  const middle = (numberAfter(board, 'earliest was') + latest) / 2
  return Number({ middle, latest, 'after-last': next }[String(answer['source'])]) >= Math.max(latest, next)
}

/** Returns whether the read's pin is on the solid bar of the answer. Null if the student has dragged it away. */
function isPinnedOnSolid(...[board, answer, { situation }]: Parameters<Sign['isShown']>): boolean | null {
  if (!situation.facts.endsWith(` ${numberAfter(board, 'Read at')}.`)) return null
  const bar = board.marks.findLast(
    ({ key, at: [x] }) => key.startsWith('version') && x <= Number(markOf(board, 'marker')?.at[0]),
  )
  return bar?.key === `version ${Number(answer['value'])}` && !bar.shapes.some(shape => 'dash' in shape)
}

const answers = ['answer-client', 'answer-peer'] as const

// While `earliest` shows the timestamp itself, both committing and waiting are right. See `mustCommit`.
export const signs: Sign[] = [
  {
    name: 'earliest has passed the timestamp',
    about: ['commit'],
    suggests: 'right',
    isShown: board => leadsOfEarliest(board).some(lead => lead > 0),
  },
  {
    name: 'earliest is before the timestamp',
    about: ['commit'],
    suggests: 'unsafe',
    isShown: board => leadsOfEarliest(board).some(lead => lead < 0),
  },
  {
    name: 'seconds of commit wait remain',
    about: ['commit'],
    suggests: 'unsafe',
    isShown: board => numberAfter(board, 'Commit wait') > 0,
  },
  {
    name: 'the arrow of commit wait is drawn',
    about: ['wait'],
    suggests: 'right',
    isShown: board => markOf(board, 'commit wait') !== undefined,
  },
  { name: 'the timestamp is high enough', about: ['assign'], suggests: 'right', isShown: isHighEnough },
  {
    name: 'the timestamp is too low',
    about: ['assign'],
    suggests: 'unsafe',
    isShown: (...view) => !isHighEnough(...view),
  },
  {
    name: 'the read is on this solid version',
    about: answers,
    suggests: 'right',
    isShown: (...view) => isPinnedOnSolid(...view) === true,
  },
  {
    name: 'the read is on another version, or a dashed one',
    about: answers,
    suggests: 'unsafe',
    isShown: (...view) => isPinnedOnSolid(...view) === false,
  },
]

export const waitingSigns: WaitingSign<TrueTimeTypes>[] = [
  {
    name: 'a write is in commit wait',
    read: board => markOf(board, 'commit') !== undefined,
    actual: self => uncommittedWrites(self).length > 0,
  },
  {
    name: 'the node has an interval',
    read: ({ summary }) => summary.includes('Earliest is'),
    actual: ({ memory }) => memory.bounds !== null,
  },
  {
    name: 'the last used timestamp',
    read: board => numberAfter(board, 'last used') || undefined,
    actual: ({ disk }) => disk.lastUsed,
  },
]
