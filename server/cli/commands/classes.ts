// Lists and changes the classes in a store. A server may be running: see `server/ownership/store-watch.ts`.

import { createInterface } from 'node:readline/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { Argument } from '@commander-js/extra-typings'
import { z } from 'zod'
import { parseClassCode } from '#shared/classroom/class-code.ts'
import { hashDerivedKeys, hashSecret, newSecret } from '../../infra/secrets.ts'
import { deleteClassAsOperator } from '../../ownership/retention.ts'
import { inspectData } from '../../store/backup/backup.ts'
import { describeLocation } from '../../store/location.ts'
import type { DataLocation } from '../../store/location.ts'
import { MB } from '../../store/limits.ts'
import { SCHEMA_VERSION } from '../../store/migrations.ts'
import { openPostgresStore } from '../../store/postgres.ts'
import { openSqliteStore } from '../../store/sqlite.ts'
import type { ClassListing, Store } from '../../store/types.ts'
import { attempt, chooseLocation } from '../data.ts'
import { formatCount, formatTable } from '../print.ts'
import type { CommandDefinition, CommandResult } from '../definition.ts'
import { dataOption, refuseUnknownCommand } from '../options.ts'
import { UsageError } from '../usage.ts'
import { scaleTimeout } from '../../infra/timeouts.ts'

const HELP_NOTES = `
The server may be running. A round in progress is paused by new-key and
renew-links, and ended by delete.

Exit status: 0 done, 2 bad arguments, an unknown class, a deletion that was not
confirmed, or unusable data.`

export const defineClasses: CommandDefinition = (command, finish) => {
  const classes = command
    .description('Lists or changes the classes of a server.')
    .addOption(dataOption())
    // Accepts --data on either side of the subcommand.
    .enablePositionalOptions(false)
    // The help of a subcommand lists --data, but not the program's --version.
    .configureHelp({
      visibleGlobalOptions: ({ parent }) => (parent === command ? [...command.options] : []),
      showGlobalOptions: true,
    })
    .helpCommand(false)
    .addHelpText('afterAll', HELP_NOTES)
    .hook('preSubcommand', () => refuseUnknownCommand(command, command.args[0]))
  const location = (): DataLocation => chooseLocation(classes.opts().data)
  const codeArgument = new Argument('<code>', 'the code of the class').argParser(parseCodeArgument)

  classes
    .command('list', { isDefault: true })
    .description('Lists all classes (the default).')
    .action(async () => finish(await listClasses(location())))
  classes
    .command('delete')
    .description('Permanently deletes a class with its work, grades and recordings.')
    .addArgument(codeArgument)
    .option('--yes', 'deletes without asking')
    .action(async (code, { yes }) =>
      finish(await changeClass(location(), code, (store, listing) => deleteClass(store, listing, yes === true))),
    )
  classes
    .command('new-key')
    .description('Prints a new instructor link. The old instructor, co-instructor and projector links stop working.')
    .addArgument(codeArgument)
    .option('--leaked', 'also renews all personal links and ends all share links to rounds')
    .option('--url <url>', "the server's address, for the link (default: http://localhost with PORT and BASE_PATH)")
    .action(async (code, { leaked, url }) => {
      const serverUrl = parseServerUrl(url)
      finish(await changeClass(location(), code, store => replaceKey(store, code, serverUrl, leaked === true)))
    })
  classes
    .command('renew-links')
    .description('Replaces all personal links, and signs out their students and all merged names. Their work stays.')
    .addArgument(codeArgument)
    .action(async code => finish(await changeClass(location(), code, store => renewLinks(store, code))))
}

/** A server checks the epochs of its classes every second. The rest is margin. */
const SERVER_NOTICES_MS = scaleTimeout(2_000)

const bodySchema = z.object({
  title: z.string(),
  phase: z.string(),
  students: z.array(z.object({ isTrial: z.boolean().optional() })),
})

/** Returns the listed fields of a class record, or null if it was erased or cannot be read. */
function readBody({ bodyJson }: ClassListing): z.infer<typeof bodySchema> | null {
  try {
    return bodySchema.parse(JSON.parse(bodyJson))
  } catch {
    return null
  }
}

const formatDate = (ms: number | null): string => (ms === null ? '-' : new Date(ms).toISOString().slice(0, 10))

const formatMb = (bytes: number): string => (bytes / MB).toFixed(1)

function describeState(listing: ClassListing, phase: string | undefined): string {
  if (listing.binnedAtMs !== null) return 'expired'
  if (listing.closedAtMs !== null || phase === 'closed') return 'closed'
  return phase === 'round' ? 'in a round' : 'open'
}

function formatClasses(listings: readonly ClassListing[]): string[] {
  const rows = listings.map(listing => {
    const body = readBody(listing)
    return [
      listing.classId,
      body?.title ?? '-',
      formatDate(listing.createdAtMs),
      formatDate(listing.usedAtMs),
      String(body?.students.filter(({ isTrial }) => !isTrial).length ?? 0),
      String(listing.submissions),
      formatMb(listing.bytes),
      describeState(listing, body?.phase),
    ]
  })
  return formatTable(
    [['Code', 'Title', 'Opened', 'Last used', 'Students', 'Submissions', 'MB', 'State'], ...rows],
    [4, 5, 6],
  )
}

/** Opens existing data beside any server that uses it, and runs `work`. */
async function withStore<T>(location: DataLocation, work: (store: Store, isInUse: boolean) => Promise<T>): Promise<T> {
  const { version, isInUse } = await inspectData(location)
  if (version === 0) throw new Error('it holds no Netsplit data. Check NETSPLIT_DATA and DATABASE_URL.')
  // Opening the store would migrate it under the running server.
  if (isInUse && version < SCHEMA_VERSION)
    throw new Error('an older Netsplit is running on it. Restart the server first.')
  const { folder, databaseUrl: url } = location
  const store = await (url === undefined ? openSqliteStore({ folder, isShared: true }) : openPostgresStore({ url }))
  try {
    return await work(store, isInUse)
  } finally {
    await store.close()
  }
}

/** Asks for the code of the class on the terminal. Throws `UsageError` unless the operator types it. */
async function confirmDeletion(listing: ClassListing): Promise<void> {
  const { classId } = listing
  if (!process.stdin.isTTY) throw new UsageError(`Deleting class ${classId} cannot be undone. Confirm it with --yes.`)
  const terminal = createInterface({ input: process.stdin, output: process.stderr })
  process.stderr.write(`${formatClasses([listing]).join('\n')}\n`)
  // Ctrl-C and Ctrl-D reject the question.
  const answer = await terminal.question('This cannot be undone. Type the code to delete the class: ').catch(() => '')
  terminal.close()
  if (parseClassCode(answer.trim()) !== classId) throw new UsageError('Nothing was deleted.')
}

function parseServerUrl(text: string | undefined): string {
  const basePath = (process.env['BASE_PATH'] ?? '').replace(/^\//, '')
  const url = URL.parse(text ?? `http://localhost:${process.env['PORT'] || '2567'}/${basePath}`)
  if (url === null || !/^https?:$/.test(url.protocol))
    throw new UsageError('--url must be the address of the server, such as https://netsplit.example.org.')
  return url.origin + url.pathname.replace(/\/$/, '')
}

function parseCodeArgument(text: string): string {
  const code = parseClassCode(text)
  if (code === null)
    throw new UsageError(`Expected a class code of six letters and digits, not ${JSON.stringify(text)}.`)
  return code
}

async function listClasses(location: DataLocation): Promise<CommandResult> {
  const place = describeLocation(location)
  const [listings, { bytes, bytesMax }] = await attempt(`use ${place}`, () =>
    withStore(location, store => Promise.all([store.listClasses(), store.readUsage()])),
  )
  const total = `${formatCount(listings.length, 'class', 'classes')} in ${place}.`
  const usage = `Storage: ${formatMb(bytes)} of ${Math.floor(bytesMax / MB)} MB.`
  return { lines: listings.length === 0 ? [total] : [...formatClasses(listings), '', total, usage], status: 0 }
}

/** Applies `change`, which returns the lines to print. Throws `UsageError` for an unknown class or unusable data. */
async function changeClass(
  location: DataLocation,
  code: string,
  change: (store: Store, listing: ClassListing) => Promise<string[]>,
): Promise<CommandResult> {
  const place = describeLocation(location)
  const run = async (store: Store, isInUse: boolean): Promise<string[]> => {
    const listing = (await store.listClasses()).find(({ classId }) => classId === code)
    if (listing === undefined) throw new UsageError(`There is no class ${code} in ${place}.`)
    const lines = await change(store, listing)
    // The old keys must have stopped working by the time the command reports success.
    if (isInUse) await sleep(SERVER_NOTICES_MS)
    return lines
  }
  return { lines: await attempt(`use ${place}`, () => withStore(location, run)), status: 0 }
}

async function deleteClass(store: Store, listing: ClassListing, isConfirmed: boolean): Promise<string[]> {
  if (!isConfirmed) await confirmDeletion(listing)
  await deleteClassAsOperator(store, listing.classId, Date.now())
  return [`Deleted class ${listing.classId} with its work, grades and recordings.`]
}

async function renewLinks(store: Store, classId: string): Promise<string[]> {
  await store.revokePersonalLinks(classId, hashSecret(newSecret()))
  return [
    `The old personal links of class ${classId} no longer work. All work and grades are kept.`,
    'Typed names that were merged are signed out too, and now have personal links.',
    'The instructor gets the new links under Manage students, and sends them to the students.',
  ]
}

async function replaceKey(store: Store, classId: string, serverUrl: string, isLeaked: boolean): Promise<string[]> {
  const secret = newSecret()
  // The key goes first, or its holder could fetch the renewed links.
  await store.replaceKeys(classId, hashSecret(secret), hashDerivedKeys(secret))
  const lines = [
    `The new instructor link of class ${classId} is:`,
    `${serverUrl}/instructor#${classId}.${secret}`,
    'The old instructor, co-instructor and projector links no longer work.',
  ]
  if (!isLeaked)
    return [
      ...lines,
      "Students' personal links and share links to rounds still do, and whoever had the old key may have copied them.",
      `To renew all personal links: netsplit classes renew-links ${classId}`,
      'To end both kinds of link, repeat new-key with --leaked.',
    ]
  await store.removeSharesOfClass(classId)
  return [
    ...lines,
    'All share links to rounds have ended.',
    ...(await renewLinks(store, classId)),
    'The instructor should check there who can join, and remove anybody who is not their student.',
  ]
}
