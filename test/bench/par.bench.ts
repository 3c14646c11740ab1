import { parseMissionArgs } from './sim/missions-asked.ts'
import { meanOf, playersOf } from '../shared/analysis/nights.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { print } from './table.ts'

/**
 * Compares the scores of strategies under each mission's cost for a wrong answer. Idling, refusing and every
 * misconception must score no more than correct play. `breakEven` is the cost at which a strategy stops paying off. In
 * missions with roles, each role also idles, refuses and agrees alone while the others play correctly.
 */

const { json, missions, rounds: NIGHTS } = parseMissionArgs(300)

/**
 * Lists the strategies, each with the role that follows it. A misconception belongs to the role whose rules it
 * replaces.
 */
const waysOf = (mission: Mission): { way: string; role?: string | undefined }[] => [
  { way: 'good' },
  ...playersOf(mission).flatMap(role =>
    ['idle', 'refusing', ...(role === undefined ? [] : ['agreeing'])].map(way => ({ way, role })),
  ),
  ...Object.entries(mission.misconceptions).map(([way, { replaces }]) => ({
    way,
    role: Object.values(replaces).find(rule => rule !== null)?.role,
  })),
]

const results = missions.flatMap(mission => {
  const good = meanOf(mission, 'good', NIGHTS)
  return waysOf(mission).map(({ way, role }) => {
    const { right, wrong, wrongCosts, total } = way === 'good' ? good : meanOf(mission, way, NIGHTS, { role })
    // Gain over correct play, before the cost of wrong answers.
    const gain = total + wrong * wrongCosts - good.total
    return {
      mission: mission.id,
      role: role ?? 'all',
      way,
      right,
      wrong,
      total,
      breakEven: gain > 0 && wrong > 0 ? gain / wrong : null,
      pays: way !== 'good' && total > good.total,
    }
  })
})
const ok = results.every(({ pays }) => !pays)

print(
  json,
  { bench: 'par', nights: NIGHTS, results, ok },
  ['mission', 'who', 'plays', 'right', 'wrong', 'earned', 'break-even price'],
  results.map(({ mission, role, way, right, wrong, total, breakEven }) => [
    mission,
    role,
    way,
    right.toFixed(1),
    wrong.toFixed(2),
    total.toFixed(1),
    breakEven?.toFixed(1) ?? '',
  ]),
  [
    '',
    `Means of ${NIGHTS} nights of five minutes, half of them under each mission's plan, half under random faults.`,
    ok ? 'Only playing well pays.' : 'A wrong way pays.',
  ],
)
process.exitCode = ok ? 0 : 1
