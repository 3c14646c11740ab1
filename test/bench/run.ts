// `npm run bench -- NAME`: runs NAME.bench.ts with the remaining arguments.
import { readdirSync } from 'node:fs'

const names = readdirSync(import.meta.dirname).flatMap(file => /^.*(?=\.bench\.ts$)/.exec(file) ?? [])
const [name = ''] = process.argv.splice(2, 1)

if (names.includes(name)) await import(`./${name}.bench.ts`)
else {
  console.error(`Usage: npm run bench -- NAME [--json]\nNames: ${names.toSorted().join(', ')}`)
  process.exitCode = 2
}
