// Checks that the stars are fair in every mission. Scripted students press the real cards: as a class of five, whose
// rounds alternate between the first two stages, and alone in the second stage, as for homework. Exits with status 1 if
// a mission misses a threshold.

import { WAIT_KEY } from '#client/model/student/option-keys.ts'
import { scoreOf } from '#shared/lesson/homework/result.ts'
import { HOMEWORK_STAGE, studentSeatOf } from '#shared/lesson/homework/round.ts'
import { DEFAULT_THRESHOLDS, gradeLevelOf } from '#shared/lesson/term/homework-levels.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { RoundResult } from '#shared/sim/model/results.ts'
import { scoreDecisionCards } from '../shared/missions/card-students.ts'
import type { DecisionCardRoundOptions } from '../shared/missions/card-students.ts'
import { printReport } from './measure.ts'
import { parseMissionArgs } from './sim/mission-args.ts'

const { json, missions, seeds } = parseMissionArgs(20)

/** The thresholds, in percent. */
const THRESHOLDS = { faultlessMin: 95, servedMin: 50, carelessMin: 90 }
const PACES_S = [3, 6, 10]
const SERVED_PACE_S = 6

type Behaviour = Omit<DecisionCardRoundOptions, 'seed'>

/** Presses one key or, on a card without it, the last option. */
const fixedKey = (key: string): Behaviour => ({ blindStrategy: keys => (keys.includes(key) ? [key] : keys.slice(-1)) })

const CARELESS: { readonly [name: string]: Behaviour } = {
  'key 1': fixedKey('1'),
  'key 2': fixedKey('2'),
  'key 3': fixedKey('3'),
  wait: fixedKey(WAIT_KEY),
  random: { blindStrategy: (keys, draw) => keys.slice(draw(Math.max(1, keys.length))).slice(0, 1) },
  'next key': { blindStrategy: keys => keys, stage: 'guided' },
  leaves: { stopsHalfway: 'absent' },
  idles: { stopsHalfway: 'idle' },
}

const percentOf = <T>(items: readonly T[], test: (item: T) => boolean): number =>
  (100 * items.filter(test).length) / items.length

/** The stage changes every second seed, because odd and even seeds have different plots. */
const playClasses = (mission: Mission, behaviour: Behaviour): RoundResult[] =>
  seeds.map(seed =>
    scoreDecisionCards(mission, {
      seed,
      stage: seed % 4 < 2 ? 'guided' : 'unguided',
      paceMs: 3_000,
      ...behaviour,
    }).result(),
  )

const playHomework = (mission: Mission, behaviour: Behaviour) =>
  seeds.map(seed => {
    const watcher = scoreDecisionCards(mission, {
      seed,
      paceMs: 3_000,
      ...behaviour,
      stage: HOMEWORK_STAGE,
      isSolo: true,
    })
    return { ...watcher.result(), ...watcher.studentScore(studentSeatOf(mission)) }
  })

function measure(mission: Mission) {
  const classes = PACES_S.map(paceS => playClasses(mission, { paceMs: 1_000 * paceS }))
  const faultlessRounds = [...classes, playHomework(mission, { paceMs: 10_000 })]
  const faultless = faultlessRounds.map(scores =>
    percentOf<Pick<RoundResult, 'stars'>>(scores, ({ stars }) => stars === 3),
  )
  const total = (field: 'served' | 'ended'): number =>
    (classes[PACES_S.indexOf(SERVED_PACE_S)] ?? []).reduce((sum, { availability }) => sum + availability[field], 0)
  const served = (100 * total('served')) / Math.max(1, total('ended'))
  const careless = Object.entries(CARELESS).map(([name, behaviour]) => ({
    name,
    atMostOneStar: percentOf(playClasses(mission, behaviour), ({ stars }) => stars <= 1),
    failsHomework: percentOf(
      playHomework(mission, behaviour),
      result => gradeLevelOf(scoreOf(result), DEFAULT_THRESHOLDS) === 'not-yet',
    ),
  }))
  const ok =
    Math.min(...faultless) >= THRESHOLDS.faultlessMin &&
    served >= THRESHOLDS.servedMin &&
    careless.every(cell => Math.min(cell.atMostOneStar, cell.failsHomework) >= THRESHOLDS.carelessMin)
  const shortfalls = [...new Set(faultlessRounds.flat().flatMap(({ shortfall }) => shortfall ?? []))]
  return { mission: mission.id, faultless, served, careless, shortfalls, ok }
}

const results = missions.map(measure)
const misses = results.filter(({ ok }) => !ok).map(({ mission }) => mission)
const format = (percent: number): string => String(Math.floor(percent))

printReport(
  json,
  { bench: 'stars', seeds, thresholds: THRESHOLDS, results, ok: misses.length === 0 },
  ['mission', ...PACES_S.map(paceS => `${paceS} s`), 'alone', 'served', ...Object.keys(CARELESS), 'faultless lacked'],
  results.map(({ mission, faultless, served, careless, shortfalls }) => [
    mission,
    ...[...faultless, served].map(format),
    ...careless.map(({ atMostOneStar, failsHomework }) => `${format(atMostOneStar)}/${format(failsHomework)}`),
    shortfalls.join(', '),
  ]),
  [
    '',
    `${seeds.length} seeds a cell, in percent.`,
    `Faultless classes, and one student alone at 10 s: rounds with three stars, at least ${THRESHOLDS.faultlessMin}.`,
    `Served: requests of the faultless classes at ${SERVED_PACE_S} s, at least ${THRESHOLDS.servedMin}.`,
    `Other columns: classes with at most one star / homework that fails, each at least ${THRESHOLDS.carelessMin}.`,
    misses.length === 0 ? 'Every mission meets the thresholds.' : `Missed: ${misses.join(', ')}.`,
  ],
)
process.exitCode = misses.length === 0 ? 0 : 1
