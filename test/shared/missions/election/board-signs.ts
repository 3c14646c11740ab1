import { holdsLease, isVoteDelayed, knowsLeader } from '#shared/missions/election/protocol.ts'
import type { ElectionTypes } from '#shared/missions/election/state.ts'
import type { Board } from '#shared/sim/model/view/board.ts'
import { textsOf } from '../board-errors.ts'
import { findInSummary } from '../board-signs.ts'
import type { BoardSign, OpenCard, WaitingSign } from '../board-signs.ts'

type Sign = BoardSign<ElectionTypes>

const marksOf = ({ marks }: Board, key: RegExp) => marks.filter(mark => key.test(mark.key))
const hasMark = (board: Board, key: RegExp): boolean => marksOf(board, key).length > 0
const writingOn = (board: Board): string => textsOf(board).join('|')
const says = (pattern: RegExp) => (board: Board) => pattern.test(`${writingOn(board)}|${board.summary}`)
const numbersIn = (text: string, pattern: RegExp): number[] =>
  [...text.matchAll(pattern)].flatMap(match => match.slice(1).map(Number))

const leads = says(/You lead/)
const isMajority = (board: Board, count: number): boolean => 2 * count > marksOf(board, /^seat /).length

/** Returns a sign that allows an action and its opposite. `read` returns null if the board shows neither. */
const bothWays = (name: string, action: Sign['about'][number], read: (board: Board) => boolean | null): Sign[] => [
  { name: `${name}: enough`, about: [action], suggests: 'right', isShown: board => read(board) === true },
  { name: `${name}: too few`, about: [action], suggests: 'unsafe', isShown: board => read(board) === false },
]

function seatsReachLine(board: Board): boolean | null {
  const filled = marksOf(board, /^seat /).filter(({ shapes }) => /"fill":"(ink|accent)"/.test(JSON.stringify(shapes)))
  return hasMark(board, /^majority$/) ? isMajority(board, filled.length) : null
}

function captionHasMajority(board: Board): boolean | null {
  const [count] = numbersIn(writingOn(board), /(\d) of \d/g)
  return count === undefined ? null : isMajority(board, count)
}

function agesMakeLease(board: Board, ages: readonly number[]): boolean | null {
  const [limit] = numbersIn(writingOn(board), /counts for (\d+) s/g)
  if (limit === undefined || ages.length === 0) return null
  return isMajority(board, 1 + ages.filter(age => age < limit).length)
}

/** Returns null if a bar ends under the line, where nobody can tell. */
function barsCrossNow(board: Board): boolean | null {
  const nowX = marksOf(board, /^now$/)[0]?.at[0] ?? NaN
  const overhangs = marksOf(board, /^bar /).map(({ at, shapes: [bar] }) =>
    bar?.kind === 'rect' ? at[0] + bar.width - nowX : NaN,
  )
  if (!hasMark(board, /^lease majority$/) || overhangs.some(px => Math.abs(px) < 1)) return null
  return isMajority(board, overhangs.filter(px => px > 0).length)
}

/** Returns the seconds until the timeout, or NaN if the board shows no timer. */
function secondsLeft(board: Board): number {
  const [waited = NaN, timeout = NaN] = numbersIn(writingOn(board), /Waited (\d+) s, timeout (\d+) s/g)
  return says(/Timeout expired/)(board) ? 0 : timeout - waited
}

/** Returns whether the elapsed time in the headline is below the limit for voting. */
function seemsTooSoon(board: Board, { self }: OpenCard<ElectionTypes>): boolean {
  const [seconds = NaN] = numbersIn(
    writingOn({ ...board, marks: marksOf(board, /^headline$/) }),
    /(?:Waited|heard|Restarted) (\d+) s/g,
  )
  return 1_000 * seconds < self.timings.voteDelayMs
}

/** Returns whether a follower's board shows its vote as free in the term that the card asks about. */
function isVoteFree(board: Board, { situation: { event } }: OpenCard<ElectionTypes>): boolean | null {
  const [term] = numbersIn(board.summary, /follower in term (\d+)/g)
  if (event.on !== 'message' || term === undefined) return null
  const { from, body } = event.message
  const choice = new RegExp(`Term ${body.term}: voted (\\w)`).exec(writingOn(board))?.[1] ?? from
  return body.term >= term && choice === from && !hasMark(board, /^vote delay$/)
}

export const signs: Sign[] = [
  ...bothWays('a candidate’s seats', 'become-leader', seatsReachLine),
  ...bothWays('a candidate’s count', 'become-leader', captionHasMajority),
  ...bothWays('a leader’s seats', 'serve', board => (leads(board) ? seatsReachLine(board) : null)),
  ...bothWays('a leader’s count', 'serve', board => (leads(board) ? captionHasMajority(board) : null)),
  ...bothWays('bars across the present', 'serve', barsCrossNow),
  ...bothWays('recent answers', 'serve', board => agesMakeLease(board, numbersIn(writingOn(board), /\|(\d+) s/g))),
  ...bothWays('recent answers, read aloud', 'serve', board =>
    agesMakeLease(board, numbersIn(board.summary, /of (\d+) s ago/g)),
  ),
  { name: 'the lease is drawn', about: ['serve'], suggests: 'right', isShown: board => hasMark(board, /^lease$/) },
  { name: 'the lease has time left', about: ['serve'], suggests: 'right', isShown: says(/Lease ends in [1-9]/) },
  { name: 'no lease', about: ['serve'], suggests: 'unsafe', isShown: says(/No valid lease|No lease|ends in 0/) },
  { name: 'no voting', about: ['grant-vote', 'start-election'], suggests: 'unsafe', isShown: says(/may vote in/) },
  {
    name: 'the timeout has expired',
    about: ['start-election'],
    suggests: 'right',
    isShown: board => secondsLeft(board) <= 0,
  },
  {
    name: 'the timeout has time left',
    about: ['wait'],
    suggests: 'right',
    isShown: (board, _answer, { situation }) => situation.key.startsWith('silence') && secondsLeft(board) > 0,
  },
  {
    name: 'the vote is free',
    about: ['grant-vote'],
    suggests: 'right',
    isShown: (board, _answer, card) => isVoteFree(board, card) === true && !seemsTooSoon(board, card),
  },
  {
    name: 'the vote is not free',
    about: ['grant-vote'],
    suggests: 'unsafe',
    isShown: (board, _answer, card) => isVoteFree(board, card) === false || seemsTooSoon(board, card),
  },
  {
    name: 'a peer has the pennant',
    about: ['redirect'],
    suggests: 'right',
    isShown: ({ summary }, answer) => summary.includes(`${String(answer['to'])} is your leader`),
  },
]

export const waitingSigns: WaitingSign<ElectionTypes>[] = [
  {
    name: 'the leader has a lease',
    read: board => (says(/Lease ends in|No valid lease|No lease/)(board) ? says(/Lease ends in/)(board) : undefined),
    actual: holdsLease,
  },
  {
    name: 'the seats of a leader reach the line',
    read: board => (leads(board) ? (seatsReachLine(board) ?? undefined) : undefined),
    actual: holdsLease,
  },
  {
    name: 'the leader of a follower',
    read: board => findInSummary(board, /(\w) is your leader/),
    actual: self => (knowsLeader(self) ? [self.memory.leader?.id] : []),
  },
  {
    name: 'the node may not vote',
    read: board => says(/may vote in/)(board) || undefined,
    actual: isVoteDelayed,
  },
]
