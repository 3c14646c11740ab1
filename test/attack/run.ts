import { formatTable } from '#server/cli/print.ts'
import { openCleanupScope } from '../helpers/cleanup.ts'
import { AttackHarness } from './harness.ts'
import { attacks } from './index.ts'

/**
 * `npm run attack -- [NAME ...] [--frames N]` attacks a local server and prints the results. Exits with status 1 if any
 * attack succeeds.
 */

const FRAMES = 20_000
const FRAMES_MAX = 10_000_000

function fail(sentence: string): never {
  process.stderr.write(
    `${sentence}\nUsage: npm run attack -- [NAME ...] [--frames N]\nNames: ${Object.keys(attacks).join(', ')}\n`,
  )
  process.exit(2)
}

function parseArgs(args: readonly string[]): { names: string[]; frames: number } {
  const flagIndex = args.indexOf('--frames')
  const frames = flagIndex < 0 ? FRAMES : Number(args[flagIndex + 1])
  if (!Number.isInteger(frames) || frames < 1 || frames > FRAMES_MAX)
    fail(`--frames takes a whole number from 1 to ${FRAMES_MAX}.`)
  const names = args.filter((_, index) => flagIndex < 0 || (index !== flagIndex && index !== flagIndex + 1))
  const unknown = names.find(name => !Object.hasOwn(attacks, name))
  if (unknown !== undefined) fail(`There is no attack ${JSON.stringify(unknown)}.`)
  return { names: names.length > 0 ? names : Object.keys(attacks), frames }
}

const { names, frames } = parseArgs(process.argv.slice(2))
const cleanUp = openCleanupScope()
const harness = new AttackHarness({ frames, measuresSpeed: true })
const rows: string[][] = []
let succeeded = 0
try {
  for (const name of names) {
    const attack = attacks[name]
    if (attack === undefined) continue
    process.stderr.write(`${name} ...\n`)
    const { isBlocked, summary, bystanders } = await harness.run(attack)
    if (!isBlocked) succeeded++
    rows.push([
      attack.description,
      isBlocked ? 'held' : 'SUCCEEDED',
      summary,
      `${bystanders.p99Ms.toFixed(0)} / ${bystanders.latencyMsMax.toFixed(0)} ms`,
    ])
  }
} finally {
  await harness.close()
  await cleanUp()
}
process.stdout.write(
  `${[
    ...formatTable([['what was tried', '', 'what happened', 'others waited'], ...rows]),
    '',
    'Others waited: how long a class that played on the same server meanwhile waited for an answer, 99 of 100 times at most, and the longest.',
    succeeded === 0 ? `No attack of ${rows.length} succeeded.` : `${succeeded} of ${rows.length} attacks succeeded.`,
  ].join('\n')}\n`,
)
process.exit(succeeded === 0 ? 0 : 1)
