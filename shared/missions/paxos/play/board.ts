// The board of `paxos`: what the node knows about one flight, as an acceptor or as a proposer. Beside the table are the
// node's client, its backoff, and the values that it knows to be chosen.

import type { PlayText } from '#text/missions/paxos'
import type { Board, BoardMark, BoardSize, Handle } from '../../../sim/model/view/board.ts'
import type { BoardContext, Situation } from '../../../sim/model/view/play.ts'
import { centredRect, client, mark, rect, strong, text, textMark } from '../../../sim/model/view/shapes.ts'
import { majority } from '../../kit/protocol.ts'
import { acceptorState, ballotOf, instanceOf, isProposerRequest, pendingAttempts, preemptedBy } from '../protocol.ts'
import type { BallotAttempt, Gate, PaxosTypes, Self } from '../state.ts'
import { drawBallotTable, gateSign } from './ballot-table.ts'
import type { BallotTable, Column } from './ballot-table.ts'
import { backoffSecondsLeft } from './cards.ts'

type Context = BoardContext<PaxosTypes>

const FIRST_FLIGHT = 1
const EARLIER_BALLOTS_MAX = 3
const LISTED_FLIGHTS_MAX = 4
/** The centre of the area beside a wide table. */
const SIDE_X = 1210

export const unknownColumn = (id: string): Column => ({ id, promisedBallot: null, accepted: [] })

/** Returns the column for what is on a node's disk. */
export function columnFromDisk({ id, disk }: Self, flight: number): Column {
  const { promisedBallot, accepted } = acceptorState(disk, flight)
  return { id, promisedBallot, accepted: accepted === null ? [] : [accepted] }
}

/** Returns the table of an acceptor, which knows only its own state and the requests that it has received. */
export function acceptorTable(self: Self, flight: number, request: BallotTable['request'], t: PlayText): BallotTable {
  const { promisedBallot } = acceptorState(self.disk, flight)
  const prepares = self.inbox.filter(({ body }) => body.kind === 'prepare' && body.flight === flight)
  return {
    flight,
    ownId: self.id,
    columns: [columnFromDisk(self, flight), ...self.peers.map(unknownColumn)],
    ownSet: { members: [self.id], label: t.board.yourPromise({ ballot: promisedBallot }) },
    earlierBallots: [...new Set(prepares.map(({ body }) => body.ballot))].slice(-EARLIER_BALLOTS_MAX),
    ...(request && { request }),
  }
}

/** Returns what a peer's responses to an attempt say about it. Its report stays, as it may prove a value chosen. */
function peerColumn(id: string, { ballot, value, promises, acceptedBy, rejections }: BallotAttempt): Column {
  const report = promises[id]
  const accepted = report ? [report] : []
  const higherBallot = rejections[id]
  if (value !== null && acceptedBy.includes(id))
    return { id, promisedBallot: ballot, accepted: [...accepted, { ballot, value }] }
  // A student may reject a ballot that is not below their promise.
  if (higherBallot !== undefined) return { id, promisedBallot: higherBallot, accepted, rejectedBallot: ballot }
  return report === undefined ? unknownColumn(id) : { id, promisedBallot: ballot, accepted }
}

/** Returns the table of a proposer, with an outline around the acceptors that support its ballot. */
function proposerTable(
  self: Self,
  flight: number,
  attempt: BallotAttempt,
  t: PlayText,
  isUnguided: boolean,
): BallotTable {
  const { ballot, value, promises, acceptedBy, rejections } = attempt
  const supporters = value === null ? Object.keys(promises) : acceptedBy
  const count = supporters.length
  const isChosen = !isUnguided && value !== null && count >= majority(self)
  const countLabel = value === null ? t.board.promiseCount({ count, ballot }) : t.board.acceptCount({ count, ballot })
  const own = { ...columnFromDisk(self, flight), ...(self.id in rejections && { rejectedBallot: ballot }) }
  // The node's own report counts as it was when the ballot began, whatever the node has accepted since.
  const later = own.accepted.filter(proposal => value !== null && proposal.ballot > ballot)
  own.accepted = [...peerColumn(self.id, attempt).accepted, ...later]
  return {
    flight,
    ownId: self.id,
    columns: [own, ...self.peers.map(id => peerColumn(id, attempt))],
    ownSet: { members: supporters, label: isChosen ? t.board.chosen({ value: t.gates[value] }) : countLabel },
  }
}

/** Returns the flight that the card is about, or else the one on which the node acted last. */
export function flightInFocus(self: Self, situation: Situation<PaxosTypes> | null): number {
  const event = situation?.event
  if (event?.on === 'message') return event.message.body.flight
  if (event?.on === 'request') return event.request.operation.flight
  return self.memory.lastAction?.flight ?? self.disk.acceptorStates.at(-1)?.flight ?? FIRST_FLIGHT
}

/** Returns what the node knows about a flight, as its proposer if it is one. */
export function flightTable(self: Self, flight: number, t: PlayText, isUnguided = false): BallotTable {
  const { attempt, chosen } = instanceOf(self, flight)
  const isLearned = chosen !== null && chosen.ballot !== attempt?.ballot
  if (attempt !== null && !isLearned) return proposerTable(self, flight, attempt, t, isUnguided)
  const table = acceptorTable(self, flight, undefined, t)
  return isLearned
    ? { ...table, ownSet: { members: [], label: t.board.chosen({ value: t.gates[chosen.value] }) } }
    : table
}

/**
 * Returns the majority with the fewest of the acceptors that have promised. Of those, it takes the ones with the
 * highest reports. Exactly half of the nodes cannot be avoided, and yet are no majority, so there is then nothing to
 * draw.
 */
function worstMajority(self: Self, { ballot, promises }: BallotAttempt, t: PlayText): BallotTable['otherSet'] {
  const ids = [self.id, ...self.peers]
  if (2 * Object.keys(promises).length === ids.length) return undefined
  const rankOf = (id: string): number => (promises[id] === undefined ? Number.MAX_VALUE : ballotOf(promises[id]))
  const members = ids.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(-majority(self))
  // A member's promise may show that this majority chose nothing.
  const label = members.some(id => id in promises) ? t.board.overlappingMajority : t.board.worstMajority
  return { members: members.toSorted(), label, color: 'ink', belowBallot: ballot }
}

const proposeHandle = (request: number, value: Gate, t: PlayText): Handle => ({
  kind: 'act',
  label: t.cards.propose({ value: t.gates[value] }),
  size: [0, 0],
  action: { kind: 'propose', request, value },
})

const waitingClient = (self: Self, flight: number, { situation }: Context) =>
  situation?.event.on === 'request' && situation.event.request.operation.flight === flight
    ? situation.event.request
    : self.requests.find(({ operation }) => operation.flight === flight)

/** Returns the request that the card is about, or without a card the one that the node has just responded to. */
function requestInFocus(self: Self, { situation }: Context, t: PlayText): BallotTable['request'] {
  if (situation === null) {
    const response = self.memory.lastAction?.response
    return response ? { body: response.request, isRejected: response.isRejected } : undefined
  }
  if (situation.event.on !== 'message') return undefined
  const { n: message, from, body } = situation.event.message
  if (!isProposerRequest(body)) return undefined
  const grant =
    body.kind === 'prepare'
      ? { label: t.cards.promise({ ballot: body.ballot }), action: { kind: 'promise', message } }
      : { label: t.cards.accept({ value: t.gates[body.value] }), action: { kind: 'accept', message } }
  const targets = [
    { key: `node ${self.id}`, ...grant },
    { key: `node ${from}`, label: t.cards.reject, action: { kind: 'reject', message } },
  ]
  return { body, isRejected: false, handle: { kind: 'drag', label: t.board.request({ from }), size: [0, 0], targets } }
}

function tableInFocus(self: Self, context: Context, t: PlayText): BallotTable {
  const focus = flightInFocus(self, context.situation)
  const flight = context.explored['flight'] ?? focus
  const request = requestInFocus(self, context, t)
  if (request !== undefined && flight === focus) return acceptorTable(self, flight, request, t)
  const table = flightTable(self, flight, t, context.isUnguided)
  const { attempt, chosen } = instanceOf(self, flight)
  if (attempt === null || attempt.value !== null || chosen !== null) return table
  const waiting = waitingClient(self, flight, context)
  const otherSet = worstMajority(self, attempt, t)
  return {
    ...table,
    ...(otherSet && { otherSet }),
    ...(waiting && { handleFor: value => proposeHandle(waiting.n, value, t) }),
  }
}

/** Returns the flight's waiting client, with the gate that it wants. */
function clientMarks(self: Self, table: BallotTable, context: Context, t: PlayText): BoardMark[] {
  const waiting = waitingClient(self, table.flight, context)
  if (waiting === undefined) return []
  const { requestedValue } = waiting.operation
  const handle = table.handleFor?.(requestedValue)
  if (context.size.isCompact)
    return [
      mark('client', [300, 16], client(24)),
      mark(
        'requested value',
        [348, 16],
        gateSign(requestedValue, 48, 24, { text: t.gates[requestedValue], sizePx: 13 }),
        handle,
      ),
    ]
  const sign = gateSign(requestedValue, 92, 66, { text: t.gates[requestedValue], sizePx: 20 })
  return [mark('client', [SIDE_X - 52, 134], client(56)), mark('requested value', [SIDE_X + 50, 134], sign, handle)]
}

/** Returns the flight's attempt if it is preempted or its time is up. */
function attemptInBackoff(self: Self, flight: number): BallotAttempt | undefined {
  const attempt = pendingAttempts(self).find(pending => pending.flight === flight)?.attempt
  return attempt && (backoffSecondsLeft(self, attempt) === 0 || preemptedBy(self, attempt) !== null)
    ? attempt
    : undefined
}

/** Returns the rest of the backoff: as a bar, or on the compact board as a label in the client's place. */
function backoffMarks(self: Self, attempt: BallotAttempt, { isCompact }: BoardSize, t: PlayText): BoardMark[] {
  const secondsLeft = backoffSecondsLeft(self, attempt)
  const label = text([0, 0], t.board.backoff({ seconds: secondsLeft }), strong(isCompact ? 15 : 20, 'accent-ink'))
  if (isCompact) return [mark('backoff', [318, 14], [label])]
  const width = 190
  const share = Math.min(1, (secondsLeft * 1_000) / (attempt.retryAtMs - attempt.phaseStartedAtMs))
  const shapes = [
    label,
    rect([-width / 2, 16], width, 14, { fill: 'ground', stroke: 'edge' }, 7),
    rect([-width / 2, 16], width * share, 14, { fill: 'accent' }, 7),
  ]
  return [mark('backoff', [SIDE_X, 196], shapes)]
}

/**
 * Returns the latest flights, each with the value that the node has learned to be chosen. Touching one shows its table.
 */
function flightListMarks(self: Self, shownFlight: number, context: Context, t: PlayText): BoardMark[] {
  const flights = self.disk.acceptorStates.slice(-LISTED_FLIGHTS_MAX).map(({ flight }) => flight)
  const rows = flights
    .toSorted((a, b) => a - b)
    .flatMap((flight, index) => {
      const y = 308 + 48 * index
      const isUpToStudent = context.isUnguided && waitingClient(self, flight, context) !== undefined
      const value = isUpToStudent ? undefined : instanceOf(self, flight).chosen?.value
      const paint = { fill: 'ground', stroke: flight === shownFlight ? 'accent-ink' : 'line' } as const
      const shapes = [centredRect(190, 42, paint, 8), text([-76, 0], `#${flight}`, { ...strong(22), anchor: 'start' })]
      const handle: Handle = {
        kind: 'explore',
        label: t.board.flight({ flight }),
        valueText: value === undefined ? '' : t.board.chosen({ value: t.gates[value] }),
        size: [190, 44],
        values: { flight },
        isPressed: flight === shownFlight,
      }
      const sign = value === undefined ? [text([0, 0], '?', strong(22, 'ink-3'))] : gateSign(value, 64, 30)
      return [mark(`flight ${flight}`, [SIDE_X, y], shapes, handle), mark(`chosen ${flight}`, [SIDE_X + 54, y], sign)]
    })
  const heading = textMark('flights', [SIDE_X, 268], t.board.chosenHeading, { sizePx: 20 })
  return rows.length === 0 ? [] : [heading, ...rows]
}

export function drawBoard(self: Self, context: Context, t: PlayText): Board {
  const table = tableInFocus(self, context, t)
  const { summary, marks } = drawBallotTable(table, context, t)
  const { size } = context
  const stalled = attemptInBackoff(self, table.flight)
  return {
    subject: String(table.flight),
    summary: stalled ? `${summary} ${t.cards.backoffLeft({ seconds: backoffSecondsLeft(self, stalled) })}` : summary,
    marks: [
      ...marks,
      ...(stalled && size.isCompact ? [] : clientMarks(self, table, context, t)),
      ...(stalled ? backoffMarks(self, stalled, size, t) : []),
      ...(size.isCompact ? [] : flightListMarks(self, table.flight, context, t)),
    ],
  }
}
