// `npm run bench -- NAME`: runs NAME.bench.ts with the remaining arguments.
import { readdirSync } from 'node:fs'
import { UsageError } from '#server/cli/usage.ts'

const names = readdirSync(import.meta.dirname).flatMap(file => /^.*(?=\.bench\.ts$)/.exec(file) ?? [])
const [name = ''] = process.argv.splice(2, 1)

process.env['LOG_LEVEL'] ??= 'warn'
// Node would exit with status 1, which here means a result that is worse than its baseline.
process.on('uncaughtException', error => {
  console.error(error instanceof UsageError ? error.message : error)
  process.exit(2)
})

if (names.includes(name)) await import(`./${name}.bench.ts`)
else {
  console.error(`Usage: npm run bench -- NAME [--record] [--json] [--help]\nNames: ${names.toSorted().join(', ')}`)
  process.exitCode = 2
}
