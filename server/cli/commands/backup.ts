import { accessSync, constants, statSync } from 'node:fs'
import { dirname } from 'node:path'
import type { BackupSummary } from '../../store/backup/backup-file.ts'
import { createBackup, restoreBackup } from '../../store/backup/backup.ts'
import { describeLocation } from '../../store/location.ts'
import type { DataLocation } from '../../store/location.ts'
import { attempt, chooseLocation } from '../data.ts'
import { resolveUserPath } from '../files.ts'
import { formatCount } from '../print.ts'
import type { CommandDefinition, CommandResult } from '../definition.ts'
import { dataOption } from '../options.ts'
import { UsageError } from '../usage.ts'

export const defineBackup: CommandDefinition = (command, finish) =>
  command
    .description('Writes all classes, work, grades and recordings to a new file. The server may be running.')
    .argument('<file>', 'the backup to write', parseBackupPath)
    .addOption(dataOption())
    .addHelpText('after', '\nExit status: 0 the backup is complete, 2 no backup was written.')
    .action(async (file, { data }) => finish(await runBackup(file, chooseLocation(data))))

export const defineRestore: CommandDefinition = (command, finish) =>
  command
    .description(
      'Restores a backup into a folder or database without classes. The server may be running. ' +
        'A backup of either kind of storage can be restored into the other.',
    )
    .argument('<file>', 'the backup to read', parseBackupPath)
    .addOption(dataOption())
    .option('--replace', 'replaces existing data, after setting a copy of it aside; stop the server first')
    .addHelpText('after', '\nExit status: 0 the backup was restored, 2 nothing was restored.')
    .action(async (file, { data, replace }) => finish(await runRestore(file, chooseLocation(data), replace === true)))

const describeContents = ({ classes, submissions, recordings }: BackupSummary): string =>
  `${formatCount(classes, 'class', 'classes')}, ${formatCount(submissions, 'submission')} and ${formatCount(recordings, 'recording')}`

function parseBackupPath(file: string): string {
  if (file === '' || file === '-') throw new UsageError('A file is expected, such as ~/netsplit.backup.')
  return resolveUserPath(file)
}

/** Writes a backup. Throws `UsageError` if it cannot, and then leaves no file. */
async function runBackup(file: string, location: DataLocation): Promise<CommandResult> {
  const source = describeLocation(location)
  await attempt(`write ${file}`, () => accessSync(dirname(file), constants.W_OK))
  const summary = await attempt(`back up ${source}`, () => createBackup(location, file))
  return { lines: [`Backed up ${source} to ${file}.`, `The backup holds ${describeContents(summary)}.`], status: 0 }
}

/** Restores a backup. Throws `UsageError` if it cannot, and then leaves the existing data as it is. */
async function runRestore(file: string, location: DataLocation, shouldReplace: boolean): Promise<CommandResult> {
  const target = describeLocation(location)
  await attempt(`read ${file}`, () => {
    accessSync(file, constants.R_OK)
    if (!statSync(file).isFile()) throw new Error('it is not a file')
  })
  const { summary, replacedDataPath } = await attempt(`restore ${file} into ${target}`, () =>
    restoreBackup(location, file, shouldReplace),
  )
  const lines = [`Restored ${describeContents(summary)} into ${target}.`]
  if (summary.createdAtMs !== null) lines.push(`The backup was made on ${new Date(summary.createdAtMs).toUTCString()}.`)
  if (replacedDataPath !== null)
    lines.push(`The replaced data is in ${replacedDataPath}. Delete it when you no longer need it.`)
  return { lines, status: 0 }
}
