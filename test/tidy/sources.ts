import { readFileSync } from 'node:fs'
import { globSync } from 'tinyglobby'
import { join } from 'node:path'
import { normalizePath } from 'vite'
import { REPO_ROOT } from '../helpers/repo-root.ts'

/** A source file: its path from the repository root, with forward slashes, and its contents. */
export interface SourceFile {
  path: string
  text: string
}

/** Lists the paths of the files that match a glob pattern, relative to the repository root. */
export const listFiles = (...patterns: string[]): string[] =>
  globSync(patterns, { cwd: REPO_ROOT, ignore: 'shared/i18n/generated/**' }).map(normalizePath)

/** Reads the files of `listFiles`. */
export const readFiles = (...patterns: string[]): SourceFile[] =>
  listFiles(...patterns).map(path => ({ path, text: readFileSync(join(REPO_ROOT, path), 'utf8') }))
