// Lists and changes the classes in a store. A server may be running: see `server/ownership/outside-changes.ts`.

import { createInterface } from 'node:readline/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { z } from 'zod'
import { parseClassCode } from '#shared/classroom/class-code.ts'
import { hashDerivedKeys, hashSecret, newSecret } from '../../infra/secrets.ts'
import { deleteClassAsOperator } from '../../ownership/retention.ts'
import { inspectData } from '../../store/backup/backup.ts'
import { describeLocation } from '../../store/location.ts'
import type { DataLocation } from '../../store/location.ts'
import { SCHEMA_VERSION } from '../../store/migrations.ts'
import { openPostgresStore } from '../../store/postgres.ts'
import { openSqliteStore } from '../../store/sqlite.ts'
import type { ClassListing, Store } from '../../store/types.ts'
import { attempt, chooseLocation, DATA_HELP, DATA_OPTIONS } from '../data.ts'
import { formatCount, formatTable } from '../print.ts'
import { parseOptions, UsageError } from '../usage.ts'

const classesHelp = `netsplit classes [list | delete CODE | new-key CODE | renew-links CODE] [options]

  list            lists all classes (the default)
  delete CODE     permanently deletes a class with its work, grades and recordings
  new-key CODE    prints a new instructor link. The old instructor, co-instructor and projector links stop working.
  renew-links CODE
                  replaces all personal links, and signs out the students who use them. Their work stays.

The server may be running. A round in progress is paused by new-key and renew-links, and ended by delete.

${DATA_HELP}
  --yes           deletes without asking
  --leaked        with new-key: also renews all personal links and ends all share links to rounds
  --url URL       the address of the server, for the link (http://localhost with PORT and BASE_PATH)

Exit status: 0 done, 2 bad arguments, an unknown class, a deletion that was not confirmed, or unusable data.`

/** A server checks the epochs of its classes every second. The rest is margin. */
const SERVER_NOTICES_MS = 2_000

const bodySchema = z.object({ title: z.string(), phase: z.string(), students: z.array(z.unknown()) })

/** Returns the listed fields of a class record, or null if it was erased or cannot be read. */
function readBody({ bodyJson }: ClassListing): z.infer<typeof bodySchema> | null {
  try {
    return bodySchema.parse(JSON.parse(bodyJson))
  } catch {
    return null
  }
}

const formatDate = (ms: number | null): string => (ms === null ? '-' : new Date(ms).toISOString().slice(0, 10))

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
      String(body?.students.length ?? 0),
      String(listing.submissions),
      describeState(listing, body?.phase),
    ]
  })
  return formatTable([['Code', 'Title', 'Opened', 'Last used', 'Students', 'Submissions', 'State'], ...rows], [4, 5])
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

/** Runs `netsplit classes`. Throws `UsageError` for bad arguments, an unknown class or unusable data. */
export async function runClasses(args: readonly string[]): Promise<{ lines: string[]; status: 0 }> {
  const options = {
    ...DATA_OPTIONS,
    yes: { type: 'boolean' },
    leaked: { type: 'boolean' },
    url: { type: 'string' },
  } as const
  const { values, positionals } = parseOptions(args, options, Infinity)
  if (values.help === true) return { lines: [classesHelp], status: 0 }
  const [action = 'list', codeText = ''] = positionals
  const code = parseClassCode(codeText)
  const isValid =
    action === 'list'
      ? positionals.length <= 1
      : ['delete', 'new-key', 'renew-links'].includes(action) && code !== null && positionals.length === 2
  if (!isValid)
    throw new UsageError(
      'Expected list, delete CODE, new-key CODE or renew-links CODE, where CODE is six letters and digits.',
    )
  if (values.leaked === true && action !== 'new-key') throw new UsageError('--leaked is an option of new-key.')
  const serverUrl = parseServerUrl(values.url)
  const location = chooseLocation(values.data)
  const place = describeLocation(location)

  const run = async (store: Store, isInUse: boolean): Promise<string[]> => {
    const listings = await store.listClasses()
    if (action === 'list') {
      const total = `${formatCount(listings.length, 'class', 'classes')} in ${place}.`
      return listings.length === 0 ? [total] : [...formatClasses(listings), '', total]
    }
    const listing = listings.find(({ classId }) => classId === code)
    if (listing === undefined) throw new UsageError(`There is no class ${code} in ${place}.`)
    const lines = await (action === 'delete'
      ? deleteClass(store, listing, values.yes === true)
      : action === 'new-key'
        ? replaceKey(store, listing, serverUrl, values.leaked === true)
        : renewLinks(store, listing.classId))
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
    'The instructor gets the new links under Grades, Students, and sends them to the students.',
  ]
}

async function replaceKey(
  store: Store,
  { classId }: ClassListing,
  serverUrl: string,
  isLeaked: boolean,
): Promise<string[]> {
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
  return [...lines, 'All share links to rounds have ended.', ...(await renewLinks(store, classId))]
}
