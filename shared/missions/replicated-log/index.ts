// The mission `replicated-log`: Raft's log replication and commit rule. Start reading at protocol.ts.

import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import { texts } from '#text/missions/replicated-log'
import type { ReplicatedLogText } from '#text/missions/replicated-log'
import type { Mission } from '../../sim/model/mission.ts'
import { FAULT_LIMITS_WITH_CLOCKS, switchParameter } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { adversary } from './adversary.ts'
import { causedComplaint, couldCause, involvedFacts } from './blame.ts'
import { invariants } from './invariants.ts'
import { leaderTracker, metrics } from './metrics.ts'
import { drawBoard } from './play/board.ts'
import { createButtons, describeIdle, listSituations } from './play/cards.ts'
import { createCoachLessons } from './play/coach.ts'
import { findContributions } from './play/contributions.ts'
import { createView } from './play/describe.ts'
import { explainDecision } from './play/explain.ts'
import { createPositions } from './play/positions.ts'
import { createStory } from './play/story.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { giveHeadStart, timings } from './state.ts'
import type { ReplicatedLogTypes } from './state.ts'
import { workload } from './workload.ts'

export const createMission = (t: ReplicatedLogText, kit: KitText): Mission<ReplicatedLogTypes> =>
  defineMission<ReplicatedLogTypes, Mistake>(t, kit, {
    id: 'replicated-log',
    version: 6,
    setup: {
      timings,
      giveHeadStart,
      positions: createPositions(t.positions),
      parameters: {
        preVote: switchParameter(t.switches.preVote),
        checkQuorum: switchParameter(t.switches.checkQuorum),
      },
    },
    protocol,
    workload,
    stages,
    // Reads go through the log, so safety does not depend on clocks.
    faults: {
      adversary,
      randomLimits: FAULT_LIMITS_WITH_CLOCKS,
      allowsClockFaults: true,
      suggested: [
        'power-cut/leader',
        'power-cut/all',
        'one-way/cannotSend',
        'one-way/cannotReceive',
        'one-way/oneLink',
        'link/leader',
        'latency/slowNotDead',
        'reorder/swap',
        'reorder/farBehind',
      ],
      buttonParams: { latency: { extraMs: 8_000 } },
      leaderTracker,
    },
    scoring: {
      centralMistakes: ['tooFewReplicas', 'keptConflict'],
      invariants,
      metrics,
      couldCause,
      causedComplaint,
      gravestInvariant: 'election-safety',
      involvedFacts,
      exposedBy: { uncommittedRead: ['unheard'], notPersisted: ['forgotten'] },
      replicationProgress: { unit: t.progressUnit, of: disk => disk.log.length },
    },
    buttons: createButtons(t.buttons),
    lesson: { questionFacts: ['cut-off', 'leader-completeness', 'no-lost-commit', 'linearizable'] },
    view: createView(t, kit),
    play: {
      board: (self, context) => drawBoard(self, context, t.play),
      situations: (self, level) => listSituations(self, level, t.play),
      idleStatus: self => describeIdle(self, t.play.idle),
      findContributions: (trace, node) => findContributions(trace, node, t.play),
      coach: () => createCoachLessons(t.play),
      explain: (decision, context) => explainDecision(decision, context, t.play, kit.raft.truth),
    },
    story: createStory({ ...t.story, command: t.view.command, raft: kit.raft.story }),
  })

export const replicatedLog = createMission(texts, kitTexts)
export { replicatedLog as mission }
