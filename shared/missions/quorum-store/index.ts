// The mission `quorum-store`: replicated registers with read and write quorums. Start reading at protocol.ts.

import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import { texts } from '#text/missions/quorum-store'
import type { QuorumStoreText } from '#text/missions/quorum-store'
import type { Mission } from '../../sim/model/mission.ts'
import { majorityOf } from '../../sim/model/types.ts'
import { sumBy } from '../../util/arithmetic.ts'
import { FAULT_LIMITS_WITH_CLOCKS } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { adversary } from './adversary.ts'
import { couldCause, involvedFacts, missedMessages } from './blame.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { drawBoard } from './play/board.ts'
import { createButtons, describeIdle, listSituations } from './play/cards.ts'
import { createCoachLessons, createReplicaLessons } from './play/coach.ts'
import { findContributions } from './play/contributions.ts'
import { createView } from './play/describe.ts'
import { explainDecision } from './play/explain.ts'
import { createStory } from './play/story.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { timings } from './state.ts'
import type { QuorumStoreTypes } from './state.ts'
import { workload } from './workload.ts'

/** The range of R and of W. The default is a majority. */
const quorumSizeRange = { min: 1, max: (nodes: number) => nodes, defaultValue: majorityOf }

/**
 * A table for the instructor's runbook: the median and the 99th percentile of read latency, and then of write latency,
 * in seconds. It covers each R and W with R + W = N + 1, for five correct bots without faults.
 * `test/shared/missions/quorum-store/latency.integration.test.ts` repeats the measurement.
 */
const LATENCY_BY_QUORUM_SIZES: readonly (readonly [quorums: string, ...seconds: string[]])[] = [
  ['1, 5', '7', '10', '7', '10'],
  ['2, 4', '10', '13', '10', '13'],
  ['3, 3', '5', '12', '10', '13'],
  ['4, 2', '6', '11', '10', '13'],
  ['5, 1', '7', '10', '7', '11'],
]

export const createMission = (t: QuorumStoreText, kit: KitText): Mission<QuorumStoreTypes> =>
  defineMission<QuorumStoreTypes, Mistake>(t, kit, {
    id: 'quorum-store',
    version: 13,
    setup: {
      timings,
      parameters: {
        readQuorum: { label: t.buttons.readQuorumField, ...quorumSizeRange },
        writeQuorum: { label: t.buttons.writeQuorumField, ...quorumSizeRange },
      },
    },
    protocol,
    workload,
    stages,
    // The safety of the correct protocol does not depend on clocks.
    faults: {
      adversary,
      randomLimits: FAULT_LIMITS_WITH_CLOCKS,
      allowsClockFaults: true,
      suggested: [
        'one-way/cannotSend',
        'one-way/cannotReceive',
        'one-way/oneLink',
        'slow-node/overloaded',
        'power-cut/leader',
        'power-cut/all',
      ],
    },
    scoring: {
      centralMistakes: ['noWriteBack', 'earlyAck', 'earlyRead'],
      invariants,
      metrics,
      couldCause,
      involvedFacts,
      subjectOf: ({ operation, message }) => operation?.key ?? (message && 'key' in message ? message.key : undefined),
      exposedBy: {
        earlyRead: [{ missed: missedMessages }],
        earlyVersion: [{ missed: missedMessages }],
        earlyAck: [{ missed: missedMessages }],
        noWriteBack: [{ missed: missedMessages }],
        keptOlder: [{ missed: missedMessages }],
        overwroteNewer: [{ missed: missedMessages }],
        noOverlap: [{ missed: missedMessages }],
        notPersisted: ['forgotten'],
      },
      replicationProgress: {
        unit: t.progressUnit,
        of: disk => sumBy(Object.values(disk.registers), ({ version: [counter] }) => counter),
      },
    },
    buttons: createButtons(t.buttons),
    lesson: {
      questionFacts: ['linearizable', 'quorum-before-ack', 'read-time', 'no-lost-write'],
      cueRows: { healed: LATENCY_BY_QUORUM_SIZES },
    },
    view: createView(t, kit),
    play: {
      board: (self, context) => drawBoard(self, context, t.play),
      situations: self => listSituations(self, t.play),
      idleStatus: (self, situation) => describeIdle(self, situation ?? null, t.play),
      findContributions: (trace, node) => findContributions(trace, node, t.play),
      coach: () => createCoachLessons(t.play),
      cooperativeCoach: () => createReplicaLessons(t.play),
      explain: (decision, context) => explainDecision(decision, context, t.play),
    },
    story: createStory(t.story),
  })

export const quorumStore = createMission(texts, kitTexts)
export { quorumStore as mission }
