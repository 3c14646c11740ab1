import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { top } from '../../../tools/top.ts'

/**
 * A piece of text in a file of `shared/consistency`, which stands there once, however it is broken into lines, and what
 * stands there instead.
 */
export interface Change {
  file: string
  from: string
  to: string
}

const shared = join(top, 'shared')

/** Finds a text whatever blanks and line breaks a formatter put into it. */
const anyBlanks = (text: string): RegExp =>
  new RegExp([...text.replace(/\s/g, '')].map(letter => letter.replace(/\W/, '\\$&')).join('\\s*'), 'g')

/**
 * Loads `file` of `shared/consistency` from a copy with changes, for a moment's use by `use`. Throws when what is to be
 * changed is not there exactly once, so that a test never goes on with a copy that is like the original.
 */
export async function withPlanted<M, T>(file: string, changes: readonly Change[], use: (module: M) => T): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-planted-'))
  try {
    writeFileSync(join(folder, 'package.json'), '{ "type": "module" }')
    for (const part of ['i18n', 'sim', 'consistency'])
      cpSync(join(shared, part), join(folder, part), { recursive: true })
    for (const change of changes) {
      const path = join(folder, 'consistency', change.file)
      const text = readFileSync(path, 'utf8')
      const found = [...text.matchAll(anyBlanks(change.from))]
      if (found.length !== 1) throw new Error(`${change.file} has ${found.length} times: ${change.from}`)
      writeFileSync(
        path,
        text.replace(found[0]![0], () => change.to),
      )
    }
    return use((await import(/* @vite-ignore */ pathToFileURL(join(folder, 'consistency', file)).href)) as M)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
