// The mission `lease`: a distributed lock with leases and fencing tokens. Start reading at protocol.ts.

import { texts as kitTexts } from '#text/missions/kit'
import type { FactOf } from '../../sim/model/facts.ts'
import type { KitText } from '#text/missions/kit'
import { texts } from '#text/missions/lease'
import type { LeaseText } from '#text/missions/lease'
import type { LockTracker } from '../../sim/model/mission-model.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { DEFAULT_FAULT_LIMITS } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { adversary, HOLD_MS_MAX } from './adversary.ts'
import { causedComplaint, couldCause, findDuplicate, findFaultyClock, findPause, involvedFacts } from './blame.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { drawBoard } from './play/board.ts'
import { createButtons, describeIdle, listSituations } from './play/cards.ts'
import { createCoachLessons } from './play/coach.ts'
import { createView } from './play/describe.ts'
import { costOf, explainDecision } from './play/explain.ts'
import { createStory } from './play/story.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { assignRoles, parseRole, timings } from './state.ts'
import type { LeaseTypes } from './state.ts'
import { workload } from './workload.ts'

interface LockTrackerState {
  holder: NodeId | null
  /** The worker that was granted the lock and has not released it, followed by those that wait for it. */
  queue: NodeId[]
  isWorking: boolean
  hasCheckedLease: boolean
  /** The number of holders that have been paused while they were working. */
  pauseCount: number
  acceptedWriteCount: number
  /** Set from a pause until clients are served again. No holder is paused meanwhile, or a slow class would starve. */
  isRecovering: boolean
  /** The workers that have begun a batch manually, and so must be played by students. */
  students: { [node: NodeId]: true }
  everPaused: { [node: NodeId]: true }
}

function queueAfter(queue: NodeId[], { node, to, body }: FactOf<'sent'>): NodeId[] {
  if (body.kind === 'granted') return [to, ...queue.slice(1).filter(other => other !== to)]
  if (body.kind === 'release') return queue.filter(other => other !== node)
  return body.kind === 'queued' && !queue.includes(to) ? [...queue, to] : queue
}

/** Students first see the lock work. From then on, the file also has a write that a stale one can erase. */
const WRITES_BEFORE_FAULTS = 2

/**
 * Tracks the lock holder for the fault plan. If students play workers, the plan waits for one of them, preferably one
 * who has not been paused yet. A fault that hit a bot would deprive them of the experience that the mission is about.
 * From the first pause until the second, faults wait for the moment between a check and the send.
 */
const lockTracker: LockTracker = {
  init: (): LockTrackerState => ({
    holder: null,
    queue: [],
    isWorking: false,
    hasCheckedLease: false,
    pauseCount: 0,
    acceptedWriteCount: 0,
    isRecovering: false,
    students: {},
    everPaused: {},
  }),
  fold(state: LockTrackerState, fact) {
    if (fact.kind === 'sent') state.queue = queueAfter(state.queue, fact)
    if (fact.kind === 'paused') state.isRecovering = true
    if (fact.kind === 'replied' && fact.reply.kind === 'incremented') state.isRecovering = false
    if (fact.kind === 'seat-changed') delete state.students[fact.node]
    if (fact.kind === 'paused') state.everPaused[fact.node] = true
    if (fact.kind === 'paused' && fact.node === state.holder && state.isWorking) state.pauseCount++
    if ((fact.kind === 'paused' || fact.kind === 'crashed') && fact.node === state.holder) {
      state.isWorking = false
      state.hasCheckedLease = false
    }
    if (fact.kind !== 'acted') return
    const { node, rule, action } = fact
    if (action.kind === 'begin-batch' && rule === null) state.students[node] = true
    if (action.kind === 'accept-write') state.acceptedWriteCount++
    if (action.kind === 'accept-grant') state.holder = node
    if (node !== state.holder) return
    state.hasCheckedLease = action.kind === 'write'
    state.isWorking = state.pauseCount === 1 ? state.hasCheckedLease : action.kind === 'begin-batch'
  },
  holder: ({ holder }: LockTrackerState) => holder,
  grantee: ({ queue }: LockTrackerState) => queue[0] ?? null,
  hasCheckedLease: ({ hasCheckedLease }: LockTrackerState) => hasCheckedLease,
  isInCriticalSection({ holder, isWorking, isRecovering, acceptedWriteCount, students, everPaused }: LockTrackerState) {
    const neverPaused = Object.keys(students).filter(node => everPaused[node] === undefined)
    const targets = neverPaused.length > 0 ? neverPaused : Object.keys(students)
    return (
      isWorking &&
      !isRecovering &&
      (targets.length === 0 || (targets.includes(holder ?? '') && acceptedWriteCount >= WRITES_BEFORE_FAULTS))
    )
  },
}

export const createMission = (t: LeaseText, kit: KitText): Mission<LeaseTypes> =>
  defineMission<LeaseTypes, Mistake>(t, kit, {
    id: 'lease',
    version: 9,
    setup: {
      nodes: { min: 4, defaultCount: 5, max: 7 },
      timings,
      assignRoles,
      // Faster than the default, because one turn with the lock takes six messages and all other workers wait for it.
      latency: { shape: 'log-normal', medianMs: 900, minMs: 700, maxMs: 1_200 },
    },
    protocol,
    workload,
    stages,
    faults: {
      adversary,
      adversaryHoldMsMax: HOLD_MS_MAX,
      // Random drifts stay well within the bound that leases assume. Only an instructor exceeds it.
      randomLimits: { ...DEFAULT_FAULT_LIMITS, 'clock-drift': { params: { msPerSecond: [-20, 20] } } },
      allowsClockFaults: true,
      suggested: ['pause/holder', 'one-way/holder', 'duplicate/everywhere'],
      buttonParams: { loss: { share: 70 }, crash: { nodes: ['holder'] } },
      lockTracker,
    },
    scoring: {
      centralMistakes: ['staleWrite', 'lateWrite', 'cacheWithoutLease', 'earlyGrant'],
      invariants,
      metrics,
      couldCause,
      causedComplaint,
      exposedBy: {
        staleWrite: [{ find: findPause }, { find: findDuplicate }],
        lateWrite: [{ find: findPause }],
        'bounded-drift': [{ find: findFaultyClock }],
      },
      involvedFacts,
    },
    buttons: createButtons(t.buttons),
    lesson: { questionFacts: ['lease-kept', 'fencing-monotonic', 'no-lost-update', 'one-holder'] },
    view: createView(t),
    play: {
      board: (self, context) => drawBoard(self, context, t.play.board),
      situations: self => listSituations(self, t.play.cards),
      idleStatus: self => describeIdle(self, t.play.idle),
      coach: role => createCoachLessons(parseRole(role), t.play),
      explain: (decision, context) => explainDecision(decision, context, t.play),
      costOf,
    },
    story: createStory(t.story),
  })

export const lease = createMission(texts, kitTexts)
export { lease as mission }
