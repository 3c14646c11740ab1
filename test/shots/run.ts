// `npm run shots -- SUBJECT ...` saves pictures for a person to look at. Each subject's file describes its arguments.

import process from 'node:process'

const subjects = new Map<string, () => Promise<unknown>>([
  ['pages', () => import('./pages.ts')],
  ['boards', () => import('./boards.ts')],
  ['puzzles', () => import('./puzzles.ts')],
  ['stories', () => import('./stories.ts')],
  ['stages', () => import('./stages.ts')],
])

// The subject parses the remaining arguments as its own.
const [name = ''] = process.argv.splice(2, 1)
const draw = subjects.get(name)
if (draw === undefined) {
  process.stderr.write(`Usage: npm run shots -- ${[...subjects.keys()].join('|')} ...\n`)
  process.exit(2)
}
await draw()
