// Checks that one unsafe move usually harms a client, and that faultless play does not. Scripted classes of five play
// the first two stages at 3 s a card. One student among bots is measured too, without a threshold. Exits with status 1
// if a mission misses a threshold. `test/shared/missions/consequences.ts` describes a trial.

import type { Mission } from '#shared/sim/model/mission.ts'
import { measureConsequences } from '../shared/missions/consequences.ts'
import type { Trial } from '../shared/missions/consequences.ts'
import { printReport } from './measure.ts'
import { parseMissionArgs } from './sim/mission-args.ts'

const { json, missions, seeds } = parseMissionArgs(20)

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
  const row = {
    mission: mission.id,
    harmful: harmfulPercent(inClass),
    required: HARMFUL_PERCENT_MIN[CORE_MISSIONS.includes(mission.id) ? 'core' : 'other'],
    guided: harmfulPercent(guided),
    unguided: harmfulPercent(unguided),
    solo: harmfulPercent(solo),
    falseComplaints: cells.flat().flatMap(({ falseComplaints }) => falseComplaints).length,
    byMistake,
  }
  return { ...row, ok: row.harmful >= row.required && row.falseComplaints === 0 }
}

const results = missions.map(measure)
const misses = results.filter(({ ok }) => !ok).map(({ mission }) => mission)

printReport(
  json,
  { bench: 'consequences', seeds, results, ok: misses.length === 0 },
  ['mission', 'harmful', 'required', 'stage 1', 'stage 2', 'alone', 'complaints if faultless', 'by mistake'],
  results.map(row => [
    row.mission,
    ...[row.harmful, row.required, row.guided, row.unguided, row.solo].map(percent => `${percent}%`),
    String(row.falseComplaints),
    row.byMistake.join(', '),
  ]),
  [
    '',
    `${seeds.length} seeds a stage, and ${TRIALS_PER_ROUND} trials a seed.`,
    misses.length === 0 ? 'Every mission meets the thresholds.' : `Missed: ${misses.join(', ')}.`,
  ],
)
process.exitCode = misses.length === 0 ? 0 : 1
