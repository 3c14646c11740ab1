// The data folder that is used when neither `--data` nor NETSPLIT_DATA names one.

import { readdirSync } from 'node:fs'
import { resolve } from 'node:path'
import envPaths from 'env-paths'
import { isClone } from '../infra/invocation.ts'
import { DATA_FILE, LOCK_FILE } from './lock.ts'

/** The two places where the data may be, as absolute paths. */
export interface DefaultFolders {
  /** `data` in the current directory. A clone uses it, and so did the installed command in version 1.0. */
  readonly local: string
  /** The operating system's folder for this user's application data. Null in a clone. */
  readonly perUser: string | null
}

const currentFolders = (): DefaultFolders => ({
  local: resolve('data'),
  perUser: isClone ? null : envPaths('netsplit', { suffix: '' }).data,
})

/** Returns whether a server has used a folder. One that cannot be read counts, so that opening it reports why. */
function mayHoldData(folder: string): boolean {
  try {
    return readdirSync(folder).some(name => [DATA_FILE, `${DATA_FILE}-wal`, LOCK_FILE].includes(name))
  } catch (error) {
    return !(error instanceof Error && 'code' in error && (error.code === 'ENOENT' || error.code === 'ENOTDIR'))
  }
}

/** Returns the per-user folder, unless this is a clone or a server has used the local one. */
export const chooseDefaultFolder = ({ local, perUser } = currentFolders()): string =>
  perUser === null || mayHoldData(local) ? local : perUser

/** Returns a notice if the installed command uses the local folder, which it finds from one directory only. */
export function describeLocalFolder(folder: string, { local, perUser } = currentFolders()): string | null {
  if (perUser === null || folder !== local) return null
  return mayHoldData(perUser)
    ? `There is other data in ${perUser}. To use that, start Netsplit in another directory.`
    : `Netsplit finds this folder only from this directory. To use it from anywhere, stop the server and move its files to ${perUser}.`
}
