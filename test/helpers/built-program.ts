// How tests start the program that users run. `npm run setup` builds it.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { REPO_ROOT } from './repo-root.ts'

/** The path of the built `netsplit` command. */
export const BUILT_PROGRAM = join(REPO_ROOT, 'lib', 'netsplit.js')

/** Returns this process's environment with `settings`, for the built program. */
export const programEnvironment = (settings: NodeJS.ProcessEnv): NodeJS.ProcessEnv => ({
  ...process.env,
  ...settings,
})

const { scripts } = JSON.parse(readFileSync(join(REPO_ROOT, 'package.json'), 'utf8')) as { scripts: { start: string } }

/** The garbage collector's options in `npm start`. docs/operators/configuration.md explains them. */
export const serverFlags = scripts.start.split(' ').filter(word => word.startsWith('--'))
