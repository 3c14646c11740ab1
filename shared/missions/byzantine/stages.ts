// The stages of `byzantine`. The traitors, who are drawn anew in every round, make most of the plot.

import { LAP_MS } from '../../sim/model/plan.ts'
import type { StagesDefinition } from '../../sim/model/stages.ts'
import { adversaryAround, adversaryBetween, cued, faultBetween, partitionBetween } from '../kit/stages.ts'
import { scoutingArmies as clients } from './adversary.ts'
import { SCHEDULE } from './state.ts'
import type { ByzantineTypes } from './state.ts'

const SUGGESTION_SHIFT_MAX = 15

const startOf = (battle: number): number => (battle - 1) * SCHEDULE.battleMs

const duplicatesIn = (battle: number, from: string) =>
  cued(faultBetween(startOf(battle), startOf(battle + 1), 'duplicate', { from: [from], to: ['all'], share: 100 }), {
    start: 'duplicates',
    end: 'duplicatesOver',
  })

/** A partition breaks synchrony, so it comes late in a class's round, and a battle lost to it is blamed on nobody. */
const partitionIn = (battle: number) =>
  cued(partitionBetween(startOf(battle), startOf(battle) + SCHEDULE.relayDeadlineMs, 'student'), { start: 'partition' })

export const stages: StagesDefinition<ByzantineTypes> = {
  // C is a lieutenant in the first four battles. E commands the third.
  guided: {
    clients,
    seat: 2,
    plans: [
      [adversaryBetween(0, LAP_MS), duplicatesIn(3, 'students-peer')],
      [adversaryBetween(0, LAP_MS), duplicatesIn(4, 'all')],
    ],
  },
  unguided: {
    clients,
    seat: 4,
    homeworkMinutes: () => 5,
    prepareNode({ id, memory }, rng, [student, ...classmates]) {
      if (student !== undefined && student !== id && classmates.length === 0) memory.target = student
      memory.suggestionShift = rng.between('suggestion', '', 1, SUGGESTION_SHIFT_MAX)
    },
    plans: [
      [...adversaryAround(partitionIn(7)), duplicatesIn(2, 'all')],
      [...adversaryAround(partitionIn(6)), duplicatesIn(4, 'students-peer')],
    ],
  },
}
