// The coach of `paxos`: propose the client's value, adopt a reported one, and keep a promise.

import type { PlayText } from '#text/missions/paxos'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Board } from '../../../sim/model/view/board.ts'
import type { BoardContext, CoachLesson, ScriptStep } from '../../../sim/model/view/play.ts'
import { PAUSE, receiveAfterPause } from '../../kit/play.ts'
import { parseGate } from '../state.ts'
import type { PaxosTypes, PromiseReport, Proposal, Self } from '../state.ts'
import { drawBallotTable } from './ballot-table.ts'
import type { BallotTable, Column } from './ballot-table.ts'
import { flightTable, unknownColumn } from './board.ts'

type Step = ScriptStep<PaxosTypes>
type Lesson = CoachLesson<PaxosTypes>

const flight = 1
const CLIENT_WANTS_NORTH: Step = { request: { kind: 'assign-gate', flight, requestedValue: 'north' } }

const FIRST_BALLOT = 11
const SECOND_BALLOT = 21
const SOUTH_12: Proposal = { ballot: 12, value: 'south' }
const NORTH_14: Proposal = { ballot: 14, value: 'north' }
const WEST_15: Proposal = { ballot: 15, value: 'west' }

const promises = (from: NodeId, ballot: number, accepted: PromiseReport): Step[] =>
  receiveAfterPause(from, { kind: 'promise', flight, ballot, accepted })

/** Returns the steps in which B and C accept the student's proposal, and the student replies to the client. */
const isChosen = (proposal: Proposal): Step[] => [
  ...['B', 'C'].flatMap((from): Step[] => receiveAfterPause(from, { kind: 'accepted', flight, ...proposal })),
  PAUSE,
  { act: { kind: 'reply', request: 1 } },
]

/** Returns the column of an acceptor that has accepted these proposals, at one time or another. */
const columnOf = (id: NodeId, ...accepted: Proposal[]): Column => ({
  id,
  promisedBallot: Math.max(...accepted.map(({ ballot }) => ballot)),
  accepted,
})

/** Returns a table in which the first three nodes chose `first`, and the last three chose `last`. */
function twoChosenValues(ids: readonly NodeId[], first: Proposal, last: Proposal, t: PlayText): BallotTable {
  return {
    flight,
    ownId: 'A',
    columns: ids.map((id, index) => columnOf(id, ...(index <= 2 ? [first] : []), ...(index >= 2 ? [last] : []))),
    ownSet: { members: ids.slice(0, 3), label: t.board.chosen({ value: t.gates[first.value] }) },
    otherSet: { members: ids.slice(2), color: 'fault', label: t.pictures.alsoChosen({ value: t.gates[last.value] }) },
  }
}

/** Draws the risk of waiting with a majority of promises: the other acceptors stay silent. */
function drawSilence(self: Self, context: BoardContext<PaxosTypes>, t: PlayText): Board {
  const otherSet = { members: ['D', 'E'], color: 'fault', label: t.pictures.mayNeverAnswer } as const
  return drawBallotTable({ ...flightTable(self, flight, t), otherSet }, context, t)
}

const proposeRequestedValue = (t: PlayText): Lesson => ({
  script: [CLIENT_WANTS_NORTH, ...promises('B', FIRST_BALLOT, null), ...promises('C', FIRST_BALLOT, null)],
  rightOption: 'north',
  sequel: isChosen({ ballot: FIRST_BALLOT, value: 'north' }),
  ...t.coach.requestedValue,
  drawRisk(self, context, option) {
    if (option === 'wait') return drawSilence(self, context, t)
    const proposal = { ballot: FIRST_BALLOT, value: parseGate(option) }
    const columns = [...['A', 'B', 'C'].map(id => columnOf(id, proposal)), ...['D', 'E'].map(unknownColumn)]
    const otherSet = {
      members: ['A', 'B', 'C'],
      color: 'fault',
      label: t.pictures.unrequested({ value: t.gates[proposal.value] }),
    } as const
    return drawBallotTable({ flight, ownId: self.id, columns, otherSet }, context, t)
  },
})

const adoptHighestReport = (t: PlayText): Lesson => ({
  script: [
    {
      set: ({ disk }) => void disk.acceptorStates.push({ flight, promisedBallot: SOUTH_12.ballot, accepted: SOUTH_12 }),
    },
    CLIENT_WANTS_NORTH,
    ...promises('B', SECOND_BALLOT, SOUTH_12),
    ...promises('C', SECOND_BALLOT, WEST_15),
  ],
  rightOption: 'west',
  sequel: isChosen({ ballot: SECOND_BALLOT, value: 'west' }),
  ...t.coach.highestReport,
  drawRisk(self, context, option) {
    if (option === 'wait') return drawSilence(self, context, t)
    const proposal = { ballot: SECOND_BALLOT, value: parseGate(option) }
    return drawBallotTable(twoChosenValues(['A', 'B', 'C', 'D', 'E'], proposal, WEST_15, t), context, t)
  },
})

const keepPromise = (t: PlayText): Lesson => ({
  script: [
    { from: 'D', message: { kind: 'prepare', flight, ballot: NORTH_14.ballot } },
    { from: 'E', message: { kind: 'prepare', flight, ballot: WEST_15.ballot } },
    { act: { kind: 'promise', message: 2 } },
    PAUSE,
    { from: 'D', message: { kind: 'accept', flight, ...NORTH_14 } },
  ],
  rightOption: 'reject',
  sequel: [
    PAUSE,
    { from: 'E', message: { kind: 'accept', flight, ...WEST_15 } },
    PAUSE,
    { act: { kind: 'accept', message: 4, durable: true } },
  ],
  ...t.coach.keepPromise,
  drawRisk: (_self, context) =>
    drawBallotTable(twoChosenValues(['C', 'D', 'A', 'B', 'E'], NORTH_14, WEST_15, t), context, t),
})

export const createCoachLessons = (t: PlayText): Lesson[] => [
  proposeRequestedValue(t),
  adoptHighestReport(t),
  keepPromise(t),
]
