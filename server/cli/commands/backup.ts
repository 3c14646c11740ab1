import { accessSync, constants, statSync } from 'node:fs'
import { dirname } from 'node:path'
import type { BackupSummary } from '../../store/backup/backup-file.ts'
import { createBackup, restoreBackup } from '../../store/backup/backup.ts'
import { describeLocation } from '../../store/location.ts'
import { attempt, chooseLocation, DATA_HELP, DATA_OPTIONS } from '../data.ts'
import { resolveUserPath } from '../files.ts'
import { formatCount } from '../print.ts'
import { parseOptions, UsageError } from '../usage.ts'

const backupHelp = `netsplit backup FILE [options]

Writes all classes, work, grades and recordings to a new file. The server may be running.

${DATA_HELP}

Exit status: 0 the backup is complete, 2 no backup was written.`

const restoreHelp = `netsplit restore FILE [options]

Restores a backup into a folder or database without classes. The server must be stopped.
A backup of either kind of storage can be restored into the other.

${DATA_HELP}
  --replace       replaces existing data, after setting a copy of it aside

Exit status: 0 the backup was restored, 2 nothing was restored.`

const describeContents = ({ classes, submissions, recordings }: BackupSummary): string =>
  `${formatCount(classes, 'class', 'classes')}, ${formatCount(submissions, 'submission')} and ${formatCount(recordings, 'recording')}`

function requireFile(command: string, [file]: readonly string[]): string {
  if (file === undefined || file === '' || file === '-')
    throw new UsageError(`A file is expected, as in: netsplit ${command} ~/netsplit.backup`)
  return resolveUserPath(file)
}

/** Writes a backup. Throws `UsageError` if it cannot, and then leaves no file. */
export async function runBackup(args: readonly string[]): Promise<{ lines: string[]; status: 0 }> {
  const { values, positionals } = parseOptions(args, DATA_OPTIONS, 1)
  if (values.help === true) return { lines: [backupHelp], status: 0 }
  const file = requireFile('backup', positionals)
  const location = chooseLocation(values.data)
  const source = describeLocation(location)
  await attempt(`write ${file}`, () => accessSync(dirname(file), constants.W_OK))
  const summary = await attempt(`back up ${source}`, () => createBackup(location, file))
  return { lines: [`Backed up ${source} to ${file}.`, `The backup holds ${describeContents(summary)}.`], status: 0 }
}

/** Restores a backup. Throws `UsageError` if it cannot, and then leaves the existing data as it is. */
export async function runRestore(args: readonly string[]): Promise<{ lines: string[]; status: 0 }> {
  const { values, positionals } = parseOptions(args, { ...DATA_OPTIONS, replace: { type: 'boolean' } }, 1)
  if (values.help === true) return { lines: [restoreHelp], status: 0 }
  const file = requireFile('restore', positionals)
  const location = chooseLocation(values.data)
  const target = describeLocation(location)
  await attempt(`read ${file}`, () => {
    accessSync(file, constants.R_OK)
    if (!statSync(file).isFile()) throw new Error('it is not a file')
  })
  const { summary, replacedDataPath } = await attempt(`restore ${file} into ${target}`, () =>
    restoreBackup(location, file, values.replace === true),
  )
  const lines = [`Restored ${describeContents(summary)} into ${target}.`]
  if (summary.createdAtMs !== null) lines.push(`The backup was made on ${new Date(summary.createdAtMs).toUTCString()}.`)
  if (replacedDataPath !== null)
    lines.push(`The replaced data is in ${replacedDataPath}. Delete it when you no longer need it.`)
  return { lines, status: 0 }
}
