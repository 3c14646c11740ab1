import type { NetworkInterfaceInfo } from 'node:os'
import * as fc from 'fast-check'
import patches from 'fast-json-patch'
import { describe, expect, test } from 'vitest'
import { reachableAddresses } from '#server/infra/reachable-addresses.ts'
import { matchesHash, hashSecret, studentIdOf, newCode, newSeatToken } from '#server/infra/secrets.ts'
import { networkOf } from '#server/infra/networks.ts'
import { TokenBucket } from '#server/infra/rate-limiter.ts'
import { classifyFrame } from '#server/socket/checked-socket.ts'
import { ClassLog, NotStoredError } from '#server/round/class-log.ts'
import { SimClock } from '#shared/classroom/sim-clock.ts'
import { createColyseusLogger } from '#server/socket/library-log.ts'
import { diffSelf } from '#shared/seat/seat-view.ts'
import { StoreError } from '#server/store/types.ts'
import type { NewRecord, Store } from '#server/store/types.ts'
import type { Self } from '#shared/sim/model/types.ts'
import { parseClassCode } from '#shared/classroom/class-code.ts'
import { memoryStore } from '../store/memory.ts'
import { propertyRuns } from '../../helpers/sample-sizes.ts'

describe('the simulation clock', () => {
  test('never jumps or runs backwards when paused, resumed or changed in speed', async () => {
    await fc.assert(
      fc.property(
        fc.array(
          fc.tuple(
            fc.integer({ min: 0, max: 5_000 }),
            fc.constantFrom<'run' | 'pause' | number>('run', 'pause', 0.25, 0.5, 1, 2, 4),
          ),
          { maxLength: 30 },
        ),
        steps => {
          const pace = new SimClock(0, 1)
          let wallMs = 1_000
          let before = pace.simTimeAt(wallMs)
          for (const [ms, what] of steps) {
            const speed = pace.running ? pace.speed : 0
            wallMs += ms
            expect(pace.simTimeAt(wallMs)).toBeCloseTo(before + ms * speed, 6)
            if (what === 'run') pace.run(wallMs)
            else if (typeof what === 'number') pace.setSpeed(what, wallMs)
            else pace.pause(wallMs)
            expect(pace.simTimeAt(wallMs)).toBeCloseTo(before + ms * speed, 6)
            before = pace.simTimeAt(wallMs)
            const due = pace.wallTimeAt(before + 100)
            expect(due === Infinity).toBe(!pace.running)
            expect(pace.simTimeAt(Math.min(due, wallMs + 1e6))).toBeCloseTo(pace.running ? before + 100 : before, 6)
          }
        },
      ),
      propertyRuns({ test: 100, soak: 5_000 }),
    )
  })
})

const self = (inbox: readonly number[], requests: readonly number[], clockMs: number): Self => ({
  id: 'A',
  peers: ['B'],
  clockMs,
  timings: {},
  disk: { term: clockMs % 7 },
  memory: { heard: inbox.length },
  inbox: inbox.map(n => ({ n, from: 'B', body: { kind: 'heartbeat' }, atMs: n, handled: n % 3 === 0 })),
  requests: requests.map(n => ({ n, operation: { kind: 'request' }, atMs: n, deadlineAtMs: n + 10 })),
})

describe("the JSON patch of a node's state", () => {
  test('transforms the previous state into the new one', async () => {
    const lists = fc
      .uniqueArray(fc.integer({ min: 1, max: 40 }), { maxLength: 24 })
      .map(list => [...list].sort((a, b) => a - b))
    await fc.assert(
      fc.property(lists, lists, lists, lists, fc.nat(), fc.nat(), (a, b, c, d, t, u) => {
        const before = self(a, b, t)
        const after = self(c, d, u)
        const original = structuredClone(before)
        expect(patches.applyPatch(structuredClone(before), diffSelf(before, after), true).newDocument).toEqual(after)
        expect(before).toEqual(original)
      }),
      propertyRuns({ test: 100, soak: 5_000 }),
    )
  })

  test('stays small when a full inbox shifts by one', () => {
    const numbers = Array.from({ length: 24 }, (_, n) => n + 1)
    const patch = diffSelf(self(numbers, [], 1), self([...numbers.slice(1), 25], [], 2))
    expect(patch.length).toBeLessThan(6)
    expect(patches.compare(self(numbers, [], 1), self([...numbers.slice(1), 25], [], 2)).length).toBeGreaterThan(40)
  })
})

describe('codes and tokens', () => {
  test('accepts a code in any case and with separators, and rejects anything else', () => {
    for (let n = 0; n < 200; n++) expect(parseClassCode(newCode())).not.toBeNull()
    expect(parseClassCode(' k7q-x2m ')).toBe('K7QX2M')
    for (const bad of ['', 'K7QX2', 'K7QX2MM', 'K7QX20', 'K7QX2I', '../../', 'K7QX2\u0000', 'x'.repeat(10_000)])
      expect(parseClassCode(bad)).toBeNull()
  })

  test("a token contains its student's id and matches only its own hash", () => {
    const { id, token } = newSeatToken()
    expect(studentIdOf(token)).toBe(id)
    expect(matchesHash(token, hashSecret(token))).toBe(true)
    expect(hashSecret(token)).not.toContain(token)
    for (const other of ['', id, token.slice(1), `${token} `, newSeatToken().token])
      expect(matchesHash(other, hashSecret(token))).toBe(false)
  })
})

describe('rate limits', () => {
  test('count an IPv4 address or an IPv6 /64 as one network', () => {
    expect(networkOf('::ffff:10.0.0.7')).toBe('10.0.0.7')
    expect(networkOf('2001:db8:1:2:aaaa::1')).toBe(networkOf('2001:db8:1:2:bbbb::9'))
  })

  test('TokenBucket allows a burst, then a steady rate', () => {
    const bucket = new TokenBucket(5, 10, 0)
    expect(Array.from({ length: 7 }, () => bucket.take(0))).toEqual([true, true, true, true, true, false, false])
    expect([bucket.take(50), bucket.take(100), bucket.take(150)]).toEqual([false, true, false])
    expect(bucket.take(1_000_000)).toBe(true)
  })

  test('quietLogger truncates library messages to one line and limits their rate', () => {
    const lines: string[] = []
    let now = 0
    const logger = createColyseusLogger(
      line => lines.push(line),
      () => now,
    )
    for (let n = 0; n < 500; n++) logger.error(`broken frame ${n}\n    at somewhere`)
    expect(lines).toHaveLength(20)
    expect(lines[0]).toBe('broken frame 0')
    now = 60_001
    logger.warn('later')
    expect(lines.slice(20)).toEqual(['... and 480 more like it.', 'later'])
  })
})

const record = (clientSeq: number | null, author: string | null = 'host'): NewRecord => ({
  round: 1,
  cluster: 0,
  author,
  clientSeq,
  body: { clientSeq },
})

describe('ClassLog', () => {
  const open = async (change: Partial<Store> = {}): Promise<{ log: ClassLog; memory: Store; events: string[] }> => {
    const memory = memoryStore()
    await memory.createClass({ classId: 'CLASS2', createdAtMs: 1, instructorSecretHash: '', body: {} })
    const events: string[] = []
    const log = new ClassLog({ ...memory, ...change }, 'CLASS2', 1, {
      failed: () => events.push('failed'),
      recovered: () => events.push('recovered'),
      lost: () => events.push('lost'),
    })
    return { log, memory, events }
  }

  test('stores concurrent appends in order and tracks their sequence numbers', async () => {
    const { log, memory } = await open()
    await Promise.all(Array.from({ length: 20 }, (_, n) => log.append([record(n + 1)])))
    expect((await memory.read('CLASS2')).map(stored => stored.clientSeq)).toEqual(
      Array.from({ length: 20 }, (_, n) => n + 1),
    )
    expect(log.nextSeq('host')).toBe(21)
    expect(log.nextSeq('student:x')).toBe(1)
    await expect(log.priorAppend('host', 20)).resolves.toBeUndefined()
    expect(log.priorAppend('host', 21)).toBeUndefined()
  })

  test('lets a refused input be resent with the same sequence number, without a gap', async () => {
    let full = true
    const memory = memoryStore()
    await memory.createClass({ classId: 'CLASS2', createdAtMs: 1, instructorSecretHash: '', body: {} })
    const { log } = await open({
      append: async (...args) => {
        if (full) throw new StoreError('overloaded', 'x')
        return memory.append(...args)
      },
    })
    await expect(log.append([record(1)])).rejects.toBeInstanceOf(NotStoredError)
    expect(log.priorAppend('host', 1)).toBeUndefined()
    full = false
    await log.append([record(1)])
    expect(await memory.lastSeq('CLASS2')).toBe(1)
  })

  test('polls the store after a failure to learn whether the write was stored', async () => {
    for (const stored of [true, false]) {
      const memory = memoryStore()
      await memory.createClass({ classId: 'CLASS2', createdAtMs: 1, instructorSecretHash: '', body: {} })
      let failures = 1
      const { log, events } = await open({
        lastSeq: memory.lastSeq,
        append: async (...args) => {
          if (failures-- <= 0) return memory.append(...args)
          if (stored) await memory.append(...args)
          throw new StoreError('storage-failed', 'x')
        },
      })
      const outcome = await log.append([record(1)]).then(
        () => 'stored',
        () => 'not stored',
      )
      expect(outcome).toBe(stored ? 'stored' : 'not stored')
      expect(events).toEqual(['failed', 'recovered'])
      await log.append([record(2)])
      expect((await memory.read('CLASS2')).map(stored => stored.clientSeq)).toEqual(stored ? [1, 2] : [2])
    }
  })

  test('stops permanently once its epoch is stale', async () => {
    const { log, memory, events } = await open()
    await memory.acquire('CLASS2')
    await expect(log.append([record(1)])).rejects.toBeInstanceOf(NotStoredError)
    await expect(log.append([record(2)])).rejects.toBeInstanceOf(NotStoredError)
    expect(events).toEqual(['lost'])
    await log.close()
  })
})

describe('reachableAddresses', () => {
  test('ranks addresses that a classroom can reach first', () => {
    const interfaceAt = (
      address: string,
      family: 'IPv4' | 'IPv6' = 'IPv4',
      internal = false,
    ): NetworkInterfaceInfo[] => [
      family === 'IPv4'
        ? { address, family, internal, netmask: '', mac: '', cidr: null }
        : { address, family, internal, netmask: '', mac: '', cidr: null, scopeid: 0 },
    ]
    const interfaces = {
      lo: interfaceAt('127.0.0.1', 'IPv4', true),
      docker0: interfaceAt('172.17.0.1'),
      eth1: interfaceAt('169.254.3.4'),
      eth0: interfaceAt('10.1.2.3'),
      wlan0: interfaceAt('192.168.1.7'),
      six: interfaceAt('fe80::1', 'IPv6'),
    }
    return expect(reachableAddresses('0.0.0.0', interfaces, () => Promise.resolve(null))).resolves.toEqual([
      '192.168.1.7',
      '10.1.2.3',
      '172.17.0.1',
      '169.254.3.4',
    ])
  })
})

describe('classifyFrame', () => {
  test('accepts only the frames that the browser code sends', () => {
    const frame = (...bytes: number[]) => new Uint8Array(bytes)
    const act = [0xa3, 0x61, 0x63, 0x74]
    const good = [frame(10), frame(12), frame(13, ...act), frame(13, ...act, 0x81, 0xa1, 0x6e, 1)]
    expect(good.map(classifyFrame)).toEqual(['join', 'leave', 'simple', 'complex'])
    const bad = [
      frame(),
      frame(11),
      frame(18),
      frame(13),
      frame(13, 0x07),
      frame(13, 0xa3, 0x61),
      frame(13, 0xa1, 0xff),
      frame(13, 0xa1, 0x0a),
      frame(13, 0xd9, 0x61),
      frame(17, ...act),
      frame(21, 1, ...act),
      frame(10 + 32),
      frame(255),
    ]
    for (const other of bad) expect(classifyFrame(other)).toBeNull()
  })
})
