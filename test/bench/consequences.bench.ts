// Checks that one unsafe move usually harms a client, and that faultless play does not. Scripted classes of five play
// the first two stages at 3 s a card. One student among bots is measured too, without a goal.
// `test/shared/missions/consequences.ts` describes a trial.

import type { Mission } from '#shared/sim/model/mission.ts'
import { measureConsequences } from '../shared/missions/consequences.ts'
import type { Trial } from '../shared/missions/consequences.ts'
import type { Metric } from './baseline.ts'
import { parsePlayCommand, report } from './command.ts'

const { command, missions, seeds } = parsePlayCommand('consequences', 20)

const CORE_MISSIONS = ['quorum-store', 'heartbeat', 'election', 'logical-clocks']
const HARMFUL_PERCENT_MIN = { core: 60, other: 40 }
const TRIALS_PER_ROUND = 3

const countHarmful = (trials: readonly Trial[]): number => trials.filter(({ isHarmful }) => isHarmful).length
const harmfulPercent = (trials: readonly Trial[]): number => Math.floor((100 * countHarmful(trials)) / trials.length)

function measure(mission: Mission) {
  const play = (stage: 'guided' | 'unguided', isSolo = false) =>
    seeds.map(seed => measureConsequences(mission, { seed, stage, isSolo, paceMs: 3_000 }, TRIALS_PER_ROUND))
  const cells = [play('guided'), play('unguided'), [...play('guided', true), ...play('unguided', true)]]
  const [guided = [], unguided = [], solo = []] = cells.map(rounds => rounds.flatMap(({ trials }) => trials))
  const inClass = [...guided, ...unguided]
  const byMistake = [...new Set(inClass.map(({ mistake }) => mistake.code))].toSorted().map(code => {
    const trials = inClass.filter(({ mistake }) => mistake.code === code)
    return `${code} ${countHarmful(trials)}/${trials.length}`
  })
  return {
    mission: mission.id,
    harmful: harmfulPercent(inClass),
    goal: HARMFUL_PERCENT_MIN[CORE_MISSIONS.includes(mission.id) ? 'core' : 'other'],
    guided: harmfulPercent(guided),
    unguided: harmfulPercent(unguided),
    solo: harmfulPercent(solo),
    falseComplaints: cells.flat().flatMap(({ falseComplaints }) => falseComplaints).length,
    byMistake,
  }
}

const results = missions.map(measure)
report(command, {
  data: { results },
  table: [
    ['mission', 'harmful in stage 1', 'in stage 2', 'by mistake'],
    ...results.map(row => [row.mission, `${row.guided}%`, `${row.unguided}%`, row.byMistake.join(', ')]),
  ],
  notes: [`${seeds.length} seeds a stage, and ${TRIALS_PER_ROUND} trials a seed.`],
  metrics: results.flatMap(({ mission, harmful, goal, solo, falseComplaints }): Metric[] => [
    { name: `${mission}: harmful in a class, %`, value: harmful, better: 'higher', goal },
    { name: `${mission}: harmful alone, %`, value: solo, better: 'higher' },
    { name: `${mission}: complaints if faultless`, value: falseComplaints, goal: 0 },
  ]),
})
