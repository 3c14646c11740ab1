import { missionsAsked } from './sim/missions-asked.ts'
import { meanOf } from '../shared/analysis/nights.ts'
import { print } from './table.ts'

/**
 * What ways of playing earn, with the price that each mission sets on a wrong answer: waiting, refusing and gambling
 * must end below playing well. `breakEven`: the price from which on a gamble no longer pays.
 */

const { json, missions, rounds: NIGHTS } = missionsAsked(300)

const results = missions.flatMap(mission => {
  const good = meanOf(mission, 'good', NIGHTS)
  return ['good', 'idle', 'refusing', ...Object.keys(mission.misconceptions)].map(way => {
    const { right, wrong, wrongCosts, total } = way === 'good' ? good : meanOf(mission, way, NIGHTS)
    // What it earns more than good play, before its wrong answers are paid for.
    const gain = total + wrong * wrongCosts - good.total
    return {
      mission: mission.id,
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
  ['mission', 'all play so', 'right', 'wrong', 'earned', 'break-even price'],
  results.map(({ mission, way, right, wrong, total, breakEven }) => [
    mission,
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
