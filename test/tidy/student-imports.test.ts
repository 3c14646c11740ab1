// A page downloads only the mission that it shows, through the loaders of the registry. One import of a module that
// knows all missions would double its weight.

import { posix } from 'node:path'
import { describe, expect, test } from 'vitest'
import { readFiles } from './sources.ts'

/** The modules whose dynamic imports load one mission, its challenge, or the puzzles, when a page needs it. */
const LOADERS = ['shared/missions/registry.ts', 'shared/challenges/registry.ts', 'shared/puzzles/recorded-mission.ts']
const STATIC_IMPORT = /^(?:import|export) (?!type )(?:[^'=]* from )?'([^']+)'/gm
const DYNAMIC_IMPORT = /\bimport\('([^']+)'\)/g
/** Matches the module that loads every mission, and a mission's own modules. */
const MISSION_CODE = /^shared\/missions\/(index\.ts|(?!kit\/)[\w-]+\/)/
/** Matches a chain in which a worksheet, which is about one mission, reads that mission's state. */
const WORKSHEET_IMPORT = /shared\/lesson\/sheets\/\S+ > shared\/missions\/[\w-]+\/(state|tracking)\.ts$/

/** A page imports these on demand, at a puzzle step or a debrief. They load all puzzles, which read mission state. */
const PUZZLE_STEPS = [
  'client/pages/play/slides/puzzle.tsx',
  'client/pages/projector/puzzle.tsx',
  'client/model/course/outline.ts',
]

const sources = new Map(readFiles('{client,server,shared}/**/*.{ts,tsx}').map(({ path, text }) => [path, text]))

function importsOf(path: string): string[] {
  const text = sources.get(path) ?? ''
  const find = (pattern: RegExp): string[] =>
    [...text.matchAll(pattern)].map(([, name = '']) =>
      name.startsWith('.') ? posix.join(path, '..', name) : name.replace(/^#/, ''),
    )
  const onDemand = LOADERS.includes(path) ? [] : find(DYNAMIC_IMPORT).filter(name => !PUZZLE_STEPS.includes(name))
  return [...find(STATIC_IMPORT), ...onDemand]
}

/** Returns the chains of imports by which `entry` reaches mission code without the registry. */
function findMissionImports(entry: string): string[] {
  const chains = new Map([[entry, entry]])
  const found: string[] = []
  for (const [path, chain] of chains)
    if (MISSION_CODE.test(path)) found.push(chain)
    else for (const next of importsOf(path)) if (!chains.has(next)) chains.set(next, `${chain} > ${next}`)
  return found
}

describe('missions in pages', () => {
  test.each(['join', 'play', 'solo', 'replay', 'projector'])('the %s page imports none directly', page => {
    const entry = `client/pages/${page}/main.tsx`
    expect(importsOf(entry)).not.toEqual([])
    expect(findMissionImports(entry)).toEqual([])
  })

  test('the homework page imports only what its worksheets read', () => {
    const chains = findMissionImports('client/pages/homework/main.tsx')
    expect(chains).not.toEqual([])
    expect(chains.filter(chain => !WORKSHEET_IMPORT.test(chain))).toEqual([])
  })

  test('reports the library, which runs every mission', () =>
    expect(findMissionImports('server/library.ts').join('\n')).toContain('> shared/missions/index.ts'))
})
