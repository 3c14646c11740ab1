import { existsSync, readFileSync, readdirSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import type { Json } from '#shared/util/json.ts'
import { REPO_ROOT } from '../../../../helpers/repo-root.ts'

/**
 * Returns the directory of external histories with known verdicts: `NETSPLIT_HISTORIES`, or a directory next to the
 * project. The files are read in place and never copied.
 */
export const outsideFolder = (): string =>
  resolve(process.env['NETSPLIT_HISTORIES'] ?? join(REPO_ROOT, '..', 'shared', 'histories'))

/** An external history file. */
export interface OutsideFile {
  /** The path relative to the directory, such as `porcupine/etcd_000.json`. */
  name: string
  path: string
  text: string
  expected: { linearizable?: boolean }
  model: { type: string; init: Json }
}

/**
 * Returns all files with a known linearizability verdict, sorted by name. Returns none if the directory is absent, so
 * guard tests with `needs('histories')`.
 */
export function outsideHistories(): OutsideFile[] {
  const folder = outsideFolder()
  if (!existsSync(folder)) return []
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile() && entry.name.endsWith('.json'))
    .map(entry => join(entry.parentPath, entry.name))
    .sort()
    .map((path): OutsideFile => {
      const text = readFileSync(path, 'utf8')
      const { expected, model } = JSON.parse(text) as Pick<OutsideFile, 'expected' | 'model'>
      return { name: relative(folder, path), path, text, expected, model }
    })
    .filter(({ expected }) => expected.linearizable !== undefined)
}

/** Appears in the full name of every test that reads these files. Such a test may be skipped even in CI. */
export const OUTSIDE_HISTORIES = 'histories recorded by other projects'
