import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { REPO_ROOT } from '../../tools/repo-root.ts'

/** Copies the build to `folder`, without the gzipped files that the server would send in place of edited ones. */
export function copyEditableDist(folder: string): void {
  cpSync(join(REPO_ROOT, 'dist'), folder, { recursive: true, filter: path => !path.endsWith('.gz') })
}
