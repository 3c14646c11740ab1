import { parseArgs } from 'node:util'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

/**
 * Parses `--mission ID` (repeatable), `--rounds N`, `--first-seed N` and `--json`. Defaults to all missions, and to
 * `defaultRounds` seeds from 1. Exits with status 2 on any other argument, and on `--rounds` if there is no
 * `defaultRounds`.
 */
export function parseMissionArgs(defaultRounds?: number): {
  json: boolean
  missions: Mission[]
  rounds: number
  seeds: number[]
} {
  const ids = Object.keys(missions)
  const roundsUsage = defaultRounds === undefined ? '' : '[--rounds N] [--first-seed N] '
  const exitWithUsage = (): never => {
    process.stderr.write(`Usage: npm run bench -- NAME [--mission ${ids.join('|')}] ${roundsUsage}[--json]\n`)
    process.exit(2)
  }
  try {
    const { values } = parseArgs({
      options: {
        json: { type: 'boolean' },
        mission: { type: 'string', multiple: true },
        rounds: { type: 'string' },
        'first-seed': { type: 'string', default: '1' },
      },
    })
    if (defaultRounds === undefined && values.rounds !== undefined) exitWithUsage()
    const rounds = Number(values.rounds ?? defaultRounds ?? 1)
    const firstSeed = Number(values['first-seed'])
    if (!Number.isInteger(firstSeed) || firstSeed < 0) exitWithUsage()
    return {
      seeds: Array.from({ length: rounds }, (_, index) => firstSeed + index),
      json: values.json === true,
      missions: (values.mission ?? ids).map(id => (ids.includes(id) ? missions[id]! : exitWithUsage())),
      rounds: Number.isInteger(rounds) && rounds > 0 ? rounds : exitWithUsage(),
    }
  } catch {
    return exitWithUsage()
  }
}
