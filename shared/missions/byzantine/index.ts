// The mission `byzantine`: agreement among generals, one of whom secretly lies. Start reading at protocol.ts.

import { texts } from '#text/missions/byzantine'
import type { ByzantineText } from '#text/missions/byzantine'
import { texts as kitTexts } from '#text/missions/kit'
import type { KitText } from '#text/missions/kit'
import type { Mission } from '../../sim/model/mission.ts'
import type { SecretRoles } from '../../sim/model/secret-roles.ts'
import { DEFAULT_FAULT_LIMITS } from '../kit/defaults.ts'
import { defineMission } from '../kit/define-mission.ts'
import { adversary } from './adversary.ts'
import { causedComplaint, couldCause, findCrash, findMissedMessage, involvedFacts, subjectOf } from './blame.ts'
import { invariants } from './invariants.ts'
import { metrics } from './metrics.ts'
import { drawBoard } from './play/board.ts'
import { createButtons, describeStatus, listSituations } from './play/cards.ts'
import { createCoachLessons } from './play/coach.ts'
import { createView } from './play/describe.ts'
import { explainDecision } from './play/explain.ts'
import { illustrateLimits } from './play/limits.ts'
import { createPositions } from './play/positions.ts'
import { createStory } from './play/story.ts'
import { unmask } from './play/unmask.ts'
import { drawTraitorsInPosition } from './positions.ts'
import { protocol } from './protocol.ts'
import type { Mistake } from './protocol.ts'
import { stages } from './stages.ts'
import { commanderIn, SCHEDULE, timings, TRAITOR } from './state.ts'
import type { ByzantineTypes } from './state.ts'
import { workload } from './workload.ts'

/** In the first battles of a student who plays only with bots: whether the commander lies, or else a lieutenant. */
const COMMANDER_LIES_IN_PRACTICE = [true, false, false, true]

const secretRoles: SecretRoles = {
  periodMs: SCHEDULE.battleMs,
  adversaries: [TRAITOR],
  assign(draw) {
    const { nodes, students, period, stage, isSelfPaced, pick } = draw
    const commander = commanderIn(nodes, period)
    // The commander weighs as much as all lieutenants together, so it is the traitor in about half of the battles.
    // The guided stage raises that, because only under a lying commander can the votes overrule an order.
    const commanderWeight = (nodes.length - 1) * (stage === 'guided' ? 3 : 1)
    const weightOf = (node: string): number => (node === commander ? commanderWeight : 1)
    const commanderLies = students.length === 1 ? COMMANDER_LIES_IN_PRACTICE[period - 1] : undefined
    // A self-paced student is always loyal. A lone student in a class is a loyal lieutenant in the first battles.
    const staysLoyal = (node: string): boolean =>
      students.includes(node) && (isSelfPaced || (commanderLies !== undefined && node !== commander))
    const candidates = nodes.filter(node => !staysLoyal(node))
    const isScripted = commanderLies !== undefined && stage === 'unguided' && !students.includes(commander)
    const planned = isScripted ? candidates.filter(node => (node === commander) === commanderLies) : candidates
    const traitors = drawTraitorsInPosition(draw, commander) ?? [pick(planned, weightOf)]
    return Object.fromEntries(traitors.map(node => [node, TRAITOR]))
  },
}

/** Each row has a number of traitors, and the generals and rounds of messages that it takes without signatures. */
const COST_BY_TRAITORS = [
  ['1', '4', '2'],
  ['2', '7', '3'],
  ['f', '3f + 1', 'f + 1'],
]

export const createMission = (t: ByzantineText, kit: KitText): Mission<ByzantineTypes> =>
  defineMission<ByzantineTypes, Mistake>(t, kit, {
    id: 'byzantine',
    version: 5,
    setup: {
      nodes: { min: 4, defaultCount: 5, max: 7 },
      timings,
      secretRoles,
      positions: createPositions(t.positions),
      // A message and the fsync before it must fit into the 3 s between a phase's last send and its deadline.
      latency: { shape: 'uniform', minMs: 1_500, maxMs: 2_900 },
    },
    protocol,
    workload,
    stages,
    faults: {
      adversary,
      randomLimits: { duplicate: DEFAULT_FAULT_LIMITS.duplicate },
      allowsClockFaults: false,
      suggested: ['duplicate/everywhere', 'reorder/swap', 'reorder/farBehind', 'latency/everywhere'],
    },
    scoring: {
      centralMistakes: ['againstMajority'],
      invariants,
      metrics,
      couldCause,
      causedComplaint,
      subjectOf,
      exposedBy: {
        synchrony: [{ find: findMissedMessage }],
        'no-restart': [{ find: findMissedMessage }, { find: findCrash }],
      },
      involvedFacts,
    },
    buttons: createButtons(t.buttons),
    lesson: {
      questionFacts: ['agreement', 'validity', 'termination'],
      cueRows: { partition: COST_BY_TRAITORS },
    },
    view: createView(t),
    play: {
      board: (self, context) => drawBoard(self, context, t.play.board),
      situations: self => listSituations(self, t.play.cards),
      idleStatus: self => describeStatus(self, t.play.status),
      tallyLabels: t.play.tally,
      resultLabels: t.play.result,
      coach: () => createCoachLessons(t.play),
      explain: (decision, context) => explainDecision(decision, context, t.play),
      reviewsBrokenAssumptions: true,
      illustrate: (facts, context) => [
        unmask(facts, context, t.play.unmask),
        ...illustrateLimits(context.size, context.position, t.play.limits),
      ],
    },
    story: createStory({ ...t.story, orders: t.view.orders }),
  })

export const byzantine = createMission(texts, kitTexts)
export { byzantine as mission }
