import { parseArgs } from 'node:util'
import { scenarios } from '#shared/missions/index.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'

/**
 * The command line of a bench that plays missions: `--mission ID`, once or more, `--rounds N` and `--json`. Without
 * them it plays all missions, `usualRounds` times. Anything else ends the process with status 2, before any work.
 */
export function missionsAsked(usualRounds: number): { json: boolean; missions: Scenario[]; rounds: number } {
  const ids = Object.keys(scenarios)
  const refuse = (): never => {
    process.stderr.write(`Usage: npm run bench -- NAME [--mission ${ids.join('|')}] [--rounds N] [--json]\n`)
    process.exit(2)
  }
  try {
    const { values } = parseArgs({
      options: { json: { type: 'boolean' }, mission: { type: 'string', multiple: true }, rounds: { type: 'string' } },
    })
    const rounds = Number(values.rounds ?? usualRounds)
    return {
      json: values.json === true,
      missions: (values.mission ?? ids).map(id => (ids.includes(id) ? scenarios[id]! : refuse())),
      rounds: Number.isInteger(rounds) && rounds > 0 ? rounds : refuse(),
    }
  } catch {
    return refuse()
  }
}
