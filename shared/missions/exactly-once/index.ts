// The mission `exactly-once`: retries, idempotency keys and a bounded queue. Start reading at protocol.ts.

import { texts } from '#text/missions/exactly-once'
import type { ExactlyOnceText } from '#text/missions/exactly-once'
import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import type { Mission } from '../../sim/model/mission.ts'
import type { MissionStep } from '../../sim/model/plan.ts'
import { DEFAULT_FAULT_LIMITS, lastsUpTo } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { adversary } from './adversary.ts'
import { couldCause, couldExpose, involvedFacts } from './blame.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { createButtons } from './play/cards.ts'
import { createView } from './play/describe.ts'
import { createPlay } from './play/index.ts'
import { createLesson } from './play/lesson.ts'
import { createStory } from './play/story.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { timings } from './state.ts'
import type { ExactlyOnceTypes } from './state.ts'
import { workload } from './workload.ts'

/** The faults produce, one after another, each reason for which a till can time out. */
const faultPlan: readonly MissionStep[] = [
  // Some first charges are duplicated, and the first responses are lost, so nearly every till soon has a timeout.
  {
    do: 'fault',
    atMs: 1_000,
    jitterMs: 2_000,
    type: 'duplicate',
    params: { from: ['all'], to: ['bank'], share: 40 },
    durationMs: 14_000,
  },
  {
    do: 'fault',
    atMs: 8_000,
    jitterMs: 2_000,
    type: 'one-way',
    params: { from: ['bank'], to: ['all'] },
    durationMs: 14_000,
  },
  // Both charges and responses are lost.
  {
    do: 'fault',
    atMs: 24_000,
    jitterMs: 2_000,
    type: 'loss',
    params: { from: ['all'], to: ['all'], share: 30 },
    durationMs: 42_000,
  },
  // Charges are held back, and then reach the bank all at once.
  {
    do: 'fault',
    atMs: 100_000,
    jitterMs: 10_000,
    type: 'hold',
    params: { from: ['all'], to: ['bank'] },
    durationMs: 28_000,
  },
  // Responses are lost, and the bank crashes before the tills retry.
  {
    do: 'fault',
    atMs: 185_000,
    jitterMs: 5_000,
    type: 'one-way',
    params: { from: ['bank'], to: ['all'] },
    durationMs: 15_000,
  },
  { do: 'fault', atMs: 196_000, jitterMs: 4_000, type: 'crash', params: { nodes: ['bank'] }, durationMs: 10_000 },
  // One till cannot reach the bank.
  {
    do: 'fault',
    atMs: 245_000,
    jitterMs: 10_000,
    type: 'one-way',
    params: { from: ['any-till'], to: ['bank'] },
    durationMs: 35_000,
  },
]

export const createMission = (t: ExactlyOnceText, kit: KitText): Mission<ExactlyOnceTypes> =>
  defineMission<ExactlyOnceTypes, Mistake>(t, kit, {
    id: 'exactly-once',
    version: 4,
    setup: {
      nodes: { min: 3, defaultCount: 5, max: 7 },
      timings,
      assignRoles: (nodes, turn) => Object.fromEntries(nodes.map((id, seat) => [id, seat === turn ? 'bank' : 'till'])),
    },
    protocol,
    workload,
    stages,
    faults: {
      adversary,
      plan: faultPlan,
      randomLimits: { ...DEFAULT_FAULT_LIMITS, loss: { ...DEFAULT_FAULT_LIMITS.loss, ...lastsUpTo(90_000) } },
      // A fast clock would shorten the bank's service time.
      allowsClockFaults: false,
      suggested: ['duplicate', 'one-way', 'slow-node'],
    },
    scoring: {
      centralMistakes: ['newKey', 'missedDuplicate'],
      invariants,
      metrics,
      couldCause,
      couldExpose,
      involvedFacts,
    },
    buttons: createButtons(t.buttons),
    lesson: createLesson(t.lesson),
    view: createView(t),
    play: createPlay(t),
    story: createStory(t.story),
  })

export const exactlyOnce = createMission(texts, kitTexts)
export { exactlyOnce as mission }
