// Measures whether every seat has enough to decide. Five scripted students play at the guided stage's level, under
// its fault plan, and answer each card correctly in 2 to 5 s.
//
// A decision is a card with two or more options that the student gets to see. While a situation is pending, cards with
// its key and the same options are one decision, however many revisions they go through. Bets do not count.
//
// A gap is the time between two such cards in which the seat has none to answer, and is neither crashed nor paused. A
// card on which the student has chosen to wait needs no answer until its next revision.
//
// Each seat or role must have 3 to 6 decisions a minute on average, and no gap over 40 s in any round.

import { formatClock, formatSecondsWithUnit } from '#shared/i18n/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { measurePace, PACE_ROUND_MS } from '../shared/missions/pace.ts'
import { median, printReport } from './measure.ts'
import { parseMissionArgs } from './sim/mission-args.ts'
import { levelOfStage } from '#shared/sim/model/stages.ts'

const DECISIONS_PER_MINUTE = { min: 3, max: 6 }
const GAP_MS_MAX = 40_000

const { json, missions, rounds } = parseMissionArgs(200)

/** Returns one result per seat. In a mission with roles, a seat's role changes between rounds, so one per role. */
function measureMission(mission: Mission) {
  const level = levelOfStage(mission, 'guided')
  const speed = mission.setup.speed(level)
  const seeds = Array.from({ length: rounds }, (_, n) => n + 1)
  const played = seeds.flatMap(seed => measurePace(mission, seed).map(pace => ({ ...pace, seed })))
  return [...new Set(played.map(({ seat }) => seat))].toSorted().map(seat => {
    const own = played.filter(other => other.seat === seat)
    const worst = own.reduce((a, b) => (b.longestGapMs > a.longestGapMs ? b : a))
    const minutes = (own.length * PACE_ROUND_MS) / speed / 60_000
    const decisionsPerMinute = own.reduce((sum, { decisions }) => sum + decisions, 0) / minutes
    const longestGapMs = worst.longestGapMs / speed
    return {
      mission: mission.id,
      level,
      seat,
      decisionsPerMinute,
      typicalGapMs: median(own.map(pace => pace.longestGapMs)) / speed,
      longestGapMs,
      longestGapWithDowntimeMs: Math.max(...own.map(pace => pace.longestGapWithDowntimeMs)) / speed,
      worst: { seed: worst.seed, endMs: worst.longestGapEndMs },
      ok:
        decisionsPerMinute >= DECISIONS_PER_MINUTE.min &&
        decisionsPerMinute <= DECISIONS_PER_MINUTE.max &&
        longestGapMs <= GAP_MS_MAX,
    }
  })
}

const results = missions.flatMap(measureMission)
const ok = results.every(result => result.ok)
const limits = `${DECISIONS_PER_MINUTE.min} to ${DECISIONS_PER_MINUTE.max} decisions a minute, and no gap over ${GAP_MS_MAX / 1_000} s`
printReport(
  json,
  { bench: 'pace', rounds, results, ok },
  ['mission', 'level', 'seat', 'decisions a minute', 'typical gap', 'longest gap', 'with downtime', 'longest ends', ''],
  results.map(result => [
    result.mission,
    result.level,
    result.seat,
    result.decisionsPerMinute.toFixed(1),
    ...[result.typicalGapMs, result.longestGapMs, result.longestGapWithDowntimeMs].map(ms =>
      formatSecondsWithUnit(ms, 'tenths'),
    ),
    `seed ${result.worst.seed}, ${formatClock(result.worst.endMs)}`,
    result.ok ? 'ok' : 'MISSED',
  ]),
  [
    '',
    `${rounds} rounds of five minutes. The typical gap is the median of each round's longest.`,
    ok ? `Every seat has ${limits}.` : `A seat misses the target: ${limits}.`,
  ],
)
process.exitCode = ok ? 0 : 1
