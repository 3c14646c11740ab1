import { createRequire } from 'node:module'
import { readFileSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { parseSync, transformSync } from 'rolldown/utils'
import { describe, expect, test } from 'vitest'
import { REPO_ROOT } from '../../helpers/repo-root.ts'

/** Returns the entry file and all files that it imports statically, directly or indirectly. */
function staticImportsOf(entry: string): string[] {
  const read = new Set<string>()
  const open = [join(REPO_ROOT, entry)]
  for (let path = open.pop(); path !== undefined; path = open.pop()) {
    if (read.has(path)) continue
    read.add(path)
    for (const statement of parseSync(path, transformSync(path, readFileSync(path, 'utf8')).code).program.body) {
      const imported = 'source' in statement ? statement.source?.value : undefined
      if (imported?.startsWith('.') === true) open.push(resolve(path, '..', imported))
      if (imported?.startsWith('#') === true) open.push(createRequire(path).resolve(imported))
    }
  }
  return [...read].map(path => relative(REPO_ROOT, path).replaceAll('\\', '/'))
}

describe('lazy loading of commands', () => {
  test('the entry point imports no command statically', () => {
    expect(
      staticImportsOf('server/cli.ts').filter(path =>
        /^shared\/(consistency|missions)|cli\/commands\/(export|plan|replay|serve|sim)\.ts$/.test(path),
      ),
    ).toEqual([])
  })
  test('sim imports the simulation, which shows that the import scan works', () =>
    expect(staticImportsOf('server/cli/commands/sim.ts')).toContain('shared/sim/simulation.ts'))
})
