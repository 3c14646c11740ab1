// Checks that the stars are fair in every mission: scripted classes of five play at a human pace, at help level L2,
// under the mission's fault plan. Exits with status 1 if a mission misses a threshold.

import type { Mission } from '#shared/sim/model/mission.ts'
import { playPacedClass } from '../shared/analysis/paced-class.ts'
import { printReport } from './measure.ts'
import { parseMissionArgs } from './sim/mission-args.ts'

const { json, missions, rounds } = parseMissionArgs(50)
const seeds = Array.from({ length: rounds }, (_, index) => index + 1)

/** The thresholds, in percent of rounds. */
const THRESHOLDS = { faultlessAt3sMin: 95, faultlessAt6sMin: 85, recklessAboveMax: 5, idleWithoutStarMin: 95 }

const percentOf = (test: (index: number) => boolean): number =>
  (100 * seeds.filter((_, index) => test(index)).length) / rounds

function measure(mission: Mission) {
  const play = (strategy: string, paceMs: number) =>
    seeds.map(seed => playPacedClass(mission, { seed, paceMs, strategyOf: () => strategy }).watcher.result())
  const at3s = play('good', 3_000)
  const at6s = play('good', 6_000)
  const reckless = play('agreeing', 1_000)
  const idle = play('idle', 3_000)
  const sumOf = (field: 'served' | 'ended'): number => at3s.reduce((sum, result) => sum + result.availability[field], 0)
  const shortfalls = [...at3s, ...at6s].flatMap(({ shortfall }) => shortfall ?? [])
  const row = {
    mission: mission.id,
    faultlessAt3s: percentOf(index => at3s[index]?.stars === 3),
    faultlessAt6s: percentOf(index => at6s[index]?.stars === 3),
    // The reckless class is fast, and is compared with the worse of the two faultless classes on the same seed.
    recklessAbove: percentOf(index => reckless[index]!.stars > Math.min(at3s[index]!.stars, at6s[index]!.stars)),
    idleWithoutStar: percentOf(index => idle[index]?.stars === 0),
    availabilityAt3s: sumOf('ended') === 0 ? null : (100 * sumOf('served')) / sumOf('ended'),
    shortfalls: [...new Set(shortfalls)]
      .map(code => `${code} ${shortfalls.filter(other => other === code).length}`)
      .join(', '),
  }
  const ok =
    row.faultlessAt3s >= THRESHOLDS.faultlessAt3sMin &&
    row.faultlessAt6s >= THRESHOLDS.faultlessAt6sMin &&
    row.recklessAbove <= THRESHOLDS.recklessAboveMax &&
    row.idleWithoutStar >= THRESHOLDS.idleWithoutStarMin
  return { ...row, ok }
}

const results = missions.map(measure)
const misses = results.filter(({ ok }) => !ok).map(({ mission }) => mission)
const format = (percent: number | null): string => (percent === null ? '-' : `${Math.round(percent)}%`)

printReport(
  json,
  { bench: 'stars', rounds, thresholds: THRESHOLDS, results, ok: misses.length === 0 },
  [
    'mission',
    '3 stars at 3 s',
    'at 6 s',
    'reckless above',
    'idle: no star',
    'availability',
    'faultless classes lacked',
  ],
  results.map(row => [
    row.mission,
    ...[row.faultlessAt3s, row.faultlessAt6s, row.recklessAbove, row.idleWithoutStar, row.availabilityAt3s].map(format),
    row.shortfalls,
  ]),
  [
    '',
    `${rounds} seeds a cell. Required: at least ${THRESHOLDS.faultlessAt3sMin}% and ${THRESHOLDS.faultlessAt6sMin}%, at most ${THRESHOLDS.recklessAboveMax}%, at least ${THRESHOLDS.idleWithoutStarMin}%.`,
    misses.length === 0 ? 'Every mission meets the thresholds.' : `Missed: ${misses.join(', ')}.`,
  ],
)
process.exitCode = misses.length === 0 ? 0 : 1
