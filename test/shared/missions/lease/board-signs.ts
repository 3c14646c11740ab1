import { messageOnCard } from '#shared/missions/kit/play.ts'
import { padlock } from '#shared/missions/lease/play/icons.ts'
import { isLockFree, leaseRemainingMs } from '#shared/missions/lease/queries.ts'
import type { LeaseTypes } from '#shared/missions/lease/state.ts'
import type { Board } from '#shared/sim/model/view/board.ts'
import { textsOf } from '../board-errors.ts'
import type { BoardSign, WaitingSign } from '../board-signs.ts'

type Sign = BoardSign<LeaseTypes>

const markOf = ({ marks }: Board, key: string) => marks.find(mark => mark.key === key)
const textOf = (board: Board, key: string): string =>
  textsOf({ ...board, marks: board.marks.filter(mark => mark.key === key) }).join(' ')
const numbersIn = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number)

/** Reads the seconds for which the ring says that the lease, and any drift margin, still runs. NaN without a lease. */
function secondsLeft(text: string): number {
  const [, minus, seconds, drift = 0] = /(−?)(\d+)\ss (?:lease left|left, \+ (\d+))/.exec(text) ?? []
  return (minus ? -1 : 1) * Number(seconds) + Number(drift)
}

const timesLeft = (board: Board): number[] => [textOf(board, 'countdown'), board.summary].map(secondsLeft)
const hasHolder = ({ summary }: Board): boolean => /^[A-Z], token/.test(summary)
const hasTimeLeft = (board: Board): boolean => timesLeft(board).some(seconds => seconds > 0)
const hasNoTimeLeft = (board: Board): boolean => timesLeft(board).some(seconds => seconds <= 0)
const countFilled = (board: Board, key: string, fill: string): number =>
  markOf(board, key)?.shapes.filter(shape => 'fill' in shape && shape.fill === fill).length ?? NaN

/** Compares the padlock of the wide board with one in this state. */
const showsPadlock = (board: Board, state: 'held' | 'free'): boolean =>
  JSON.stringify(markOf(board, 'padlock')?.shapes) === JSON.stringify(padlock(112, state))

/** Reads the worker's margin from its slider. NaN while the student drags it to one of its ends. */
function marginSeconds(board: Board): number {
  const [seconds = NaN] = numbersIn(textOf(board, 'setting'))
  return seconds > 0 && seconds < 36 ? seconds : NaN
}

/** Returns how far the access on the card is drawn below the end of the fence, in px. NaN in the log. */
function depthBelowFence(board: Board): number {
  const [fence] = markOf(board, 'fence')?.shapes ?? []
  const fenceY = fence !== undefined && 'points' in fence ? fence.points.at(-1)?.[1] : undefined
  return Number(board.marks.find(({ handle }) => handle?.kind === 'drag')?.at[1]) - Number(fenceY)
}

const showsHigherToken: Sign['isShown'] = (board, _answer, { situation }) => {
  const body = messageOnCard(situation)?.body
  const tokens = textsOf(board).flatMap(text => (text.includes('token') ? numbersIn(text) : []))
  return body !== undefined && 'token' in body && Math.max(...tokens) > body.token
}

const sign = (name: string, about: Sign['about'], suggests: Sign['suggests'], isShown: Sign['isShown']): Sign => ({
  name,
  about,
  suggests,
  isShown,
})

const USES = ['write', 'answer-from-cache'] as const
const GRANTS = ['grant', 'grant-next'] as const
const ACCEPTS = ['accept-write', 'serve-read'] as const

export const signs: Sign[] = [
  sign('the lease has time left', USES, 'right', hasTimeLeft),
  sign('the lease has no time left', USES, 'unsafe', hasNoTimeLeft),
  sign('a segment of the ring is lit', USES, 'right', board => countFilled(board, 'ring', 'accent') > 0),
  sign('the ring is dark', USES, 'unsafe', board => countFilled(board, 'ring', 'accent') === 0),
  sign('the padlock is held', USES, 'right', board => showsPadlock(board, 'held')),
  sign('the file is solid', USES, 'right', board => countFilled(board, 'file', 'ink') > 0),
  sign('the count has a question mark', USES, 'unsafe', board => textOf(board, 'file').endsWith('?')),
  sign('the margin is left', ['begin-batch'], 'right', board =>
    timesLeft(board).some(seconds => seconds >= marginSeconds(board)),
  ),
  sign(
    'less than the margin is left',
    ['acquire'],
    'right',
    (board, _answer, { situation }) =>
      situation.key.startsWith('ready') && timesLeft(board).some(seconds => seconds < marginSeconds(board)),
  ),

  // A holder that has asked again has left the ring, and may get a new lease at once.
  sign('the holder has time left', GRANTS, 'unsafe', board => hasHolder(board) && hasTimeLeft(board)),
  sign('the holder has no time left', GRANTS, 'right', hasNoTimeLeft),
  sign('the holder has released the lock', GRANTS, 'right', board => textOf(board, 'countdown').includes('released')),
  sign('the padlock is closed', GRANTS, 'unsafe', board => hasHolder(board) && showsPadlock(board, 'held')),
  sign('the padlock is open', GRANTS, 'right', board => showsPadlock(board, 'free')),

  sign('the access is below the fence', ACCEPTS, 'wrong', board => depthBelowFence(board) > 0),
  sign('the access is not below the fence', ACCEPTS, 'right', board => depthBelowFence(board) <= 0),
  sign('a higher token is shown', ACCEPTS, 'wrong', showsHigherToken),
  sign('no higher token is shown', ACCEPTS, 'right', (...look) => !showsHigherToken(...look)),
]

export const waitingSigns: WaitingSign<LeaseTypes>[] = [
  {
    name: 'the padlock is held',
    read: board => showsPadlock(board, 'held') || undefined,
    actual: self => (self.role === 'lock' ? !isLockFree(self) : leaseRemainingMs(self) > 0),
  },
  {
    name: 'the file is solid',
    read: board => countFilled(board, 'file', 'ink') > 0 || undefined,
    actual: self => self.role === 'file' || leaseRemainingMs(self) > 0,
  },
]
