// Opens every moment of messy rounds, in a class, alone and as homework. Each scored answer must show the card that
// the student's page showed, and each node's list must add up to its stored score.

import { sumBy } from '#shared/util/arithmetic.ts'
import { checkMoments, NO_COUNTS } from '../shared/review/moments/checks.ts'
import type { MomentCounts } from '../shared/review/moments/checks.ts'
import { playWitnessedRound, SETTINGS } from '../shared/review/moments/witnessed-round.ts'
import type { Metric } from './baseline.ts'
import { parsePlayCommand, report } from './command.ts'

const { command, missions, seeds } = parsePlayCommand('answers', 7)
const notes: string[] = []

const COUNT_NAMES = Object.keys(NO_COUNTS) as (keyof MomentCounts)[]

const results = missions.flatMap(mission =>
  SETTINGS.map(setting => {
    const checked = seeds.map(seed => {
      const { errors, counts } = checkMoments(mission, playWitnessedRound(mission, setting, seed))
      notes.push(...errors.map(error => `ERROR ${mission.id}, ${setting}, seed ${seed}: ${error}`))
      return { errorCount: errors.length, counts }
    })
    const errors = sumBy(checked, ({ errorCount }) => errorCount)
    return { mission: mission.id, setting, errors, rounds: checked.map(({ counts }) => counts) }
  }),
)

function rowOf(mission: string, setting: string, parts: typeof results): string[] {
  const rounds = parts.flatMap(part => part.rounds)
  const totals = COUNT_NAMES.map(name => sumBy(rounds, counts => counts[name]))
  return [mission, setting, sumBy(parts, ({ errors }) => errors), ...totals].map(String)
}

report(command, {
  data: { results },
  table: [
    ['mission', 'setting', 'errors', ...COUNT_NAMES],
    ...results.map(result => rowOf(result.mission, result.setting, [result])),
    ...SETTINGS.map(setting =>
      rowOf(
        'all',
        setting,
        results.filter(result => result.setting === setting),
      ),
    ),
    rowOf('all', 'all', results),
  ],
  notes,
  metrics: results.map(({ mission, setting, errors }): Metric => ({
    name: `${mission}, ${setting}: errors`,
    value: errors,
    better: 'lower',
    goal: 0,
  })),
})
