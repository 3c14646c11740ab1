import { watchEarned } from '#shared/analysis/earned.ts'
import { replay } from '#shared/recording/replay.ts'
import { parseMissionArgs } from './sim/missions-asked.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { play } from '../shared/analysis/decisions.ts'
import { playersOf } from '../shared/analysis/nights.ts'
import { clusterInfoOf } from '#shared/sim/create.ts'
import { print } from './table.ts'
import { parSteps } from '#shared/report/par.ts'
import { forkOriginOf } from '#shared/fork/run.ts'
import { runToCompletion } from '#shared/recording/run-steps.ts'

/**
 * Plays clusters of five simulated students who idle, refuse everything, accept everything or play correctly, at L2
 * under each mission's fault plan. Reports their score against the bots' and their decision quality. In missions with
 * roles, each role also follows the strategy alone while the others play correctly.
 */

const { json, missions, rounds: ROUNDS } = parseMissionArgs(10)
const WAYS = ['idle', 'refusing', 'agreeing', 'good'] as const

/** Returns the means over rounds in which the students follow one strategy. */
function playedBy(mission: Mission, who: string, role?: string): { earned: number; par: number; quality: number } {
  let earned = 0
  let par = 0
  let offered = 0
  let agreed = 0
  for (let seed = 1; seed <= ROUNDS; seed++) {
    const { recording, all } = play(mission, { seed, level: 'L2', who, role, together: true })
    const { header } = recording
    const watch = watchEarned(mission, header)
    const replayed = replay(recording)
    const { facts, endMs } = replayed
    for (const fact of facts) watch.onFact(fact)
    earned += watch.result(endMs).total / ROUNDS
    par += (runToCompletion(parSteps(forkOriginOf(mission, replayed, 0)))?.total ?? 0) / ROUNDS
    const { roles } = clusterInfoOf(mission, header)
    for (const one of all.filter(({ node }) => role === undefined || roles?.[node] === role)) {
      offered += one.offered
      agreed += one.agreed
    }
  }
  return { earned, par, quality: offered === 0 ? 0 : (100 * agreed) / offered }
}

const results = missions.flatMap(mission =>
  playersOf(mission).flatMap(role =>
    WAYS.map(way => ({ mission: mission.id, role: role ?? 'all', way, ...playedBy(mission, way, role) })),
  ),
)
const wrong = results.filter(({ way, earned, par }) => (way === 'good') !== earned > par * 0.8)

print(
  json,
  { bench: 'ways', rounds: ROUNDS, results, ok: wrong.length === 0 },
  ['mission', 'who', 'plays', 'earned', 'par', 'good decisions'],
  results.map(({ mission, role, way, earned, par, quality }) => [
    mission,
    role,
    way,
    earned.toFixed(1),
    par.toFixed(1),
    `${Math.round(quality)}%`,
  ]),
  [
    '',
    wrong.length === 0
      ? 'Only those who play well are near par.'
      : `Not as it should be: ${wrong.map(({ mission, role, way }) => `${mission} ${role} ${way}`).join(', ')}.`,
  ],
)
process.exitCode = wrong.length === 0 ? 0 : 1
