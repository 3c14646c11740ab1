// The mission `election`: one leader per term, with leases. Start reading at protocol.ts.

import { texts } from '#text/missions/election'
import type { ElectionText } from '#text/missions/election'
import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import type { Mission } from '../../sim/model/mission.ts'
import { DEFAULT_FAULT_LIMITS, lastsUpTo } from '../kit/defaults.ts'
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
import { createStory } from './play/story.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { giveHeadStart, timings } from './state.ts'
import type { ElectionTypes } from './state.ts'
import { workload } from './workload.ts'

export const createMission = (t: ElectionText, kit: KitText): Mission<ElectionTypes> =>
  defineMission<ElectionTypes, Mistake>(t, kit, {
    id: 'election',
    version: 11,
    setup: { timings, giveHeadStart },
    protocol,
    workload,
    stages,
    faults: {
      adversary,
      // The extra latency is limited so that old messages do not outlive the round.
      randomLimits: {
        ...DEFAULT_FAULT_LIMITS,
        latency: { ...lastsUpTo(60_000), params: { extraMs: [500, 25_000], spreadMs: [0, 5_000] } },
        rate: { ...lastsUpTo(60_000), params: { perMinute: [6, 60], queue: [0, 12] } },
        'slow-node': { ...lastsUpTo(60_000), params: { workMs: [100, 8_000] } },
      },
      // Leases are safe only if all clocks run at the same rate.
      allowsClockFaults: false,
      suggested: [
        'pause/garbageCollection',
        'pause/stall',
        'latency/slowNotDead',
        'one-way/cannotSend',
        'one-way/cannotReceive',
        'one-way/oneLink',
        'link/leader',
        'power-cut/leader',
        'power-cut/all',
      ],
      buttonParams: { loss: { share: 70 } },
      leaderTracker,
    },
    scoring: {
      centralMistakes: ['noLease'],
      invariants,
      metrics,
      couldCause,
      causedComplaint,
      gravestInvariant: 'election-safety',
      involvedFacts,
      exposedBy: { noLease: ['unheard'], notPersisted: ['forgotten'] },
      replicationProgress: { unit: t.progressUnit, of: disk => disk.term },
    },
    buttons: createButtons(t.buttons),
    lesson: { questionFacts: ['two-believe', 'one-vote', 'leaderless', 'no-stale-serve', 'no-stale-serve'] },
    view: createView(t, kit),
    play: {
      board: (self, context) => drawBoard(self, context, t.play),
      situations: self => listSituations(self, t.play, kit),
      idleStatus: self => describeIdle(self, t.play),
      findContributions: (trace, node) => findContributions(trace, node, t.play),
      coach: () => createCoachLessons(t.play),
      explain: (decision, context) => explainDecision(decision, context, t.play, kit.raft.truth),
    },
    story: createStory({ ...t.story, raft: kit.raft.story }),
  })

export const election = createMission(texts, kitTexts)
export { election as mission }
