// Measures whether every seat has enough to decide. Five scripted students play each stage of a lesson, and answer each
// card correctly, at 3 s and at 8 s a card. The cooperative stages are left out: their goals are in
// `cooperative.bench.ts`.
//
// A decision is a card with two or more options that the student gets to see. While a situation is pending, cards with
// its key and the same options are one decision, however many revisions they go through.
//
// A gap is the time between two such cards in which the seat has none to answer, and is neither crashed nor paused. A
// card on which the student has chosen to wait needs no answer until its next revision.
//
// The goal is that in 95% of rounds no seat has a gap over 30 s in a core mission, or over 45 s in another.

import { formatClock, formatSecondsWithUnit } from '#shared/i18n/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { levelOfStage } from '#shared/sim/model/stages.ts'
import { ROUND_STAGES } from '#shared/sim/model/types.ts'
import type { Stage } from '#shared/sim/model/types.ts'
import { BEGINNER_PACE_MS } from '../shared/missions/card-students.ts'
import { measurePace } from '../shared/missions/pace.ts'
import { median } from './measure.ts'
import type { Metric } from './baseline.ts'
import { cooperativeStagesOf, isCoreMission, parsePlayCommand, percentOf, report } from './command.ts'

const PACES_MS = [3_000, BEGINNER_PACE_MS]
const GAP_MS_MAX = { core: 30_000, other: 45_000 }

const { command, missions, seeds } = parsePlayCommand('pace', 20)

function measure(mission: Mission, stage: Stage, paceMs: number) {
  const speed = mission.setup.speed(levelOfStage(stage))
  const rounds = seeds.map(seed => measurePace(mission, seed, stage, paceMs).map(pace => ({ ...pace, seed })))
  const gapsMs = rounds.map(seats => Math.max(...seats.map(({ longestGapMs }) => longestGapMs)) / speed)
  const played = rounds.flat()
  // In a mission with roles, a seat's role changes between rounds, so this has one rate per role.
  const rates = [...new Set(played.map(({ seat }) => seat))].map(seat =>
    median(
      played.filter(other => other.seat === seat).map(pace => (60_000 * speed * pace.decisions) / pace.durationMs),
    ),
  )
  return {
    round: `${mission.id}, ${stage}, ${paceMs / 1_000} s`,
    percent: percentOf(gapsMs, gapMs => gapMs <= GAP_MS_MAX[isCoreMission(mission) ? 'core' : 'other']),
    gapsMs,
    decisionsPerMinute: [Math.min(...rates), Math.max(...rates)],
    worst: played.reduce((a, b) => (b.longestGapMs > a.longestGapMs ? b : a)),
  }
}

const results = missions.flatMap(mission =>
  ROUND_STAGES.filter(stage => !cooperativeStagesOf(mission).includes(stage)).flatMap(stage =>
    PACES_MS.map(paceMs => measure(mission, stage, paceMs)),
  ),
)
report(command, {
  data: { results },
  table: [
    ['round', 'no long gap, %', 'decisions a minute', 'typical gap', 'longest gap', 'longest ends'],
    ...results.map(({ round, percent, gapsMs, decisionsPerMinute, worst }) => [
      round,
      percent.toFixed(0),
      decisionsPerMinute.map(rate => rate.toFixed(1)).join(' to '),
      ...[median(gapsMs), Math.max(...gapsMs)].map(ms => formatSecondsWithUnit(ms, 'tenths')),
      `seed ${worst.seed}, ${worst.seat}, ${formatClock(worst.longestGapEndMs)}`,
    ]),
  ],
  notes: [`${seeds.length} rounds a row. The typical gap is the median of each round's longest.`],
  metrics: results.map(({ round, percent }): Metric => ({
    name: `${round}: rounds without a long gap, %`,
    value: percent,
    better: 'higher',
    goal: 95,
  })),
})
