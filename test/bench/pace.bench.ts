// Measures whether every seat has enough to decide. Five scripted students play each stage of a lesson, and answer each
// card correctly in 2 to 5 s. A challenge that is played with sliders has no cards, and is left out.
//
// A decision is a card with two or more options that the student gets to see. While a situation is pending, cards with
// its key and the same options are one decision, however many revisions they go through. Bets do not count.
//
// A gap is the time between two such cards in which the seat has none to answer, and is neither crashed nor paused. A
// card on which the student has chosen to wait needs no answer until its next revision.
//
// The goal for each seat or role is 3 to 6 decisions a minute on average, and no gap over 40 s in any round.

import { formatClock, formatSecondsWithUnit } from '#shared/i18n/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { isSliderChallenge, levelOfStage } from '#shared/sim/model/stages.ts'
import { STAGES } from '#shared/sim/model/types.ts'
import type { Stage } from '#shared/sim/model/types.ts'
import { measurePace } from '../shared/missions/pace.ts'
import { median } from './measure.ts'
import type { Metric } from './baseline.ts'
import { parsePlayCommand, report } from './command.ts'

const DECISIONS_PER_MINUTE = { min: 3, max: 6 }
const GAP_S_MAX = 40

const { command, missions, seeds } = parsePlayCommand('pace', 50)

/** Returns one result per seat. In a mission with roles, a seat's role changes between rounds, so one per role. */
function measureSeats(mission: Mission, stage: Stage) {
  const speed = mission.setup.speed(levelOfStage(mission, stage))
  const played = seeds.flatMap(seed => measurePace(mission, seed, stage).map(pace => ({ ...pace, seed })))
  return [...new Set(played.map(({ seat }) => seat))].toSorted().map(seat => {
    const own = played.filter(other => other.seat === seat)
    const worst = own.reduce((a, b) => (b.longestGapMs > a.longestGapMs ? b : a))
    const minutes = own.reduce((sum, { durationMs }) => sum + durationMs, 0) / speed / 60_000
    const decisionsPerMinute = own.reduce((sum, { decisions }) => sum + decisions, 0) / minutes
    const longestGapMs = worst.longestGapMs / speed
    return {
      seat,
      decisionsPerMinute,
      typicalGapMs: median(own.map(pace => pace.longestGapMs)) / speed,
      longestGapMs,
      longestGapWithDowntimeMs: Math.max(...own.map(pace => pace.longestGapWithDowntimeMs)) / speed,
      worst: { seed: worst.seed, endMs: worst.longestGapEndMs },
    }
  })
}

const results = missions.flatMap(mission =>
  STAGES.filter(stage => !isSliderChallenge({ stage, level: levelOfStage(mission, stage) })).map(stage => ({
    round: `${mission.id}, ${stage}`,
    seats: measureSeats(mission, stage),
  })),
)
const { min, max } = DECISIONS_PER_MINUTE
report(command, {
  data: { results },
  table: [
    ['round', 'seat', 'decisions a minute', 'typical gap', 'longest gap', 'with downtime', 'longest ends'],
    ...results.flatMap(({ round, seats }) =>
      seats.map(result => [
        round,
        result.seat,
        result.decisionsPerMinute.toFixed(1),
        ...[result.typicalGapMs, result.longestGapMs, result.longestGapWithDowntimeMs].map(ms =>
          formatSecondsWithUnit(ms, 'tenths'),
        ),
        `seed ${result.worst.seed}, ${formatClock(result.worst.endMs)}`,
      ]),
    ),
  ],
  notes: [`${seeds.length} rounds a stage. The typical gap is the median of each round's longest.`],
  metrics: results.flatMap(({ round, seats }): Metric[] => [
    {
      name: `${round}: decisions a minute below ${min} or above ${max}`,
      value: Math.max(
        0,
        ...seats.flatMap(({ decisionsPerMinute }) => [min - decisionsPerMinute, decisionsPerMinute - max]),
      ),
      goal: 0,
    },
    {
      name: `${round}: longest gap, s`,
      value: Math.max(...seats.map(({ longestGapMs }) => longestGapMs)) / 1_000,
      goal: GAP_S_MAX,
    },
  ]),
})
