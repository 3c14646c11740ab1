// Checks that a solo round is short, and still has its plot. A faultless student plays each self-paced round through
// the real cards. Every answer counts as a card, also a Wait, and so does each situation of the practice.

import { selfPacedStagesOf } from '#shared/recording/solo-round.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Stage } from '#shared/sim/model/types.ts'
import { SOLO_CARDS_MAX, surveySoloRound } from '../shared/missions/solo-round.ts'
import type { Metric } from './baseline.ts'
import { parsePlayCommand, percentOf, report } from './command.ts'
import { median } from './measure.ts'

const { command, missions, seeds } = parsePlayCommand('solo', 20)

async function measure(mission: Mission, stage: Stage) {
  const rounds = await Promise.all(seeds.map(seed => surveySoloRound(mission, stage, seed)))
  const total = (field: 'metFaultCount' | 'plannedFaultCount'): number =>
    rounds.reduce((sum, round) => sum + round[field], 0)
  return {
    round: `${mission.id}, ${stage}`,
    cardCounts: rounds.map(({ cardCount }) => cardCount),
    percents: {
      'rounds with the central decision': percentOf(rounds, ({ meetsCentral }) => meetsCentral),
      'planned faults met': (100 * total('metFaultCount')) / Math.max(1, total('plannedFaultCount')),
      'rounds with three stars': percentOf(rounds, ({ stars }) => stars === 3),
    },
  }
}

const results = await Promise.all(
  missions.flatMap(mission => selfPacedStagesOf(mission).map(stage => measure(mission, stage))),
)
report(command, {
  data: { results },
  table: [
    ['round', 'fewest cards', 'median', 'most', 'central decision, %', 'faults met, %', 'three stars, %'],
    ...results.map(({ round, cardCounts, percents }) => [
      round,
      ...[Math.min(...cardCounts), median(cardCounts), Math.max(...cardCounts), ...Object.values(percents)].map(value =>
        value.toFixed(0),
      ),
    ]),
  ],
  notes: [`${seeds.length} seeds a round.`],
  metrics: results.flatMap(({ round, cardCounts, percents }): Metric[] => [
    { name: `${round}: most cards`, value: Math.max(...cardCounts), goal: SOLO_CARDS_MAX },
    ...Object.entries(percents).map(([name, value]): Metric => ({
      name: `${round}: ${name}, %`,
      value,
      better: 'higher',
      goal: 95,
    })),
  ]),
})
