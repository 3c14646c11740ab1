// The coach of `lease`, with three lessons for each role. A worker declines work late in its lease, wakes from a pause,
// and is fenced off after a pause that follows its check. The lock service waits during a lease and its drift margin,
// and grants an expired lock. The file server accepts the highest token, and rejects one that a write or a read has
// made stale.

import type { PlayText } from '#text/missions/lease'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CoachLesson, ScriptStep } from '../../../sim/model/view/play.ts'
import { PAUSE } from '../../kit/play.ts'
import { currentBatch } from '../queries.ts'
import { fileServerId, lockServiceId, nodesWithRole } from '../state.ts'
import type { LeaseTypes, Message, Role, Self } from '../state.ts'
import { drawFence, fencePictureOf, withDecision } from './fence.ts'
import { drawTimeline } from './timeline.ts'
import type { Bar, Timeline } from './timeline.ts'

type Step = ScriptStep<LeaseTypes>
type Lesson = CoachLesson<LeaseTypes>

const LEASE_MS = 36_000
const TOKEN = 7
const COUNT = 141

const leaseFrom = (fromMs: number, token: number, isFaulty = false): Bar => ({
  fromMs,
  toMs: fromMs + LEASE_MS,
  token,
  isFaulty,
})

const riskOf =
  (t: PlayText, picture: (self: Self) => Omit<Timeline, 'ownId'>): Lesson['drawRisk'] =>
  (self, context) =>
    drawTimeline({ ownId: self.id, ...picture(self) }, context, t.board)

// Worker. With A as a worker, B is the lock service and D the file server.

const fromFile = (message: Message): Step[] => [PAUSE, { from: 'D', message }]

/** The id of an ACQUIRE is a time on the node's clock, which a script does not know. So the lease is set directly. */
const holdLease = (token: number): Step => ({
  set({ memory, clockMs }) {
    memory.acquireId = null
    memory.lastSentAtMs = clockMs
    memory.lease = {
      token,
      expiresAtMs: clockMs + LEASE_MS - 2_000,
      durationMs: LEASE_MS,
      cachedCount: null,
      batch: null,
    }
  },
})
const readFile = (token: number, count: number): Step[] => [
  holdLease(token),
  ...fromFile({ kind: 'read-reply', token, count, lastWrite: null }),
  PAUSE,
]
const request: Step = { request: { kind: 'increment', dependencies: [] } }
const beginWork: Step[] = [request, ...readFile(TOKEN, COUNT), { act: { kind: 'begin-batch' } }]
const pause: Step = {
  set(self) {
    self.clockMs += 45_000
    currentBatch(self).finishedAtMs = self.clockMs
  },
}

const rivalOf = ({ id, roles }: Self): NodeId => nodesWithRole('worker', roles).find(other => other !== id) ?? id

const workerLessons = (t: PlayText): Lesson[] => [
  {
    script: [request, ...readFile(TOKEN, COUNT), { afterMs: 29_000 }],
    rightOption: 'acquire',
    sequel: [PAUSE, ...readFile(TOKEN + 2, COUNT + 1)],
    ...t.coach.shortLease,
    drawRisk: riskOf(t, self => ({
      lanes: [
        { id: self.id, note: t.pictures.workDiscarded, bars: [leaseFrom(-33_000, TOKEN, true)] },
        { id: rivalOf(self), bars: [leaseFrom(8_000, TOKEN + 1)] },
      ],
    })),
  },
  {
    script: [...beginWork, pause],
    rightOption: 'acquire',
    sequel: [PAUSE, ...readFile(TOKEN + 2, COUNT + 3)],
    ...t.coach.afterPause,
    drawRisk: riskOf(t, self => ({
      lanes: [
        { id: self.id, note: t.board.paused, bars: [leaseFrom(-49_000, TOKEN)] },
        { id: rivalOf(self), bars: [leaseFrom(-8_000, TOKEN + 1)] },
        { id: fileServerId(self.roles), content: t.pictures.file({ count: COUNT + 3, fence: TOKEN + 1 }) },
      ],
      write: { from: self.id, count: COUNT + 1, atMs: 0, isFaulty: true },
    })),
  },
  {
    script: [...beginWork, { afterMs: 5_000 }],
    rightOption: 'write',
    sequel: [
      pause,
      PAUSE,
      { act: { kind: 'send-write' } },
      ...fromFile({ kind: 'stale-token', token: TOKEN, fence: TOKEN + 1 }),
    ],
    ...t.coach.pausedAfterCheck,
    drawRisk: riskOf(t, self => ({
      lanes: [
        {
          id: self.id,
          note: t.pictures.workDiscarded,
          bars: [{ fromMs: -9_000, toMs: 0, token: TOKEN, isFaulty: true }, leaseFrom(28_000, TOKEN + 2)],
        },
        { id: rivalOf(self), bars: [{ fromMs: 2_000, toMs: 26_000, token: TOKEN + 1 }] },
      ],
    })),
  },
]

// Lock service. With A as the lock service, B and D are workers.

const asks = (from: NodeId, sentAtMs = 0): Step => ({ from, message: { kind: 'acquire', acquireId: 0, sentAtMs } })
const grantedToB: Step[] = [asks('B'), { afterMs: 7_000 }, asks('D')]
/** D is queued, and retries until B has had the lock for 37 s. */
const inDriftMargin: Step[] = [
  ...grantedToB,
  ...[1, 2, 3].flatMap(attempt => [{ afterMs: 10_000 }, asks('D', attempt)]),
]

const lockLessons = (t: PlayText): Lesson[] => [
  {
    script: grantedToB,
    rightOption: 'wait',
    sequel: [{ afterMs: 2_000 }, { from: 'B', message: { kind: 'release', token: 1 } }, PAUSE],
    ...t.coach.validLease,
    drawRisk: riskOf(t, () => ({
      lanes: [
        { id: 'B', bars: [leaseFrom(-7_000, 1)] },
        { id: 'D', note: t.pictures.twoHolders, bars: [leaseFrom(0, 2, true)] },
      ],
    })),
  },
  {
    script: inDriftMargin,
    rightOption: 'wait',
    sequel: [PAUSE, PAUSE, PAUSE],
    ...t.coach.driftMargin,
    drawRisk: riskOf(t, () => ({
      lanes: [
        { id: 'B', note: t.pictures.slowClock, bars: [{ fromMs: -37_000, toMs: 2_500, token: 1 }] },
        { id: 'D', note: t.pictures.twoHolders, bars: [leaseFrom(0, 2, true)] },
      ],
    })),
  },
  {
    script: [...inDriftMargin, { afterMs: 5_000 }],
    rightOption: 'grant-next',
    sequel: [PAUSE],
    ...t.coach.regrant,
    drawRisk: riskOf(t, self => ({
      lanes: [
        { id: lockServiceId(self.roles), content: t.pictures.waitsForRelease },
        { id: 'B', fault: 'crashed', bars: [leaseFrom(-42_000, 1)] },
        { id: 'D', note: t.pictures.waitsForever },
      ],
    })),
  },
]

// File server. With A as the file server, B and C are workers.

const reads = (from: NodeId, token: number): Step => ({ from, message: { kind: 'read', token } })
const writes = (from: NodeId, token: number, count: number): Step => ({
  from,
  message: { kind: 'write', token, count },
})
const secondReader: Step[] = [
  { set: ({ disk }) => void (disk.count = COUNT) },
  reads('B', TOKEN),
  reads('C', TOKEN + 1),
]
const secondWriter: Step[] = [...secondReader, writes('C', TOKEN + 1, COUNT + 3)]

function fileLessons(t: PlayText): Lesson[] {
  const drawRisk: Lesson['drawRisk'] = (self, context, option) =>
    drawFence(withDecision(fencePictureOf(self, context.situation), option !== 'reject'), context, t.board)
  return [
    { script: secondWriter, rightOption: 'accept-write', sequel: [PAUSE], ...t.coach.equalToken, drawRisk },
    {
      script: [...secondWriter, { act: { kind: 'accept-write', message: 3 } }, writes('B', TOKEN, COUNT + 1)],
      rightOption: 'reject',
      sequel: [PAUSE],
      ...t.coach.staleToken,
      drawRisk,
    },
    {
      script: [...secondReader, writes('B', TOKEN, COUNT + 1)],
      rightOption: 'reject',
      sequel: [PAUSE],
      ...t.coach.newerRead,
      drawRisk,
    },
  ]
}

export const createCoachLessons = (role: Role, t: PlayText): Lesson[] =>
  ({ worker: workerLessons, lock: lockLessons, file: fileLessons })[role](t)
