import { describe, expect, test } from 'vitest'
import type { Operation } from '#shared/consistency/history.ts'
import { exportFormats } from '#shared/export/index.ts'
import { historyOf } from '#shared/export/history.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { MissionTypes } from '#shared/sim/model/types.ts'
import type { HistorySpec } from '#shared/sim/model/workload.ts'
import { missions } from '#shared/missions/index.ts'
import { shop, exportText, randomRound } from './shop.ts'

const spec = shop.workload.history as HistorySpec<MissionTypes>
const election = missions['election'] as Mission
const json = (round: Parameters<typeof exportFormats.json.write>[0]): string =>
  exportText(exportFormats.json.write(round, { key: null }))

let facts: Fact[] = []
const add = (kind: string, more: object): void => {
  facts.push({
    n: facts.length,
    atMs: 100 * facts.length,
    kind,
    node: 'A',
    before: [],
    because: [],
    ...more,
  } as unknown as Fact)
}
const addRequest = (request: string, operation: object, hop = 0): void =>
  add('requested', { request, client: Number(request[1]), local: 1, hop, operation, deadlineAtMs: 9_999 })
/** Adds a request that the node only processes later. */
const addQueuedRequest = (request: string, operation: object): void =>
  add('asked', { request, client: Number(request[1]), to: 'A', node: null, operation, deadlineAtMs: 9_999 })
const addReply = (request: string, reply: object): void =>
  add('replied', { request, client: Number(request[1]), local: 1, reply, tookMs: 1 })
/** Returns the operations of the facts that `make` adds. */
function operationsOf(make: () => void): readonly Operation[] {
  facts = []
  make()
  return historyOf(facts, spec).operations
}
const readOperation = { kind: 'look', key: 'x' }

describe('historyOf', () => {
  test('orders the invocations and responses of a write and a read by fact number, with their times', () => {
    expect(
      operationsOf(() => {
        addRequest('c0/1', { kind: 'put', key: 'x', value: 7 })
        addRequest('c1/1', readOperation)
        addReply('c0/1', { kind: 'done' })
        addReply('c1/1', { kind: 'seen', value: 7 })
      }),
    ).toEqual([
      {
        id: 0,
        client: 0,
        f: 'write',
        key: 'x',
        arg: 7,
        status: 'ok',
        call: 0,
        ret: 2,
        result: undefined,
        atMs: [0, 200],
      },
      { id: 1, client: 1, f: 'read', key: 'x', arg: null, status: 'ok', call: 1, ret: 3, result: 7, atMs: [100, 300] },
    ])
  })

  const outcomeOf = (make: () => void): Partial<Operation>[] =>
    operationsOf(make).map(({ status, ret, result }) => ({ status, ret, ...(result === undefined ? {} : { result }) }))
  test.each([
    [
      'refused without effect',
      () => {
        addRequest('c0/1', readOperation)
        addReply('c0/1', { kind: 'closed' })
      },
      { status: 'fail', ret: 1 },
    ],
    [
      'answered by "who knows"',
      () => {
        addRequest('c0/1', readOperation)
        addReply('c0/1', { kind: 'unsure' })
      },
      { status: 'info', ret: null },
    ],
    [
      'given up at its deadline',
      () => {
        addRequest('c0/1', readOperation)
        add('expired', { request: 'c0/1', client: 0, local: 1 })
      },
      { status: 'info', ret: null },
    ],
    [
      'sent on to a node that could not be reached',
      () => {
        addRequest('c0/1', readOperation)
        add('redirected', { request: 'c0/1', client: 0, to: 'B' })
        add('unreachable', { request: 'c0/1', client: 0, to: 'B', node: null })
      },
      { status: 'info', ret: null },
    ],
    ['open at the end', () => addRequest('c0/1', readOperation), { status: 'info', ret: null }],
    [
      'asked while the node stood still, and never taken up',
      () => {
        addQueuedRequest('c0/1', readOperation)
        add('expired', { request: 'c0/1', client: 0, local: null, node: null })
      },
      { status: 'fail', ret: 1 },
    ],
    [
      'asked while the node stood still, and found no room there',
      () => {
        addQueuedRequest('c0/1', readOperation)
        add('unreachable', { request: 'c0/1', client: 0, to: 'A', node: null })
      },
      { status: 'fail', ret: 1 },
    ],
    [
      'asked while the node stood still, taken up, and given up',
      () => {
        addQueuedRequest('c0/1', readOperation)
        addRequest('c0/1', readOperation)
        add('expired', { request: 'c0/1', client: 0, local: null, node: null })
      },
      { status: 'info', ret: null },
    ],
    [
      'asked while the node stood still, which it does still',
      () => addQueuedRequest('c0/1', readOperation),
      { status: 'info', ret: null },
    ],
    [
      'sent on, and answered there',
      () => {
        addRequest('c0/1', readOperation)
        addRequest('c0/1', readOperation, 1)
        addReply('c0/1', { kind: 'seen', value: null })
      },
      { status: 'ok', ret: 2, result: null },
    ],
  ])('%s', (_what, make, expected) => expect(outcomeOf(make)).toEqual([expected]))

  test('starts an operation when the client sends it, even if the node processes it later', () => {
    expect(
      operationsOf(() => {
        addQueuedRequest('c0/1', readOperation)
        add('resumed', {})
        addRequest('c0/1', readOperation)
        addReply('c0/1', { kind: 'seen', value: 7 })
      }),
    ).toMatchObject([{ call: 0, ret: 3, atMs: [0, 300], result: 7 }])
  })

  test('omits a request that reached no node', () => {
    expect(
      operationsOf(() => {
        add('unreachable', { request: 'c0/1', client: 0, to: 'B', node: null })
        add('expired', { request: 'c1/1', client: 1, local: null, node: null })
      }),
    ).toEqual([])
  })
})

function fitsCasRegister({ f, arg, result }: Operation): boolean {
  if (f === 'cas') return Array.isArray(arg) && arg.length === 2 && typeof (result ?? true) === 'boolean'
  return f === 'read' ? arg === null : f === 'write' && result === undefined
}

test(
  'histories of 30 random rounds fit their model, with unique positions and sequential clients',
  { tags: 'slow' },
  () => {
    for (let seed = 1; seed <= 30; seed++) {
      const round = randomRound(shop, seed)
      const { model, operations } = historyOf(round.facts, spec)
      expect(model).toEqual({ type: 'cas-register', init: null })
      expect(
        operations.filter(operation => !fitsCasRegister(operation)),
        `seed ${seed}`,
      ).toEqual([])
      const positions = operations.flatMap(({ call, ret }) => (ret === null ? [call] : [call, ret]))
      expect(new Set(positions).size, `seed ${seed}`).toBe(positions.length)
      expect(operations.map(({ id }) => id)).toEqual(operations.map((_, index) => index))
      expect(
        operations.every(
          ({ call, ret, status }) => (ret === null) === (status === 'info') && (ret === null || ret > call),
        ),
        `seed ${seed}`,
      ).toBe(true)
      for (const [index, item] of operations.entries()) {
        const before = operations.slice(0, index).findLast(({ client }) => client === item.client)
        expect(before?.ret ?? -1, `seed ${seed}`).toBeLessThan(item.call)
      }
      const answered = round.facts.flatMap(fact => (fact.kind === 'replied' ? [fact.reply.kind] : []))
      // Operations that the client abandoned before any node processed them.
      const taken = new Set(round.facts.flatMap(fact => (fact.kind === 'requested' ? [fact.request] : [])))
      const neverProcessed = round.facts.filter(
        fact =>
          (fact.kind === 'expired' || fact.kind === 'unreachable') &&
          !taken.has(fact.request) &&
          round.facts.some(item => item.kind === 'asked' && item.request === fact.request),
      )
      expect(
        operations.filter(({ status }) => status === 'fail'),
        `seed ${seed}`,
      ).toHaveLength(answered.filter(kind => kind === 'closed').length + neverProcessed.length)
      expect(operations.filter(({ status }) => status === 'ok')).toHaveLength(
        answered.filter(kind => kind !== 'closed' && kind !== 'unsure').length,
      )
    }
  },
)

describe('JSON export', () => {
  interface File {
    format: string
    model: unknown
    ops: { [name: string]: unknown }[]
    faults: { at: number; f: string }[]
    facts: unknown
  }

  test('writes history/1, one operation per line, for a mission with a history model', () => {
    const round = randomRound(shop, 3, 60_000)
    const text = json(round)
    const { format, model, ops, faults } = JSON.parse(text) as File
    const { operations } = historyOf(round.facts, spec)
    expect([format, model]).toEqual(['history/1', { type: 'cas-register', init: null }])
    expect(ops).toEqual(
      operations.map(({ key, arg, result, atMs, ...rest }) => ({
        ...rest,
        ...(key === null ? {} : { key }),
        ...(arg === null ? {} : { arg }),
        ...(result === undefined ? {} : { result }),
        callTime: (atMs?.[0] ?? NaN) * 1e6,
        ...(typeof atMs?.[1] === 'number' ? { retTime: atMs[1] * 1e6 } : {}),
      })),
    )
    expect(text.split('\n').filter(line => line.startsWith('{"id":'))).toHaveLength(ops.length)
    expect(faults.map(({ at }) => at)).toEqual(
      round.facts.filter(({ kind }) => kind === 'fault-started' || kind === 'fault-ended').map(({ n }) => n),
    )
  })

  test('writes every fact, one per line, for other missions and in the `facts` format', () => {
    for (const round of [randomRound(election, 5), randomRound(shop, 5)]) {
      const text = exportText(exportFormats.facts.write(round, { key: null }))
      const file = JSON.parse(text) as File
      expect(file.format).toBe('netsplit-facts/1')
      expect(file.facts).toEqual(round.facts)
      expect(text.split('\n').filter(line => line.startsWith('{"n":'))).toHaveLength(round.facts.length)
      expect((JSON.parse(json(round)) as File).format).toBe(
        round.mission === election ? 'netsplit-facts/1' : 'history/1',
      )
    }
  })

  test('writes valid JSON for an empty round', () => {
    for (const mission of [shop, election]) {
      const round = { ...randomRound(mission, 1, 1_000), facts: [] }
      expect(JSON.parse(json(round))).toMatchObject(mission === shop ? { ops: [], faults: [] } : { facts: [] })
    }
  })
})
