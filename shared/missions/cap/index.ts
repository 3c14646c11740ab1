// The mission `cap`: consistency against availability, in a bank and a chat. Start reading at protocol.ts.

import { texts } from '#text/missions/cap'
import type { CapText } from '#text/missions/cap'
import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import type { ClusterParameter, Mission } from '../../sim/model/mission.ts'
import type { LatencyDistribution } from '../../sim/model/types.ts'
import { sum } from '../../util/arithmetic.ts'
import { DEFAULT_FAULT_LIMITS } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { adversary } from './adversary.ts'
import { causedComplaint, couldCause, involvedFacts, missedMessages, subjectOf } from './incident.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { drawPicture } from './play/board.ts'
import { createButtons, describeIdle, listSituations } from './play/cards.ts'
import { createCoachLessons } from './play/coach.ts'
import { createView } from './play/describe.ts'
import { explainDecision } from './play/explain.ts'
import { livePicture } from './play/picture.ts'
import { createStory } from './play/story.ts'
import { protocol, versionVectorOf } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { DEFAULT_PRICES, timings } from './state.ts'
import type { CapTypes, Prices } from './state.ts'
import { workload } from './workload.ts'

/** The highest price that a class can set for a refusal or for a balance marked as possibly stale. */
const PRICE_MAX = 10

/**
 * Half the usual latency. A "confirmed" balance needs a round trip during which no peer deposits or pays, and at the
 * usual latency too few round trips fit into a client's timeout.
 */
const latency: LatencyDistribution = { shape: 'log-normal', medianMs: 1_250, minMs: 750, maxMs: 3_000 }

const priceParameter = (t: CapText, name: keyof Prices): ClusterParameter => ({
  label: t.prices[name],
  min: 0,
  max: () => PRICE_MAX,
  defaultValue: () => DEFAULT_PRICES[name],
})

export const createMission = (t: CapText, kit: KitText): Mission<CapTypes> =>
  defineMission<CapTypes, Mistake>(t, kit, {
    id: 'cap',
    version: 6,
    setup: {
      timings,
      latency,
      parameters: {
        refusalPrice: priceParameter(t, 'refusalPrice'),
        markedBalancePrice: priceParameter(t, 'markedBalancePrice'),
      },
    },
    protocol,
    workload,
    stages,
    // Only a node's clock decides when it gossips, so a clock fault could delay convergence.
    faults: {
      adversary,
      randomLimits: DEFAULT_FAULT_LIMITS,
      allowsClockFaults: false,
      suggested: [
        'one-way/cannotSend',
        'one-way/cannotReceive',

        'pause/garbageCollection',
        'pause/stall',
        'duplicate/everywhere',
      ],
    },
    scoring: {
      centralMistakes: ['unconfirmedBalance'],
      invariants,
      metrics,
      couldCause,
      involvedFacts,
      subjectOf,
      causedComplaint,
      exposedBy: { unconfirmedBalance: [{ missed: missedMessages }], replyBeforePost: [{ missed: missedMessages }] },
      replicationProgress: {
        unit: t.progressUnit,
        of: ({ ledgers }) => sum(Object.values(versionVectorOf(ledgers))),
      },
    },
    buttons: createButtons(t.buttons),
    lesson: {
      questionFacts: ['unpaid', 'fresh-or-marked', 'marked', 'chat-open', 'no-overdraft', 'reply-after-parent'],
    },
    view: createView(t),
    play: {
      board: (self, context) => drawPicture(livePicture(self, context, t.play), context, t.play),
      situations: self => listSituations(self, t.play),
      idleStatus: (self, situation) => describeIdle(self, situation ?? null, t.play),
      coach: () => createCoachLessons(t.play),
      explain: (decision, context) => explainDecision(decision, context, t.play),
    },
    story: createStory(t.story),
  })

export const cap = createMission(texts, kitTexts)
export { cap as mission }
