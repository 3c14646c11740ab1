// The mission `quorum-store`: replicated registers with read and write quorums. Start reading at protocol.ts.

import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import { texts } from '#text/missions/quorum-store'
import type { QuorumStoreText } from '#text/missions/quorum-store'
import type { Mission } from '../../sim/model/mission.ts'
import { majorityOf } from '../../sim/model/types.ts'
import { FAULT_LIMITS_WITH_CLOCKS } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { adversary } from './adversary.ts'
import { couldCause, involvedFacts, missedMessages } from './blame.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { createButtons } from './play/cards.ts'
import { createView } from './play/describe.ts'
import { createPlay } from './play/index.ts'
import { lesson } from './play/lesson.ts'
import { createStory } from './play/story.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { timings } from './state.ts'
import type { QuorumStoreTypes } from './state.ts'
import { workload } from './workload.ts'

/** The range of R and of W. The default is a majority. */
const quorumSizeRange = { min: 1, max: (nodes: number) => nodes, defaultValue: majorityOf }

export const createMission = (t: QuorumStoreText, kit: KitText): Mission<QuorumStoreTypes> =>
  defineMission<QuorumStoreTypes, Mistake>(t, kit, {
    id: 'quorum-store',
    version: 11,
    setup: {
      nodes: { min: 3, defaultCount: 5, max: 7 },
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
      suggested: ['one-way', 'slow-node', 'power-cut'],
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
        noOverlap: [{ missed: missedMessages }],
        clockVersion: ['clock'],
        notPersisted: ['forgotten'],
      },
      replicationProgress: {
        unit: t.progressUnit,
        of: disk => Object.values(disk.registers).reduce((sum, { version: [counter] }) => sum + counter, 0),
      },
    },
    buttons: createButtons(t.buttons),
    lesson,
    view: createView(t, kit),
    play: createPlay(t),
    story: createStory(t.story),
  })

export const quorumStore = createMission(texts, kitTexts)
export { quorumStore as mission }
