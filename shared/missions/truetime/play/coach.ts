// The coach of `truetime`. A write takes `TT.now().latest` as its timestamp, and waits before it commits. A read
// returns the version at its timestamp, which every later write must exceed.

import type { PlayText } from '#text/missions/truetime'
import type { CoachLesson, ScriptStep } from '../../../sim/model/view/play.ts'
import { PAUSE } from '../../kit/play.ts'
import type { Timestamp } from '../clock.ts'
import type { KnownVersion } from '../queries.ts'
import type { TrueTimeTypes } from '../state.ts'
import { drawBoardWith, timelineOf } from './board.ts'
import type { Marker } from './timeline.ts'

type Step = ScriptStep<TrueTimeTypes>
type Lesson = CoachLesson<TrueTimeTypes>

const OLDEST = { value: 30, timestamp: 80 }
const OLD = { value: 40, timestamp: 104 }
const NEW = { value: 50, timestamp: 118 }
const MIDDLE: Timestamp = 114
const READ_AT: Timestamp = 120
/** A timestamp that another node may give out while the student's write is in commit wait, or just before it. */
const RIVAL_AT: Timestamp = 116

/** The interval is [110, 118], and the time masters have answered three polls. */
const prepare: Step = {
  set({ disk, memory, clockMs }) {
    disk.versions = [OLDEST, OLD]
    disk.lastUsed = OLD.timestamp
    memory.bounds = { earliestMs: 110_400, latestMs: 117_600, atMs: clockMs }
    memory.polls = [65_000, 35_000, 5_000].map(agoMs => ({
      sentAtMs: clockMs - agoMs,
      result: { atMs: clockMs - agoMs + 5_000, narrowedByMs: 6_000 },
    }))
    memory.nextPollAtMs = clockMs + 25_000
  },
}

const write: Step = { request: { kind: 'write', key: 'x', value: NEW.value } }
const writeArrives: Step[] = [prepare, write]
const read: Step = { from: 'B', message: { kind: 'read', readId: 'B1', key: 'x', timestamp: READ_AT } }
const inCommitWait: Step[] = [
  ...writeArrives,
  { act: { kind: 'assign', request: 1, source: 'latest' } },
  { afterMs: 4_000 },
]
const waitAndCommit: Step[] = [
  ...Array.from({ length: 6 }, (): Step => ({ afterMs: 1_000 })),
  { act: { kind: 'commit', request: 1 } },
]

/** What a wrong option leads to: the write's version, and the request that goes wrong. */
interface Risk {
  written: KnownVersion
  marker: Omit<Marker, 'color'>
}

const drawRiskOf =
  (riskOf: (option: string) => Risk, t: PlayText): Lesson['drawRisk'] =>
  (self, context, option) => {
    const { written, marker } = riskOf(option)
    const { key, interval } = timelineOf(self, undefined, t.board)
    const versions = [...self.disk.versions.map(version => ({ ...version, isCommitted: true })), written]
    const timeline = {
      key,
      interval,
      versions,
      commitAt: written.timestamp,
      marker: { ...marker, color: 'fault' as const },
    }
    return drawBoardWith(timeline, self, context, t.board)
  }

export const createCoachLessons = (t: PlayText): Lesson[] => [
  {
    script: writeArrives,
    rightOption: 'latest',
    sequel: [],
    ...t.coach.timestamp,
    drawRisk: drawRiskOf(
      option => ({
        written: { value: NEW.value, timestamp: option === 'middle' ? MIDDLE : OLD.timestamp + 1, isCommitted: false },
        marker: { timestamp: RIVAL_AT, label: t.pictures.earlierCommit, isElsewhere: true },
      }),
      t,
    ),
  },
  {
    script: inCommitWait,
    rightOption: 'wait',
    sequel: waitAndCommit,
    ...t.coach.commitWait,
    drawRisk: drawRiskOf(
      () => ({ written: { ...NEW, isCommitted: true }, marker: { timestamp: RIVAL_AT, label: t.pictures.nextRead } }),
      t,
    ),
  },
  {
    script: [prepare, read],
    rightOption: 'newer',
    sequel: [PAUSE, write, { act: { kind: 'assign', request: 1, source: 'after-last' } }],
    ...t.coach.read,
    drawRisk(self, context, option) {
      const label: Marker['label'] =
        option === 'wait' ? t.board.readAt : ({ timestamp }) => t.pictures.returned({ timestamp, value: OLDEST.value })
      const marker: Marker = { timestamp: READ_AT, label, color: 'fault' }
      return drawBoardWith({ ...timelineOf(self, undefined, t.board), marker }, self, context, t.board)
    },
  },
]
