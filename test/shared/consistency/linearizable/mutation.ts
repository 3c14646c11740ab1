import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { REPO_ROOT } from '../../../tools/repo-root.ts'

/**
 * A source edit in a file of `shared/consistency`. `from` must occur exactly once, ignoring whitespace, and is replaced
 * by `to`.
 */
export interface Mutation {
  file: string
  from: string
  to: string
}

const shared = join(REPO_ROOT, 'shared')

/** Returns a pattern that matches `text` however it has been formatted. */
const ignoringWhitespace = (text: string): RegExp =>
  new RegExp([...text.replace(/\s/g, '')].map(char => char.replace(/\W/, '\\$&')).join('\\s*'), 'g')

/**
 * Imports `file` from a temporary, mutated copy of `shared/consistency` and passes the module to `use`. Throws unless
 * each mutation matches exactly once, so that a test never runs against unchanged code.
 */
export async function withMutations<M, T>(
  file: string,
  mutations: readonly Mutation[],
  use: (module: M) => T,
): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-planted-'))
  try {
    writeFileSync(join(folder, 'package.json'), '{ "type": "module" }')
    for (const part of ['i18n', 'sim', 'consistency'])
      cpSync(join(shared, part), join(folder, part), { recursive: true })
    for (const mutation of mutations) {
      const path = join(folder, 'consistency', mutation.file)
      const text = readFileSync(path, 'utf8')
      const matches = [...text.matchAll(ignoringWhitespace(mutation.from))]
      if (matches.length !== 1) throw new Error(`${mutation.file} has ${matches.length} times: ${mutation.from}`)
      writeFileSync(
        path,
        text.replace(matches[0]![0], () => mutation.to),
      )
    }
    return use((await import(/* @vite-ignore */ pathToFileURL(join(folder, 'consistency', file)).href)) as M)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
