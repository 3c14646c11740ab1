// The coach of `byzantine`: relay faithfully, follow the majority against your order, and wait for a deciding vote.
// In a class, the student then tries out lies as the traitor, without a deadline.

import type { PlayText } from '#text/missions/byzantine'
import { CLOCK_START_MS } from '../../../sim/model/limits.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CoachLesson, ScriptStep } from '../../../sim/model/view/play.ts'
import { PAUSE, receiveAfterPause } from '../../kit/play.ts'
import { opposite, SCHEDULE, TRAITOR } from '../state.ts'
import type { ByzantineTypes, Order, Self } from '../state.ts'
import { expectedByTraitor } from './board.ts'
import { drawOverview, playOut, toAll, withWrongDecision } from './overview.ts'
import type { Messages, Overview } from './overview.ts'

type Step = ScriptStep<ByzantineTypes>
type Lesson = CoachLesson<ByzantineTypes>

const receives = (kind: 'order' | 'relay', from: NodeId, order: Order): Step[] =>
  receiveAfterPause(from, { kind, battle: 1, order, isSigned: false })

/** B commands the first battle. */
const orderedToAttack: Step[] = [
  { set: self => void (self.clockMs = CLOCK_START_MS) },
  ...receives('order', 'B', 'attack'),
]

const afterRelaying: Step[] = [
  ...orderedToAttack,
  { act: { kind: 'relay', order: 'attack' } },
  { afterMs: SCHEDULE.orderDeadlineMs },
  { request: { kind: 'decide', battle: 1 } },
]

/** A commands the second battle. */
const commandsAsTraitor: Step = {
  set: self => void Object.assign(self, { clockMs: CLOCK_START_MS + SCHEDULE.battleMs, secretRole: TRAITOR }),
}

/** Returns the battle in which the commander is the traitor and sends these orders to C, D and E. */
const withLyingCommander = (self: Self, orders: Messages): Overview =>
  playOut(self, { traitors: ['B'], orders: { A: 'attack', ...orders }, relays: {} })

export function createCoachLessons({ board, coach: t }: PlayText): Lesson[] {
  const riskOf =
    (overviewOf: (self: Self, option: string) => Overview): Lesson['drawRisk'] =>
    (self, context, option) =>
      drawOverview(self, overviewOf(self, option), context, board)
  return [
    {
      script: orderedToAttack,
      rightOption: 'attack',
      sequel: ['C', 'D', 'E'].flatMap(id => receives('relay', id, id === 'E' ? 'retreat' : 'attack')),
      ...t.relay,
      drawRisk: riskOf((self, option) =>
        playOut(self, {
          traitors: ['E'],
          orders: toAll(self, 'attack'),
          relays: {
            A: toAll(self, option === 'wait' ? 'silence' : 'retreat'),
            E: { A: 'attack', C: 'attack', D: 'retreat' },
          },
        }),
      ),
    },
    {
      script: [...afterRelaying, ...['C', 'D', 'E'].flatMap(id => receives('relay', id, 'retreat'))],
      rightOption: 'retreat',
      sequel: [PAUSE],
      ...t.majority,
      drawRisk: riskOf((self, option) => {
        const battle = withLyingCommander(self, { C: 'retreat', D: 'retreat', E: 'retreat' })
        return withWrongDecision(battle, self.id, option === 'wait' ? null : 'attack')
      }),
    },
    {
      script: [...afterRelaying, ...receives('relay', 'C', 'attack'), ...receives('relay', 'D', 'retreat')],
      rightOption: 'wait',
      sequel: [...receives('relay', 'E', 'retreat'), PAUSE, { act: { kind: 'decide', request: 1, order: 'retreat' } }],
      ...t.decidingVote,
      drawRisk: riskOf((self, option) => {
        const chosen = option === 'attack' ? 'attack' : 'retreat'
        const battle = withLyingCommander(self, { C: 'attack', D: 'retreat', E: opposite(chosen) })
        return withWrongDecision(battle, self.id, chosen)
      }),
    },
    {
      script: [commandsAsTraitor],
      isClassOnly: true,
      draftKind: 'draft',
      rightOption: 'betray',
      sequel: [PAUSE],
      ...t.traitor,
      otherOptions: { silence: { ...t.traitor.otherOptions.silence, isDetour: true } },
      drawRisk: riskOf(expectedByTraitor),
    },
  ]
}
