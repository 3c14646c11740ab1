// The coach of `replicated-log`: the consistency check, truncation at a conflict, and waiting for a majority.

import type { PlayText } from '#text/missions/replicated-log'
import type { CoachLesson, ScriptStep } from '../../../sim/model/view/play.ts'
import { PAUSE, receiveAfterPause } from '../../kit/play.ts'
import { createDisk } from '../positions/logs.ts'
import type { EntryId, ReplicatedLogTypes } from '../state.ts'
import { cellsOf, drawGrid } from './grid.ts'
import type { Row } from './grid.ts'

type Step = ScriptStep<ReplicatedLogTypes>
type Lesson = CoachLesson<ReplicatedLogTypes>

/** Every lesson starts with this many committed entries of term 1. */
const COMMITTED = 2

/** Gives the node a log whose entries have these terms. */
const holds = (terms: readonly number[]): Step => ({
  set(self) {
    self.disk = createDisk(terms, Math.max(...terms), null)
    self.memory.commitIndex = COMMITTED
    self.memory.lastApplied = COMMITTED
  },
})

/** B, the leader of `term`, sends one entry, which writes `value`. */
const leaderSends = (term: number, prevLog: EntryId, entriesTerm: number, value: number): Step => ({
  from: 'B',
  message: {
    kind: 'append-entries',
    term,
    prevLog,
    entriesTerm,
    commands: [{ kind: 'write', client: 1, seq: value, key: 'x', value }],
    leaderCommit: COMMITTED,
  },
})

const acknowledges = (from: string): Step[] =>
  receiveAfterPause(from, { kind: 'append-accepted', term: 2, matchIndex: 3 })

/** What could follow a wrong option: the terms of each log, in seat order, and the index at which they go wrong. */
interface Risk {
  logs: readonly (readonly number[])[]
  leader: string
  index: number
  label: string
}

const drawRiskOf =
  ({ logs, leader, index, label }: Risk, t: PlayText): Lesson['drawRisk'] =>
  (self, context) => {
    const rows = [self.id, ...self.peers].map((id, seat): Row => {
      const cellAt = cellsOf(createDisk(logs[seat] ?? [], 0, null).log, COMMITTED)
      return {
        id,
        style: seat === 0 ? { state: 'own', label: t.board.you } : { state: 'known' },
        isLeader: id === leader,
        cellAt(at) {
          const cell = cellAt(at)
          return cell && { ...cell, command: undefined }
        },
      }
    })
    const highlight = { index, label, frames: [{ index, from: 0, to: 1 }], color: 'fault' } as const
    return drawGrid(
      { title: t.pictures.risk, rows, lastIndex: index, pinned: [], commitIndex: COMMITTED, highlight },
      context,
      t,
    )
  }

const fourTimes = (terms: readonly number[]): (readonly number[])[] => [terms, terms, terms, terms]

export const createCoachLessons = (t: PlayText): Lesson[] => [
  {
    script: [holds([1, 1, 1]), leaderSends(2, { index: 4, term: 1 }, 2, 8)],
    rightOption: 'reject',
    sequel: [
      PAUSE,
      leaderSends(2, { index: 3, term: 1 }, 1, 5),
      { act: { kind: 'accept', message: 2 } },
      PAUSE,
      leaderSends(2, { index: 4, term: 1 }, 2, 8),
      { act: { kind: 'accept', message: 3 } },
    ],
    ...t.coach.consistencyCheck,
    drawRisk: drawRiskOf(
      { logs: [[1, 1, 1, 2], ...fourTimes([1, 1, 1, 1, 2])], leader: 'B', index: 4, label: t.pictures.logsDiffer },
      t,
    ),
  },
  {
    script: [holds([1, 1, 2, 2]), leaderSends(3, { index: 2, term: 1 }, 3, 7)],
    rightOption: 'truncate-and-accept',
    sequel: [PAUSE],
    ...t.coach.conflict,
    drawRisk: drawRiskOf(
      { logs: [[1, 1, 2, 2], ...fourTimes([1, 1, 3])], leader: 'B', index: 3, label: t.pictures.logsDiffer },
      t,
    ),
  },
  {
    script: [
      holds([1, 1]),
      { act: { kind: 'start-election' } },
      ...['B', 'C'].map((from): Step => ({ from, message: { kind: 'vote', term: 2, granted: true } })),
      ...acknowledges('B'),
    ],
    rightOption: 'wait',
    sequel: [...acknowledges('C'), PAUSE, { act: { kind: 'commit', index: 3 } }],
    ...t.coach.majority,
    drawRisk: drawRiskOf(
      {
        logs: [
          [1, 1, 2],
          [1, 1, 2],
          [1, 1, 3],
          [1, 1, 3],
          [1, 1, 3],
        ],
        leader: 'C',
        index: 3,
        label: t.board.committedLost,
      },
      t,
    ),
  },
]
