import { parseMissionArgs } from './sim/mission-args.ts'
import { clusterInfoOf } from '#shared/sim/create-world.ts'
import type { ScreenEvent } from '../shared/debrief/students.ts'
import { median, printReport } from './measure.ts'
import { formatSecondsWithUnit } from '#shared/i18n/format.ts'
import { idleGapsOf, playWithStudents } from '../shared/debrief/students.ts'

/**
 * Measures how long a student waits between decisions or bets. Five simulated students play correctly, taking 2 to 5 s
 * each time, under each mission's fault plan. Bets are counted with the page's own `watchBets`. Routine steps with only
 * one correct button are not counted.
 */

const { json, missions, rounds: ROUNDS } = parseMissionArgs(200)
const ROUND_MS = 300_000
const SEATS = [0, 1, 2, 3, 4]
const LIMITS_MS = { first: 20_000, median: 20_000, longest: 40_000 }

function paceOf(rounds: readonly ScreenEvent[][]) {
  const gaps = rounds.map(prompts => idleGapsOf(prompts, ROUND_MS))
  const perMinute = (kind: ScreenEvent['what']): number =>
    (rounds.flat().filter(({ what }) => what === kind).length * 60_000) / ROUND_MS / rounds.length
  const busiest = (prompts: readonly ScreenEvent[]): number =>
    Math.max(
      ...prompts.map(from => prompts.filter(({ atMs }) => atMs >= from.atMs && atMs < from.atMs + 60_000).length),
    )
  return {
    firstMs: Math.max(...gaps.map(([first = 0]) => first)),
    medianMs: median(gaps.flat()),
    longestMs: Math.max(...gaps.flat()),
    decisions: perMinute('decision'),
    bets: perMinute('bet'),
    busiest: median(
      rounds.map(prompts => busiest(prompts.filter(({ what }) => what === 'decision' || what === 'bet'))),
    ),
  }
}

const results = missions.flatMap(mission =>
  (['L1', 'L2'] as const).flatMap(level => {
    // In a mission with roles, a seat's role changes between rounds, so group the rows by role.
    const played = Array.from({ length: ROUNDS }, (_, n) => {
      const { recording, events } = playWithStudents(mission, { seed: n + 1, level, seats: SEATS })
      const { nodes, roles } = clusterInfoOf(mission, recording.header)
      return nodes.map((node, index) => ({ seat: roles?.[node] ?? node, prompts: events[index] ?? [] }))
    }).flat()
    return [...new Set(played.map(({ seat }) => seat))].toSorted().map(seat => ({
      mission: mission.id,
      level,
      seat,
      ...paceOf(played.flatMap(entry => (entry.seat === seat ? [entry.prompts] : []))),
    }))
  }),
)
const ok = results.every(
  ({ firstMs, medianMs, longestMs }) =>
    firstMs <= LIMITS_MS.first && medianMs <= LIMITS_MS.median && longestMs <= LIMITS_MS.longest,
)
printReport(
  json,
  { bench: 'pace', rounds: ROUNDS, results, ok },
  [
    'mission',
    'level',
    'seat',
    'first, at worst',
    'median gap',
    'longest gap',
    'decisions a minute',
    'bets',
    'busiest minute',
  ],
  results.map(({ mission, level, seat, firstMs, medianMs, longestMs, decisions, bets, busiest }) => [
    mission,
    level,
    seat,
    ...[firstMs, medianMs, longestMs].map(ms => formatSecondsWithUnit(ms, 'whole')),
    decisions.toFixed(1),
    bets.toFixed(1),
    String(busiest),
  ]),
  [
    '',
    `${ROUNDS} rounds of five minutes a row. The longest gap is that of all rounds; the busiest minute is a median.`,
    ok ? 'No minute is empty.' : 'A limit is missed: first by 20 s, median 20 s, longest 40 s.',
  ],
)
process.exitCode = ok ? 0 : 1
