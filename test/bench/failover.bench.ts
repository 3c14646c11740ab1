// Measures the server's start-up, and failover between two servers on one PostgreSQL. The reference for start-up is a
// Node.js process that only listens. The reference for failover is the lease, which has to expire first.

import { spawn } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { LEASE_MS } from '#server/ownership/lease.ts'
import { ServerProcesses } from '../server/harness/server-process.ts'
import { runFailoverTest } from '../server/ownership/two-servers.ts'
import { DatabaseServer } from '../server/store/database.ts'
import { checkRatio, median, parseJsonFlag, printReport } from './measure.ts'

const STARTS = 3
/** Three kills, then one stall. */
const FAILURES = 4
const LEASES_MAX = 2
const BARE_SERVER = "require('node:http').createServer().listen(0, '127.0.0.1', () => process.exit())"

/** Returns the median time of `start`. */
async function measureStartMs(start: () => Promise<unknown>): Promise<number> {
  const timesMs: number[] = []
  for (let n = 0; n < STARTS; n++) {
    const startMs = performance.now()
    await start()
    timesMs.push(performance.now() - startMs)
    programs.killAll()
  }
  return median(timesMs)
}

const json = parseJsonFlag(process.argv.slice(2))
const folder = mkdtempSync(join(tmpdir(), 'netsplit-bench-'))
const programs = new ServerProcesses(folder)
const database = new DatabaseServer()
try {
  await database.start()
  const startMs = {
    'bare Node.js': await measureStartMs(() => once(spawn(process.execPath, ['-e', BARE_SERVER]), 'exit')),
    SQLite: await measureStartMs(() => programs.serve({ NETSPLIT_DATA: mkdtempSync(join(folder, 'data-')) })),
    PostgreSQL: await measureStartMs(async () => programs.serve({ DATABASE_URL: await database.emptyUrl() })),
  }
  const { failoverTimesMs, acknowledged, lost } = await runFailoverTest(
    programs,
    await database.emptyUrl(),
    FAILURES,
    max => randomInt(max),
  )
  const limit = checkRatio('Slowest failover', Math.max(...failoverTimesMs), LEASE_MS, LEASES_MAX)
  const isOk = lost.length === 0 && limit.ok
  const row = (name: string, ms: number, referenceMs: number): string[] => [
    name,
    ms.toFixed(0),
    (ms / referenceMs).toFixed(1),
  ]
  printReport(
    json,
    { bench: 'failover', startMs, failoverTimesMs, acknowledged, lost: lost.length, ok: isOk },
    ['', 'ms', 'times the reference'],
    [
      ...Object.entries(startMs).map(([name, ms]) => row(`start-up, ${name}`, ms, startMs['bare Node.js'])),
      ...failoverTimesMs.map((ms, n) => row(`failover ${n + 1}, until everybody has rejoined`, ms, LEASE_MS)),
    ],
    ['', `${lost.length} of ${acknowledged} acknowledged actions were lost.`, limit.text],
  )
  process.exitCode = isOk ? 0 : 1
} finally {
  programs.killAll()
  rmSync(folder, { recursive: true, force: true })
  await database.remove()
}
