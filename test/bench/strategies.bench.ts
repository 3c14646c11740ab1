import { watchEarned } from '#shared/analysis/earned.ts'
import { replay } from '#shared/recording/replay.ts'
import { parseMissionArgs } from './sim/mission-args.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { play } from '../shared/analysis/scripted-students.ts'
import { rolesOf } from '../shared/analysis/strategies.ts'
import { clusterInfoOf } from '#shared/sim/create-world.ts'
import { printReport } from './measure.ts'
import { computeParInSteps } from '#shared/report/par.ts'
import { forkOriginOf } from '#shared/fork/run.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'

/**
 * Plays clusters of five simulated students who idle, refuse everything, accept everything or play correctly, at L2
 * under each mission's fault plan. Reports their score against the bots' and their decision quality. In missions with
 * roles, each role also follows the strategy alone while the others play correctly.
 */

const { json, missions, rounds: ROUNDS } = parseMissionArgs(10)
const STRATEGIES = ['idle', 'refusing', 'agreeing', 'good'] as const

/** Returns the means over rounds in which the students follow one strategy. */
function measureStrategy(
  mission: Mission,
  strategy: string,
  role?: string,
): { earned: number; par: number; quality: number } {
  let earned = 0
  let par = 0
  let offered = 0
  let agreed = 0
  for (let seed = 1; seed <= ROUNDS; seed++) {
    const { recording, all } = play(mission, { seed, level: 'L2', strategy, role, allStudents: true })
    const { header } = recording
    const watch = watchEarned(mission, header)
    const replayed = replay(recording)
    const { facts, endMs } = replayed
    for (const fact of facts) watch.onFact(fact)
    earned += watch.result(endMs).total / ROUNDS
    par += (runToCompletion(computeParInSteps(forkOriginOf(mission, replayed, 0)))?.total ?? 0) / ROUNDS
    const { roles } = clusterInfoOf(mission, header)
    for (const student of all.filter(({ node }) => role === undefined || roles?.[node] === role)) {
      offered += student.offered
      agreed += student.agreed
    }
  }
  return { earned, par, quality: offered === 0 ? 0 : (100 * agreed) / offered }
}

const results = missions.flatMap(mission =>
  rolesOf(mission).flatMap(role =>
    STRATEGIES.map(strategy => ({
      mission: mission.id,
      role: role ?? 'all',
      strategy,
      ...measureStrategy(mission, strategy, role),
    })),
  ),
)
const unexpected = results.filter(({ strategy, earned, par }) => (strategy === 'good') !== earned > par * 0.8)

printReport(
  json,
  { bench: 'ways', rounds: ROUNDS, results, ok: unexpected.length === 0 },
  ['mission', 'who', 'plays', 'earned', 'par', 'good decisions'],
  results.map(({ mission, role, strategy, earned, par, quality }) => [
    mission,
    role,
    strategy,
    earned.toFixed(1),
    par.toFixed(1),
    `${Math.round(quality)}%`,
  ]),
  [
    '',
    unexpected.length === 0
      ? 'Only those who play well are near par.'
      : `Not as it should be: ${unexpected.map(({ mission, role, strategy }) => `${mission} ${role} ${strategy}`).join(', ')}.`,
  ],
)
process.exitCode = unexpected.length === 0 ? 0 : 1
