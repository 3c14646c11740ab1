// The mission `exactly-once`: retries, idempotency keys and a bounded queue. Start reading at protocol.ts.

import { texts } from '#text/missions/exactly-once'
import type { ExactlyOnceText } from '#text/missions/exactly-once'
import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import type { Mission } from '../../sim/model/mission.ts'
import { DEFAULT_FAULT_LIMITS, lastsUpTo } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { adversary } from './adversary.ts'
import { couldCause, exposedBy, involvedFacts, subjectOf } from './blame.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { drawBank } from './play/bank-board.ts'
import { createButtons, describeIdle, listSituations } from './play/cards.ts'
import { createBankLessons, createTillLessons } from './play/coach.ts'
import { createView } from './play/describe.ts'
import { explainDecision } from './play/explain.ts'
import { createStory } from './play/story.ts'
import { drawTill } from './play/till-board.ts'
import { isBank, protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { timings } from './state.ts'
import type { ExactlyOnceTypes } from './state.ts'
import { workload } from './workload.ts'

export const createMission = (t: ExactlyOnceText, kit: KitText): Mission<ExactlyOnceTypes> =>
  defineMission<ExactlyOnceTypes, Mistake>(t, kit, {
    id: 'exactly-once',
    version: 6,
    setup: {
      timings,
      assignRoles: (nodes, turn) => Object.fromEntries(nodes.map((id, seat) => [id, seat === turn ? 'bank' : 'till'])),
    },
    protocol,
    workload,
    stages,
    faults: {
      adversary,
      randomLimits: { ...DEFAULT_FAULT_LIMITS, loss: { ...DEFAULT_FAULT_LIMITS.loss, ...lastsUpTo(90_000) } },
      // A fast clock would shorten the bank's service time.
      allowsClockFaults: false,
      suggested: ['duplicate/everywhere', 'one-way/bank', 'pause/bank'],
      buttonParams: { crash: { nodes: ['bank'] } },
    },
    scoring: {
      centralMistakes: ['newKey', 'missedDuplicate'],
      invariants,
      metrics,
      couldCause,
      // The only complaint without a violation comes from a client that cannot know all its keys, and may be wrong.
      causedComplaint: () => false,
      subjectOf,
      exposedBy,
      involvedFacts,
    },
    buttons: createButtons(t.buttons),
    lesson: {
      questionFacts: ['no-lost-payment', 'no-double-charge', 'charges', 'no-double-charge', 'no-double-charge'],
    },
    view: createView(t),
    play: {
      board: (self, context) => (isBank(self) ? drawBank(self, context, t.play) : drawTill(self, context, t.play)),
      situations: self => listSituations(self, t.play),
      idleStatus: (self, situation = null) => describeIdle(self, situation, t.play),
      coach: role => (role === 'bank' ? createBankLessons(t.play) : createTillLessons(t.play)),
      explain: (decision, context) => explainDecision(decision, context, t.play),
    },
    story: createStory(t.story),
  })

export const exactlyOnce = createMission(texts, kitTexts)
export { exactlyOnce as mission }
