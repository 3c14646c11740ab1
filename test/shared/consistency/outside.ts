// Vitest's configuration imports this file, so it cannot import the sources.
import { join, resolve } from 'node:path'
import { REPO_ROOT } from '../../helpers/repo-root.ts'

/**
 * Returns the directory of external histories with known verdicts: `NETSPLIT_HISTORIES`, or a directory next to the
 * project. The files are read in place and never copied.
 */
export const outsideFolder = (): string =>
  resolve(process.env['NETSPLIT_HISTORIES'] ?? join(REPO_ROOT, '..', 'shared', 'histories'))

/** Appears in the full name of every test that reads these files. Such a test may be skipped even in CI. */
export const OUTSIDE_HISTORIES = 'histories recorded by other projects'
