// Checks that the stars are fair in every mission. Scripted students press the real cards: as a class of five, whose
// rounds alternate between the first two stages, and alone in the second stage, as for homework.

import { WAIT_KEY } from '#client/model/student/option-keys.ts'
import { scoreOf } from '#shared/lesson/homework/result.ts'
import { HOMEWORK_STAGE, studentSeatOf } from '#shared/lesson/homework/round.ts'
import { DEFAULT_THRESHOLDS, gradeLevelOf } from '#shared/lesson/term/homework-levels.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ResultWatcher } from '#shared/analysis/round-result.ts'
import type { StudentScore } from '#shared/sim/model/results.ts'
import { scoreDecisionCards } from '../shared/missions/card-students.ts'
import type { DecisionCardRoundOptions } from '../shared/missions/card-students.ts'
import type { Metric } from './baseline.ts'
import { lessonStageOf, parsePlayCommand, percentOf, report } from './command.ts'

const { command, missions, seeds } = parsePlayCommand('stars', 20)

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

const playClasses = (mission: Mission, behaviour: Behaviour) =>
  seeds.map(seed =>
    scoreDecisionCards(mission, {
      seed,
      stage: lessonStageOf(seed),
      paceMs: 3_000,
      ...behaviour,
    }),
  )

const scoresOf = (classes: readonly ResultWatcher[]): StudentScore[] =>
  classes.flatMap(watcher => watcher.quality.result().flatMap(({ seat }) => watcher.studentScore(seat) ?? []))

const playHomework = (mission: Mission, behaviour: Behaviour) =>
  seeds.map(seed => {
    const watcher = scoreDecisionCards(mission, {
      seed,
      paceMs: 3_000,
      ...behaviour,
      stage: HOMEWORK_STAGE,
      isSolo: true,
    })
    return { ...watcher.result(), ...watcher.studentScore(studentSeatOf(mission))! }
  })

function measure(mission: Mission) {
  const classes = PACES_S.map(paceS => playClasses(mission, { paceMs: 1_000 * paceS }))
  const faultlessRounds = [...classes.map(scoresOf), playHomework(mission, { paceMs: 10_000 })]
  const faultless = faultlessRounds.map(scores => percentOf<StudentScore>(scores, ({ stars }) => stars === 3))
  const total = (field: 'served' | 'ended'): number =>
    (classes[PACES_S.indexOf(SERVED_PACE_S)] ?? []).reduce(
      (sum, watcher) => sum + watcher.result().availability[field],
      0,
    )
  const served = (100 * total('served')) / Math.max(1, total('ended'))
  const careless = Object.entries(CARELESS).map(([name, behaviour]) => ({
    name,
    atMostOneStar: percentOf(scoresOf(playClasses(mission, behaviour)), ({ stars }) => stars <= 1),
    failsHomework: percentOf(
      playHomework(mission, behaviour),
      result => gradeLevelOf(scoreOf(result), DEFAULT_THRESHOLDS) === 'not-yet',
    ),
  }))
  const shortfalls = [...new Set(faultlessRounds.flat().flatMap(({ shortfall }) => shortfall ?? []))]
  return { mission: mission.id, faultless, served, careless, shortfalls }
}

const results = missions.map(measure)
const format = (percent: number): string => String(Math.floor(percent))

report(command, {
  data: { results },
  table: [
    ['mission', ...PACES_S.map(paceS => `${paceS} s`), 'alone', 'served', ...Object.keys(CARELESS), 'faultless lacked'],
    ...results.map(({ mission, faultless, served, careless, shortfalls }) => [
      mission,
      ...[...faultless, served].map(format),
      ...careless.map(({ atMostOneStar, failsHomework }) => `${format(atMostOneStar)}/${format(failsHomework)}`),
      shortfalls.join(', '),
    ]),
  ],
  notes: [
    `${seeds.length} seeds a cell, in percent.`,
    'Faultless classes, and one student alone at 10 s: rounds with three stars.',
    `Served: requests of the faultless classes at ${SERVED_PACE_S} s.`,
    'Other columns: students of a class with at most one star / homework that fails. Each metric is the lowest of its cells.',
  ],
  metrics: results.flatMap(({ mission, faultless, served, careless }) =>
    [
      { name: 'faultless rounds with three stars', cells: faultless, goal: 95 },
      { name: 'requests served', cells: [served], goal: 50 },
      { name: 'careless classes with at most one star', cells: careless.map(cell => cell.atMostOneStar), goal: 90 },
      { name: 'careless homework that fails', cells: careless.map(cell => cell.failsHomework), goal: 90 },
    ].map(({ name, cells, goal }): Metric => ({
      name: `${mission}: ${name}, %`,
      value: Math.min(...cells),
      better: 'higher',
      goal,
    })),
  ),
})
