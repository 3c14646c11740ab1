// The mission `lease`: a distributed lock with leases and fencing tokens. Start reading at protocol.ts.

import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import { texts } from '#text/missions/lease'
import type { LeaseText } from '#text/missions/lease'
import type { LockTracker, Mission } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { defineBets } from '../kit/bets.ts'
import { DEFAULT_FAULT_LIMITS } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { createBets } from './play/bets.ts'
import { createButtons } from './play/cards.ts'
import { createView, describeBotAction } from './play/describe.ts'
import { createPlay } from './play/index.ts'
import { createLesson } from './play/lesson.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { assignRoles, timings } from './state.ts'
import type { LeaseTypes } from './state.ts'
import { workload } from './workload.ts'

const holderIsWorking = { kind: 'holder-at-work' } as const
const uniformDelay = { shape: 'uniform', correlation: 0 } as const
const duplicateToFileServer = {
  do: 'fault',
  type: 'duplicate',
  params: { from: ['all'], to: ['file'], share: 100 },
  durationMs: 280_000,
} as const
/** Lasts until the next holder has read the file. */
const pauseHolder = {
  do: 'fault',
  jitterMs: 10_000,
  when: holderIsWorking,
  type: 'pause',
  params: { nodes: ['holder'] },
  durationMs: 40_000,
} as const

/**
 * Throughout the round, each message to the file server arrives three times, and some of the duplicates are slow. They
 * bring it stale tokens without making anyone wait. One holder is paused during its work, until its lease has expired.
 * A later one writes in time, but its write is delayed by 40 s. A third is paused between the check of its lease and
 * the sending of its write. The rest of the round lets the cluster work off its backlog.
 */
const faultPlan: readonly MissionStep[] = [
  { ...duplicateToFileServer, atMs: 0 },
  { ...duplicateToFileServer, atMs: 500 },
  {
    do: 'fault',
    atMs: 1_000,
    jitterMs: 10_000,
    type: 'latency',
    params: { from: ['all'], to: ['file'], ...uniformDelay, extraMs: 34_000, spreadMs: 6_000, share: 40 },
    durationMs: 269_000,
  },
  { ...pauseHolder, atMs: 20_000 },
  {
    do: 'fault',
    atMs: 100_000,
    jitterMs: 10_000,
    when: holderIsWorking,
    type: 'latency',
    params: { from: ['holder'], to: ['file'], ...uniformDelay, extraMs: 40_000, spreadMs: 0, share: 100 },
    durationMs: 30_000,
  },
  { ...pauseHolder, atMs: 170_000, durationMs: 36_000 },
]

interface LockTrackerState {
  holder: NodeId | null
  isWorking: boolean
  /** Whether the latest pause of a holder came during its work, and not after its check. */
  wasWorkInterrupted: boolean
  /** The workers that have requested the lock manually, and so must be played by students. */
  students: { [node: NodeId]: true }
  everPaused: { [node: NodeId]: true }
}

/**
 * Tracks the lock holder for the fault plan. If students play workers, the plan waits for one of them, preferably one
 * who has not been paused yet. A fault that hit a bot would deprive them of the experience that the mission is about.
 * After a pause during the work, and until the next pause, faults wait for the second between a check and the send.
 */
const lockTracker: LockTracker = {
  init: (): LockTrackerState => ({
    holder: null,
    isWorking: false,
    wasWorkInterrupted: false,
    students: {},
    everPaused: {},
  }),
  fold(state: LockTrackerState, fact) {
    if (fact.kind === 'seat-changed') delete state.students[fact.node]
    if (fact.kind === 'paused') state.everPaused[fact.node] = true
    if (fact.kind === 'paused' && fact.node === state.holder && state.isWorking)
      state.wasWorkInterrupted = !state.wasWorkInterrupted
    if ((fact.kind === 'paused' || fact.kind === 'crashed') && fact.node === state.holder) state.isWorking = false
    if (fact.kind !== 'acted') return
    const { node, rule, action } = fact
    if (action.kind === 'acquire' && rule === null) state.students[node] = true
    if (action.kind === 'accept-grant') state.holder = node
    if (node === state.holder) state.isWorking = action.kind === (state.wasWorkInterrupted ? 'write' : 'begin-batch')
  },
  holder: ({ holder }: LockTrackerState) => holder,
  isInCriticalSection({ holder, isWorking, students, everPaused }: LockTrackerState) {
    const neverPaused = Object.keys(students).filter(node => everPaused[node] === undefined)
    const targets = neverPaused.length > 0 ? neverPaused : Object.keys(students)
    return isWorking && (targets.length === 0 || targets.includes(holder ?? ''))
  },
}

export const createMission = (t: LeaseText, kit: KitText): Mission<LeaseTypes> =>
  defineMission<LeaseTypes, Mistake>(t, kit, {
    id: 'lease',
    version: 4,
    setup: {
      nodes: { min: 4, defaultCount: 5, max: 7 },
      timings,
      assignRoles,
      // The file server decides on fencing tokens all the time, whereas a worker spends much of a round in the queue.
      practiceRole: 'file',
      // Faster than the default, because one turn with the lock takes six messages and all other workers wait for it.
      latency: { shape: 'log-normal', medianMs: 1_000, minMs: 700, maxMs: 2_000 },
    },
    protocol,
    workload,
    faults: {
      plan: faultPlan,
      // Random drifts stay well within the bound that leases assume. Only an instructor exceeds it.
      randomLimits: { ...DEFAULT_FAULT_LIMITS, 'clock-drift': { params: { msPerSecond: [-20, 20] } } },
      allowsClockFaults: true,
      lockTracker,
    },
    scoring: {
      invariants,
      metrics,
    },
    buttons: createButtons(t.buttons),
    lesson: createLesson(t.lesson),
    view: createView(t),
    play: createPlay(t.play),
    debrief: {
      bets: defineBets(t.debrief, createBets),
      botLog: (self, action, mistake) => action && describeBotAction(self, action, mistake !== null, t.debrief.botLog),
    },
  })

export const lease = createMission(texts, kitTexts)
export { lease as mission }
