import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { REPO_ROOT } from './repo-root.ts'

/**
 * Returns the path of Bun, which the tests use to run JavaScriptCore, or null if this platform has none. The binary
 * stays in its platform package unless install scripts ran, which this project disables, so both locations are
 * searched.
 */
export function findBun(): string | null {
  const modules = join(REPO_ROOT, 'node_modules')
  const platforms = join(modules, '@oven')
  const folders = existsSync(platforms) ? readdirSync(platforms).map(platform => join(platforms, platform)) : []
  const candidates = [...folders, join(modules, 'bun')].flatMap(folder => [
    join(folder, 'bin', 'bun'),
    join(folder, 'bin', 'bun.exe'),
  ])
  return (
    candidates.find(path => existsSync(path) && spawnSync(path, ['--version'], { stdio: 'ignore' }).status === 0) ??
    null
  )
}
