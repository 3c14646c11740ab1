import { openPostgresStore } from '#server/store/postgres.ts'
import { openSqliteStore } from '#server/store/sqlite.ts'

/**
 * A child process for kill tests. It appends to class C as fast as it can, with a few appends in flight, and prints
 * each acknowledged sequence number. Its argument is a data directory or a PostgreSQL URL.
 */
const APPENDS_IN_FLIGHT = 4

const location = process.argv[2] ?? ''
const store = await (location.startsWith('postgres:')
  ? openPostgresStore({ url: location })
  : openSqliteStore({ folder: location }))
const { ownerEpoch } = await store.acquire('C')
const last = await store.lastSeq('C')
process.stdout.write(`from ${last}\n`)
const inFlight: Promise<void>[] = []
for (let seq = last + 1; ; seq += 1) {
  const record = { round: 1, cluster: null, author: 'host', clientSeq: seq, body: { seq, text: 'x'.repeat(seq % 500) } }
  inFlight.push(
    store.append('C', ownerEpoch, seq, [record]).then(({ lastSeq }) => {
      process.stdout.write(`${lastSeq}\n`)
    }),
  )
  if (inFlight.length >= APPENDS_IN_FLIGHT) await inFlight.shift()
}
