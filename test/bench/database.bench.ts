// Measures how many appends one PostgreSQL sustains. Each simulated server is a real store with 50 classes, and each
// class appends one record as soon as its previous one is durable. All stores run in this process. The reference is a
// single connection that commits one plain INSERT at a time.

import { openPostgresStore } from '#server/store/postgres.ts'
import { DatabaseServer } from '../server/store/database.ts'
import { NOISE } from './baseline.ts'
import type { Metric } from './baseline.ts'
import { benchCommand, report } from './command.ts'

const SERVER_COUNTS = [1, 4, 12]
const CLASSES_PER_SERVER = 50
const MEASURE_MS = 5_000
const BODY = { t: 'input', input: { kind: 'act', atMs: 60_000, seat: 1, action: { kind: 'grant-vote', message: 12 } } }

/** Repeats each writer concurrently, with a sequence number from 1, and returns the total writes a second. */
async function measureRate(writers: readonly ((seq: number) => Promise<unknown>)[]): Promise<number> {
  const startMs = performance.now()
  let writes = 0
  await Promise.all(
    writers.map(async write => {
      for (let seq = 1; performance.now() - startMs < MEASURE_MS; seq++, writes++) await write(seq)
    }),
  )
  return (writes / (performance.now() - startMs)) * 1_000
}

async function measureAppends(url: string, servers: number): Promise<number> {
  const stores = []
  const writers: ((seq: number) => Promise<unknown>)[] = []
  for (let server = 0; server < servers; server++) {
    const store = await openPostgresStore({ url })
    stores.push(store)
    for (let n = 0; n < CLASSES_PER_SERVER; n++) {
      const classId = `${server}-${n}`
      const { ownerEpoch } = await store.createClass({ classId, instructorSecretHash: '', createdAtMs: 0, body: {} })
      writers.push(seq =>
        store.append(classId, ownerEpoch, seq, [
          { round: 1, cluster: 0, author: 'student', clientSeq: seq, body: BODY },
        ]),
      )
    }
  }
  const rate = await measureRate(writers)
  await Promise.all(stores.map(store => store.close()))
  return rate
}

const command = benchCommand('database').parse()
const database = new DatabaseServer()
try {
  await database.start(['max_connections=100', 'shared_buffers=128MB'])
  const client = await database.connect()
  await client.query('CREATE TABLE reference (seq int PRIMARY KEY, body text)')
  const reference = await measureRate([
    seq => client.query('INSERT INTO reference VALUES ($1, $2)', [seq, JSON.stringify(BODY)]),
  ])
  await client.end()
  const metrics: Metric[] = []
  for (const servers of SERVER_COUNTS)
    metrics.push({
      name: `appends a second, ${servers} x ${CLASSES_PER_SERVER} classes`,
      value: await measureAppends(await database.emptyUrl(), servers),
      reference,
      better: 'higher',
      tolerance: NOISE.wallClock,
    })
  report(command, {
    metrics,
    notes: [`Reference: ${reference.toFixed(0)} plain inserts a second, each in its own transaction.`],
  })
} finally {
  await database.remove()
}
