import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, rmSync, statSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { beforeEach, describe, expect, test } from 'vitest'
import { openSqliteStore } from '#server/store/sqlite.ts'
import type { Store } from '#server/store/types.ts'
import { aClass, anInput, expectRefusal } from './samples.ts'
import { sampleSize } from '../../helpers/sample-sizes.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'

const KILLS = sampleSize({ test: 6, soak: 15 })
const APPENDER = fileURLToPath(new URL('./appender.ts', import.meta.url))

let folder: string
beforeEach(async () => {
  folder = temporaryFolder()
  const store = await openSqliteStore({ folder })
  await store.createClass(aClass('C'))
  await store.close()
})

/**
 * Runs an appender, kills it after `acknowledgedMin` more acknowledgements, and returns the last acknowledged sequence
 * number.
 */
async function appendUntilKilled(acknowledgedMin: number): Promise<number> {
  const child = spawn(process.execPath, [APPENDER, folder], { stdio: ['ignore', 'pipe', 'inherit'] })
  const closed = once(child, 'close')
  let text = ''
  let start: number | null = null
  const acknowledged = () => Number(text.slice(0, text.lastIndexOf('\n')).split('\n').at(-1)?.replace('from ', '') ?? 0)
  child.stdout.setEncoding('utf8').on('data', (part: string) => {
    text += part
    start ??= acknowledged()
    if (acknowledged() >= start + acknowledgedMin) child.kill('SIGKILL')
  })
  await closed
  return acknowledged()
}

/** Checks that every stored record is intact and in order. */
async function expectIntact(store: Store, atLeast: number): Promise<void> {
  const records = await store.read('C')
  expect(records.length).toBeGreaterThanOrEqual(atLeast)
  for (const [index, { seq, body }] of records.entries()) {
    expect(seq).toBe(index + 1)
    expect(body).toEqual({ seq, text: 'x'.repeat(seq % 500) })
  }
}

describe('a process killed in the middle of appends', { tags: 'slow' }, () => {
  test(`loses no acknowledged record in ${KILLS} kills, and does not block the next start`, async () => {
    let before = 0
    for (let kill = 0; kill < KILLS; kill += 1) {
      const acknowledged = await appendUntilKilled(1 + ((kill * 13) % 60))
      expect(acknowledged).toBeGreaterThan(before)
      before = acknowledged
    }
    const store = await openSqliteStore({ folder })
    await expectIntact(store, before)
    await store.close()
  })

  test('loses only the last records if the write-ahead log has a torn tail', async () => {
    const acknowledged = await appendUntilKilled(50)
    const log = join(folder, 'netsplit.sqlite-wal')
    truncateSync(log, statSync(log).size - 100)
    appendFileSync(log, Buffer.alloc(60, 0xa5))
    const store = await openSqliteStore({ folder })
    // The tear can cost up to two groups of four appends.
    await expectIntact(store, acknowledged - 8)
    const { ownerEpoch } = await store.acquire('C')
    const next = (await store.lastSeq('C')) + 1
    const record = { ...anInput(next, 'host'), body: { seq: next, text: 'x'.repeat(next % 500) } }
    expect(await store.append('C', ownerEpoch, next, [record])).toEqual({ lastSeq: next })
    await store.close()
    const again = await openSqliteStore({ folder })
    await expectIntact(again, next)
    await again.close()
  })

  test('refuses a directory that another live process uses, and names its pid', async () => {
    const child = spawn(process.execPath, [APPENDER, folder], { stdio: ['ignore', 'pipe', 'inherit'] })
    const closed = once(child, 'close')
    try {
      await once(child.stdout, 'data')
      await expectRefusal(openSqliteStore({ folder }), 'in-use')
      await expect(openSqliteStore({ folder })).rejects.toThrow(`process ${child.pid}`)
      // Without the lock file, as when two processes start at once, SQLite's own lock still refuses the second.
      // Windows does not let anybody remove the file while it is open.
      if (process.platform !== 'win32') rmSync(join(folder, 'netsplit.lock'))
      await expectRefusal(openSqliteStore({ folder }), 'in-use')
    } finally {
      child.kill('SIGKILL')
      await closed
    }
    const store = await openSqliteStore({ folder })
    await expectIntact(store, 1)
    await store.close()
  })
})
