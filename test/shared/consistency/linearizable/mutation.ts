import { readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { temporaryFolder } from '../../../helpers/cleanup.ts'
import { REPO_ROOT } from '../../../helpers/repo-root.ts'

/** A source edit in `shared/consistency`. `from` must occur exactly once, ignoring whitespace, and becomes `to`. */
export interface Mutation {
  file: string
  from: string
  to: string
}

const SHARED = join(REPO_ROOT, 'shared', 'consistency')
const pathOf = (file: string): string => join(SHARED, file)
/** Matches an import of values from a file of the project. */
const PROJECT_IMPORT = /^((?:import|export) (?:\{[^}]*\}|\*(?: as \w+)?) from )'(\.[^']+)'/gm

/** Returns a pattern that matches `text` however it has been formatted. */
const ignoringWhitespace = (text: string): RegExp =>
  new RegExp([...text.replace(/\s/g, '')].map(char => char.replace(/\W/, '\\$&')).join('\\s*'), 'g')

function mutate(text: string, { file, from, to }: Mutation): string {
  const matches = [...text.matchAll(ignoringWhitespace(from))]
  if (matches.length !== 1) throw new Error(`${file} has ${matches.length} times: ${from}`)
  return text.replace(matches[0]![0], () => to)
}

/**
 * Imports a `file` of the checkers with mutations, and passes the module to `use`. Only the mutated files and
 * those that import them are copied. Throws unless each mutation matches exactly once in an imported file, so that a
 * test never runs against unchanged code.
 */
export async function withMutations<M, T>(
  file: string,
  mutations: readonly Mutation[],
  use: (module: M) => T,
): Promise<T> {
  const folder = temporaryFolder('mutant')
  /** The path from which each visited file is imported: its own, or that of its copy. */
  const paths = new Map<string, string>()
  function copyIfAffected(source: string): string {
    if (paths.has(source) || !source.startsWith(SHARED)) return paths.get(source) ?? source
    const own = mutations.filter(mutation => pathOf(mutation.file) === source)
    let isAffected = own.length > 0
    const text = own.reduce(mutate, readFileSync(source, 'utf8')).replace(PROJECT_IMPORT, (_all, clause, specifier) => {
      const imported = copyIfAffected(join(dirname(source), specifier))
      isAffected ||= imported.startsWith(folder)
      return clause + JSON.stringify(pathToFileURL(imported).href)
    })
    const path = isAffected ? join(folder, `${paths.size}.ts`) : source
    if (isAffected) writeFileSync(path, text)
    paths.set(source, path)
    return path
  }
  const entry = copyIfAffected(pathOf(file))
  const unused = mutations.find(mutation => !paths.has(pathOf(mutation.file)))
  if (unused !== undefined) throw new Error(`${file} does not import ${unused.file}`)
  return use((await import(/* @vite-ignore */ pathToFileURL(entry).href)) as M)
}
