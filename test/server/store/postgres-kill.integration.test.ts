import { setTimeout as sleep } from 'node:timers/promises'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import * as fc from 'fast-check'
import { beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { ClassLog, NotStoredError } from '#server/round/class-log.ts'
import { openPostgresStore } from '#server/store/postgres.ts'
import { StoreError } from '#server/store/types.ts'
import type { Store } from '#server/store/types.ts'
import { isMissing } from '../../helpers/needs.ts'
import { storeWithoutEpochs } from './broken.ts'
import { aClass, anInput } from './samples.ts'
import { startDatabase } from './database.ts'
import type { DatabaseServer } from './database.ts'
import { raceOwners } from './owners.ts'
import type { OwnerStep } from './owners.ts'
import { propertyRuns } from '../../helpers/sample-sizes.ts'
import { until } from '../harness/classroom.ts'

const KILLS = 6
const CLAIM_RACES = 100
const APPENDER = fileURLToPath(new URL('./appender.ts', import.meta.url))

describe.skipIf(isMissing('postgres'))('PostgreSQL failures and competing owners', () => {
  let server: DatabaseServer
  let url: string
  beforeAll(async () => {
    server = await startDatabase()
  })
  beforeEach(async () => {
    url = await server.emptyUrl()
  })

  test(`${KILLS} database kills during appends: the log has exactly the acknowledged records, and recovers`, async () => {
    const store = await openPostgresStore({ url })
    await store.createClass(aClass('C'))
    const events: string[] = []
    const log = new ClassLog(store, 'C', 1, {
      failed: () => events.push('failed'),
      recovered: () => events.push('recovered'),
      lost: why => events.push(`lost: ${why}`),
    })
    const stored: number[] = []
    const refused: unknown[] = []
    let isRunning = true
    const writers = [1, 2, 3].map(async writer => {
      for (let n = 1; isRunning; n++) {
        const clientSeq = n * 10 + writer
        try {
          await log.append([anInput(clientSeq)])
          stored.push(clientSeq)
        } catch (error) {
          refused.push(error)
        }
      }
    })
    for (let kill = 0; kill < KILLS; kill++) {
      const enough = stored.length + 5 + ((kill * 13) % 40)
      await until('more appends', () => stored.length >= enough)
      await server.kill()
      await server.start()
    }
    const enough = stored.length + 20
    await until('more appends', () => stored.length >= enough)
    isRunning = false
    await Promise.all(writers)
    const inLog = (await store.read('C')).map(({ clientSeq }) => Number(clientSeq))
    expect(inLog.toSorted((a, b) => a - b)).toEqual(stored.toSorted((a, b) => a - b))
    expect(refused.filter(error => !(error instanceof NotStoredError))).toEqual([])
    // Each kill caused one failure and one recovery.
    expect(events).toEqual(Array.from({ length: KILLS }, () => ['failed', 'recovered']).flat())
    await log.close()
    await store.close()
  })

  test("an owner that is disconnected mid-write does not mistake the next owner's records for its own", async () => {
    const store = await openPostgresStore({ url })
    await store.createClass(aClass('C'))
    // The write is lost, and the next owner's record has taken its place when the connection returns.
    const disconnectedStore: Store = {
      ...store,
      append: async () => {
        const { ownerEpoch } = await store.acquire('C')
        await store.append('C', ownerEpoch, 1, [anInput(1, 'next owner')])
        throw new StoreError('storage-failed', 'The line is cut.')
      },
    }
    const events: string[] = []
    const log = new ClassLog(disconnectedStore, 'C', 1, {
      failed: () => events.push('failed'),
      recovered: () => events.push('recovered'),
      lost: () => events.push('lost'),
    })
    await expect(log.append([anInput(1)])).rejects.toBeInstanceOf(NotStoredError)
    expect(events).toEqual(['failed', 'lost'])
    await store.close()
  })

  test('a former owner never appends after another has acquired the class', async () => {
    const script = fc.array(fc.constantFrom<OwnerStep[]>('acquire', 'append', 'append', 'append'), {
      minLength: 3,
      maxLength: 12,
      size: 'max',
    })
    const stores = [await openPostgresStore({ url }), await openPostgresStore({ url })] as const
    let run = 0
    await fc.assert(
      fc.property(script, script, async (first, second) => {
        expect(await raceOwners(stores, [first, second], `class ${++run}`)).toEqual([])
      }),
      propertyRuns({ test: 40, soak: 100 }),
    )
    await Promise.all(stores.map(store => store.close()))
    // The check can fail: it detects a store that ignores epochs.
    const broken = storeWithoutEpochs()
    expect(await raceOwners([broken, broken], [['append', 'acquire'], ['append']], 'C')).toContainEqual(
      expect.stringMatching(/was written after the claim of 2$/),
    )
  })

  test('exactly one of several servers that claim a class at once becomes its owner', async () => {
    const stores = await Promise.all([1, 2, 3, 4].map(() => openPostgresStore({ url })))
    await stores[0]!.createClass(aClass('C'))
    for (let epoch = 1; epoch <= CLAIM_RACES; epoch++) {
      const results = await Promise.allSettled(stores.map((store, n) => store.claim('C', epoch, `process ${n}`)))
      const outcomes = results.map(result => (result.status === 'fulfilled' ? 'claimed' : String(result.reason.code)))
      expect(outcomes.toSorted()).toEqual(['claimed', 'stale-owner', 'stale-owner', 'stale-owner'])
      expect(await stores[0]!.findOwner('C')).toEqual({
        classId: 'C',
        ownerEpoch: epoch + 1,
        processId: `process ${outcomes.indexOf('claimed')}`,
      })
    }
    await Promise.all(stores.map(store => store.close()))
  })

  test('an owner that stalls mid-transaction blocks a takeover only briefly, and cannot write afterwards', async () => {
    const store = await openPostgresStore({ url })
    await store.createClass(aClass('C'))
    const child = spawn(process.execPath, [APPENDER, url], { stdio: ['ignore', 'pipe', 'ignore'] })
    const ended = once(child, 'close')
    try {
      await once(child.stdout, 'data')
      // Repeat until the process is stopped inside a transaction, with its class locked.
      for (let caught = false; !caught;) {
        child.kill('SIGCONT')
        await sleep(20)
        child.kill('SIGSTOP')
        await sleep(50)
        caught =
          (
            await server.query(
              `SELECT 1 FROM pg_stat_activity WHERE application_name = 'netsplit' AND state = 'idle in transaction'`,
            )
          ).length > 0
      }
      const epoch = (await store.findOwner('C'))!.ownerEpoch
      // The claim would fail with the statement timeout if the stalled transaction kept its lock.
      const [{ ownerEpoch }, last] = await Promise.all([store.claim('C', epoch, 'next'), store.lastSeq('C')])
      child.kill('SIGCONT')
      expect(await ended).not.toEqual([0, null]) // its next call was refused
      expect(await store.lastSeq('C')).toBe(last)
      expect(await store.append('C', ownerEpoch, last + 1, [anInput(1, 'new owner')])).toEqual({ lastSeq: last + 1 })
    } finally {
      child.kill('SIGKILL')
      await store.close()
    }
  })
})
