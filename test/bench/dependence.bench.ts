// Measures how much of what a student's node achieves depends on the other students. Five scripted students press the
// real cards at 8 s a card, and no bot stands in. It counts the requests that a student's node serves when all play,
// when that student plays alone, when one classmate is frozen, and when nobody plays.
//
//   dependence = (all - alone) / (all - nobody)
//   kept       = (one frozen - nobody) / (all - nobody)
//
// Extra cards and automatic work do not raise the dependence. A need for unanimity would, but it would keep nothing.
// Without --mission, it measures the four core missions.

import type { Mission } from '#shared/sim/model/mission.ts'
import type { RoundStage } from '#shared/sim/model/types.ts'
import { BEGINNER_PACE_MS, classRound } from '../shared/missions/card-students.ts'
import { measureDependence } from '../shared/missions/cooperation.ts'
import type { Metric } from './baseline.ts'
import { cooperativeStagesOf, isCoreMission, parsePlayCommand, report } from './command.ts'

const { command, missions, seeds } = parsePlayCommand('dependence', 10)

/** An election needs the students' votes in every stage. */
const hasGoals = (mission: Mission, stage: RoundStage): boolean =>
  mission.id === 'election' || cooperativeStagesOf(mission).includes(stage)

const results = (command.opts().mission ? missions : missions.filter(isCoreMission)).flatMap(mission =>
  (['guided', 'unguided'] as const).map(stage => ({
    round: `${mission.id}, ${stage}`,
    hasGoals: hasGoals(mission, stage),
    ...measureDependence(
      mission,
      seeds.map(seed => ({ ...classRound(mission, stage, seed), paceMs: BEGINNER_PACE_MS })),
    ),
  })),
)
report(command, {
  data: { results },
  table: [
    ['round', 'all', 'one frozen', 'alone', 'nobody', 'dependence, %', 'kept, %'],
    ...results.map(({ round, all, oneFrozen, alone, nobody, dependencePercent, keptPercent }) => [
      round,
      ...[all, oneFrozen, alone, nobody].map(count => (count / seeds.length).toFixed(1)),
      ...[dependencePercent, keptPercent].map(percent => String(Math.floor(percent))),
    ]),
  ],
  notes: [`${seeds.length} seeds a row. The counts are the requests that five nodes serve in a round.`],
  metrics: results
    .filter(result => result.hasGoals)
    .flatMap(({ round, dependencePercent, keptPercent }): Metric[] => [
      { name: `${round}: dependence, %`, value: Math.floor(dependencePercent), better: 'higher', goal: 60 },
      { name: `${round}: kept with one frozen, %`, value: Math.floor(keptPercent), better: 'higher', goal: 50 },
    ]),
})
