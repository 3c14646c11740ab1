import { parseMissionArgs } from './sim/mission-args.ts'
import { meanScoreOf, rolesOf } from '../shared/analysis/strategies.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { printReport } from './measure.ts'

/**
 * Compares the scores of strategies under each mission's cost for a wrong answer. Idling, refusing and every
 * misconception must score no more than correct play. `breakEven` is the cost at which a strategy stops paying off. In
 * missions with roles, each role also idles, refuses and agrees alone while the others play correctly.
 */

const { json, missions, rounds: ROUNDS } = parseMissionArgs(300)

/**
 * Lists the strategies, each with the role that follows it. A misconception belongs to the role whose rules it
 * replaces.
 */
const strategiesOf = (mission: Mission): { strategy: string; role?: string | undefined }[] => [
  { strategy: 'good' },
  ...rolesOf(mission).flatMap(role =>
    ['idle', 'refusing', ...(role === undefined ? [] : ['agreeing'])].map(strategy => ({ strategy, role })),
  ),
  ...Object.entries(mission.protocol.misconceptions).map(([strategy, { replaces }]) => ({
    strategy,
    role: Object.values(replaces).find(rule => rule !== null)?.role,
  })),
]

const results = missions.flatMap(mission => {
  const good = meanScoreOf(mission, 'good', ROUNDS)
  return strategiesOf(mission).map(({ strategy, role }) => {
    const { right, wrong, wrongCosts, total } =
      strategy === 'good' ? good : meanScoreOf(mission, strategy, ROUNDS, { role })
    // Gain over correct play, before the cost of wrong answers.
    const gain = total + wrong * wrongCosts - good.total
    return {
      mission: mission.id,
      role: role ?? 'all',
      strategy,
      right,
      wrong,
      total,
      breakEven: gain > 0 && wrong > 0 ? gain / wrong : null,
      beatsCorrectPlay: strategy !== 'good' && total > good.total,
    }
  })
})
const ok = results.every(({ beatsCorrectPlay }) => !beatsCorrectPlay)

printReport(
  json,
  { bench: 'par', rounds: ROUNDS, results, ok },
  ['mission', 'who', 'plays', 'right', 'wrong', 'earned', 'break-even price'],
  results.map(({ mission, role, strategy, right, wrong, total, breakEven }) => [
    mission,
    role,
    strategy,
    right.toFixed(1),
    wrong.toFixed(2),
    total.toFixed(1),
    breakEven?.toFixed(1) ?? '',
  ]),
  [
    '',
    `Means of ${ROUNDS} runs of five minutes, half of them under each mission's plan, half under random faults.`,
    ok ? 'Only playing well pays.' : 'A wrong way pays.',
  ],
)
process.exitCode = ok ? 0 : 1
