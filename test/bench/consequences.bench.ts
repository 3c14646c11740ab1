// Checks that each central mistake usually harms a client, and that faultless play does not. Scripted students press
// the real cards at 8 s a card: as a class of five in the first two stages, alone in the self-paced rounds, and alone
// with a running clock, as for homework. `test/shared/missions/consequences.ts` describes a trial. The
// cooperative stages of a class have their goals in `cooperative.bench.ts`.

import { HOMEWORK_STAGE } from '#shared/lesson/homework/round.ts'
import { selfPacedStagesOf } from '#shared/recording/solo-round.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { BEGINNER_PACE_MS, classRound } from '../shared/missions/card-students.ts'
import type { DecisionCardRoundOptions } from '../shared/missions/card-students.ts'
import { measureConsequences } from '../shared/missions/consequences.ts'
import type { Trial } from '../shared/missions/consequences.ts'
import type { Metric } from './baseline.ts'
import { cooperativeStagesOf, isCoreMission, parsePlayCommand, percentOf, report } from './command.ts'

const { command, missions, seeds } = parsePlayCommand('consequences', 20)

const HARMFUL_PERCENT_MIN = { core: 60, other: 40 }
const TRIALS_PER_ROUND = 2

const SETTINGS: Record<string, (mission: Mission, seed: number) => DecisionCardRoundOptions[]> = {
  'in a class': (mission, seed) =>
    (['guided', 'unguided'] as const)
      .filter(stage => !cooperativeStagesOf(mission).includes(stage))
      .map(stage => classRound(mission, stage, seed)),
  alone: (mission, seed) => selfPacedStagesOf(mission).map(stage => ({ seed, stage, isSolo: true, isSelfPaced: true })),
  'in homework': (_mission, seed) => [{ seed, stage: HOMEWORK_STAGE, isSolo: true }],
}

function measure(mission: Mission) {
  const cells = Object.entries(SETTINGS).map(([setting, roundsOf]) => ({
    setting,
    rounds: seeds
      .flatMap(seed => roundsOf(mission, seed))
      .map(options => measureConsequences(mission, { ...options, paceMs: BEGINNER_PACE_MS }, TRIALS_PER_ROUND)),
  }))
  const tally = (trials: readonly Trial[]) => ({
    count: trials.length,
    percent: Math.floor(percentOf(trials, ({ isHarmful }) => isHarmful)),
  })
  return {
    mission: mission.id,
    goal: HARMFUL_PERCENT_MIN[isCoreMission(mission) ? 'core' : 'other'],
    falseComplaints: cells.flatMap(({ rounds }) => rounds.flatMap(({ falseComplaints }) => falseComplaints)).length,
    rows: mission.scoring.centralMistakes.map(code => ({
      name: `${mission.id}, ${code}`,
      cells: cells.map(({ setting, rounds }) => ({
        setting,
        isPlayed: rounds.length > 0,
        ...tally(rounds.flatMap(({ trials }) => trials).filter(({ mistake }) => mistake.code === code)),
      })),
    })),
  }
}

const results = missions.map(measure)
report(command, {
  data: { results },
  table: [
    ['central mistake', ...Object.keys(SETTINGS)],
    ...results.flatMap(({ rows }) =>
      rows.map(({ name, cells }) => [
        name,
        ...cells.map(({ isPlayed, count, percent }) =>
          !isPlayed ? 'cooperative' : count === 0 ? 'not offered' : `${percent}% of ${count}`,
        ),
      ]),
    ),
  ],
  notes: [`${seeds.length} seeds a stage, and up to ${TRIALS_PER_ROUND} trials for each seed and mistake.`],
  metrics: results.flatMap(({ mission, goal, falseComplaints, rows }): Metric[] => [
    ...rows.flatMap(({ name, cells }) =>
      cells
        // A student alone does not play every role.
        .filter(({ setting, isPlayed, count }) => count > 0 || (isPlayed && setting === 'in a class'))
        .map(({ setting, percent }): Metric => ({
          name: `${name}: harmful ${setting}, %`,
          value: percent,
          better: 'higher',
          goal,
        })),
    ),
    { name: `${mission}: complaints if faultless`, value: falseComplaints, goal: 0 },
  ]),
})
