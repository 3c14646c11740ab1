// The network, its clients and its services, with the test in the place of the nodes' programs.

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { Client } from '#server/programs/client.ts'
import type { ClientRequest } from '#server/programs/client.ts'
import { RunClock } from '#server/programs/clock.ts'
import { DEFAULT_TIMING, LINES_MAX } from '#server/programs/limits.ts'
import { Network } from '#server/programs/network.ts'
import type { Body } from '#server/programs/protocol.ts'
import { scheduleFaults } from '#server/programs/schedule.ts'
import type { ProgramFault } from '#server/programs/schedule.ts'
import { workloads } from '#server/programs/workloads/index.ts'
import type { Json } from '#shared/util/json.ts'
import { FINAL_MS, historyOf, served } from './histories.ts'
import type { WorkloadId } from './programs.ts'

const ids = ['n0', 'n1', 'n2']
let clock: RunClock
let network: Network
let written: { node: string; line: string }[]

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  clock = new RunClock()
  written = []
  network = new Network({ ids, seed: 1, clock, write: (node, line) => written.push({ node, line }) })
})
afterEach(() => {
  clock.stop()
  vi.useRealTimers()
})

const send = (from: string, dest: string, body: Json, src = from): void =>
  network.sendLine(from, JSON.stringify({ src, dest, body }))
const clientOf = (workload: WorkloadId): Client => new Client('n0', network, clock, workloads[workload])

/** Returns the lines that a node has received after 2 s. */
function stdinOf(id: string): string[] {
  vi.advanceTimersByTime(2_000)
  return written.filter(({ node }) => node === id).map(({ line }) => line)
}

function applyToN0(type: ProgramFault): void {
  const fault = scheduleFaults([type], ids, 1, DEFAULT_TIMING).find(({ node }) => node === 'n0')!
  network.setFault({ ...fault, fromMs: 0, toMs: Infinity })
}

describe('a fault', () => {
  /** Sends 100 messages from n0 to n1, from n1 to n0, and from n1 to n2. Returns how many of each arrive. */
  function countArrivals(type: ProgramFault): number[] {
    applyToN0(type)
    for (let n = 0; n < 100; n++) for (const to of ids) send(to === 'n1' ? 'n0' : 'n1', to, n)
    return ids.map(id => stdinOf(id).length)
  }
  const about = (count: number): unknown => expect.toSatisfy((actual: number) => Math.abs(actual - count) < 20)

  test.each([
    ['partition', [0, 0, 100]],
    [
      'one-way',
      expect.toBeOneOf([
        [0, 100, 100],
        [100, 0, 100],
      ]),
    ],
    ['loss', [about(50), about(50), 100]],
    ['duplicate', [about(150), about(150), 100]],
    ['crash', [0, 100, 100]],
  ] as const)('of the type %s affects only the messages of its node', (type, counts) =>
    expect(countArrivals(type)).toEqual(counts),
  )

  test('of the type latency reorders messages', () => {
    expect(countArrivals('latency')).toEqual([100, 100, 100])
    const order = (id: string): unknown[] => stdinOf(id).map(line => (JSON.parse(line) as { body: number }).body)
    expect(order('n0')).not.toEqual(order('n2'))
  })

  test('reaches three different nodes, which the seed chooses', () => {
    const nodesOf = (seed: number) =>
      scheduleFaults(['crash'], [...'abcdefg'], seed, DEFAULT_TIMING).map(({ node }) => node)
    expect(new Set(nodesOf(1)).size).toBe(3)
    expect(nodesOf(1)).toEqual(nodesOf(1))
    expect(nodesOf(1)).not.toEqual(nodesOf(2))
  })
})

describe('a program may', () => {
  test("forward with the client as src, which does not get it past its node's partition", () => {
    clientOf('echo')
    send('n0', 'n1', 'before', 'c1')
    applyToN0('partition')
    send('n0', 'n1', 'during', 'c1')
    expect(stdinOf('n1')).toEqual(['{"src":"c1","dest":"n1","body":"before"}'])
  })

  test('reply from another node', async () => {
    const request = clientOf('echo').request({ type: 'echo' }, 100)
    send('n2', 'c1', { type: 'echo_ok', echo: '', in_reply_to: 1 })
    expect(await request).toMatchObject({ status: 'ok', node: 'n0', reply: { from: 'n2' } })
  })

  test('send itself a message, even in a partition', () => {
    applyToN0('partition')
    send('n0', 'n0', {})
    expect(stdinOf('n0')).toHaveLength(1)
  })

  test('send a peer any body, which arrives as it was written', () => {
    const line = '{ "dest":"n1", "body":[9007199254740993, 1.0], "src":"n0", "own":1 }'
    network.sendLine('n0', line)
    expect(stdinOf('n1')).toEqual([line])
  })

  test.each([
    ['9007199254740992', undefined],
    ['9007199254740993', 'n0 returned the id 9007199254740993 twice.'],
  ])('use ids beyond 2^53: 9007199254740993 and %s', async (second, sentence) => {
    const client = clientOf('unique-ids')
    const requests = []
    for (const [index, id] of ['9007199254740993', second].entries()) {
      const request = client.request({ type: 'generate' }, 100)
      network.sendLine(
        'n0',
        `{"src":"n0","dest":"c1","body":{"type":"generate_ok","id":${id},"in_reply_to":${index + 1}}}`,
      )
      requests.push(await request)
    }
    expect(workloads['unique-ids'].check(historyOf(requests))?.sentence).toBe(sentence)
  })

  test('use a msg_id beyond 2^53 with a service', () => {
    network.sendLine('n0', '{"src":"n0","dest":"lin-tso","body":{"type":"ts","msg_id":18446744073709551615}}')
    expect(stdinOf('n0')[0]).toContain('"in_reply_to":18446744073709551615')
  })

  test('return null for an empty list', async () => {
    const request = clientOf('broadcast').request({ type: 'read' }, 100)
    send('n0', 'c1', { type: 'read_ok', messages: null, in_reply_to: 1 })
    expect((await request).status).toBe('ok')
  })

  test('rely on hearing from no peer while it starts, until it contacts one', () => {
    network.hold('n0')
    send('n1', 'n0', {})
    expect(stdinOf('n0')).toHaveLength(0)
    send('n0', 'n2', {})
    expect(stdinOf('n0')).toHaveLength(1)
  })
})

describe('a client', () => {
  test.each([
    ['write', 11, 'fail'],
    ['write', 20, 'fail'],
    ['write', 13, 'info'],
    ['write', undefined, 'info'],
    ['read', 20, 'ok'],
    ['read', 22, 'fail'],
    ['cas', 20, 'ok'],
    ['cas', 22, 'ok'],
  ])('takes a %s with the error %s as %s', async (type, code, status) => {
    const request = clientOf('lin-kv').request({ type }, 100)
    send('n0', 'c1', { type: 'error', code, in_reply_to: 1 })
    expect((await request).status).toBe(status)
  })

  test('only counts late and repeated replies', async () => {
    const client = clientOf('echo')
    const first = client.request({ type: 'echo' }, 100)
    vi.advanceTimersByTime(100)
    expect(await first).toMatchObject({ status: 'info', isLostToLag: false })
    const second = client.request({ type: 'echo' }, 100)
    for (const [echo, id] of [1, 2, 2].entries()) send('n0', 'c1', { type: 'echo_ok', echo, in_reply_to: id })
    expect((await second).reply?.body['echo']).toBe(1)
    expect(client.lateReplyCount).toBe(2)
  })
})

describe('the run stops', () => {
  const reply = (body: string): string => `{"src":"n0","dest":"c1","body":${body}}`

  test.each([
    ['invalid-json', "{'src': 'n0'}", 'with a JSON library'],
    ['malformed-message', '42', 'src and dest and a body'],
    ['malformed-message', reply('{}'), 'an object with a type'],
    ['unknown-dest', '{"src":"n0","dest":"n3","body":{}}', 'Set dest to one of node_ids'],
    ['malformed-reply', reply('{"type":"read_ok","messages":[]}'), 'as in_reply_to'],
    ['malformed-reply', reply('{"type":"read_ok","messages":[],"in_reply_to":2}'), 'as in_reply_to'],
    ['malformed-reply', reply('{"type":"read","in_reply_to":1}'), 'with the type read_ok'],
    ['malformed-reply', reply('{"type":"read_ok","in_reply_to":1}'), 'an array in the field messages'],
  ])('as %s, with the node, the line and advice: %s', async (code, line, advice) => {
    const request = clientOf('broadcast').request({ type: 'read' }, 100)
    clock.guard(() => network.sendLine('n0', line))
    await expect(request).rejects.toMatchObject({ code, verdict: 'unusable' })
    for (const part of [/^n0 /, line, advice]) await expect(request).rejects.toThrow(part)
  })

  test('at a reply that is nested too deeply to compare', () => {
    clientOf('echo')
    expect(() => network.sendLine('n0', reply('['.repeat(50_000) + ']'.repeat(50_000)))).toThrow('Nest at most 200')
  })

  test.each([
    ['too-many-lines', 0, /200,000 lines\. The busiest message type was gossip/],
    ['too-many-bytes', 900_000, /48 MB of messages\. The busiest message type was gossip/],
  ])('as unknown at the limit %s', (code, size, sentence) => {
    applyToN0('partition')
    for (let n = 0; n < 100; n++) send('n0', 'n1', { type: 'ping' })
    clock.guard(() => {
      for (let n = 0; n < (size === 0 ? LINES_MAX : 60); n++)
        send('n0', 'n1', { type: 'gossip', text: 'x'.repeat(size) })
    })
    expect(clock.signal.reason).toMatchObject({ code, verdict: 'unknown', message: expect.stringMatching(sentence) })
  })
})

describe('a service', () => {
  function call(node: string, service: string, body: Body): Body {
    send(node, service, { key: 'x', ...body, msg_id: 1 })
    return (JSON.parse(stdinOf(node).at(-1)!) as { body: Body }).body
  }
  function readAfterWrites(service: string, reader: string): number[] {
    for (let value = 1; value <= 30; value++) call('n0', service, { type: 'write', value })
    return Array.from({ length: 20 }, () => Number(call(reader, service, { type: 'read' })['value'] ?? 0))
  }

  test.each(['lin-kv', 'seq-kv'])('%s compares and sets, also for a partitioned node', service => {
    applyToN0('partition')
    const cas = { type: 'cas', from: [1], to: [2] }
    const requests = [
      { type: 'read' },
      cas,
      { ...cas, create_if_not_exists: true },
      cas,
      { ...cas, from: [2] },
      { type: 'ts' },
    ]
    const replies = requests.map(body => call('n0', service, body))
    expect(replies.map(({ type, code }) => code ?? type)).toEqual([20, 20, 'cas_ok', 22, 'cas_ok', 10])
  })

  test('lin-kv returns the latest value', () => expect(readAfterWrites('lin-kv', 'n1')[0]).toBe(30))
  test("seq-kv returns a node's own write", () => expect(readAfterWrites('seq-kv', 'n0')[0]).toBe(30))

  test('seq-kv returns stale values, but never goes back', () => {
    const values = readAfterWrites('seq-kv', 'n1')
    expect(values[0]).toBeLessThan(30)
    expect(values).toEqual(values.toSorted((a, b) => a - b))
    expect(values.at(-1)).toBe(30)
  })

  function explainWrongSum(...adds: ClientRequest[]): string | undefined {
    const read = served(clock.nowMs + FINAL_MS, 'n1', { type: 'read' }, { value: 1 })
    return workloads['g-counter'].check(historyOf([...adds, read], network.messages))?.sentence
  }

  test('lets a wrong sum be explained by a stale read', () => {
    for (let value = 1; value <= 30; value++) call('n0', 'seq-kv', { type: 'write', value })
    call('n1', 'seq-kv', { type: 'read' })
    expect(explainWrongSum()).toContain('seq-kv answered its read with an old value')
  })

  test.each([
    ['n1 read, n0 write, n1 write', 'A write of n1 to lin-kv replaced a value from n0 that n1 had not read.'],
    ['n0 write, n1 read, n1 write, n1 write', 'the network dropped none'],
  ])('lets a wrong sum be explained by a lost update, if there is one: %s', (steps, sentence) => {
    for (const [node = '', type = ''] of steps.split(', ').map(step => step.split(' '))) call(node, 'lin-kv', { type })
    expect(explainWrongSum()).toContain(sentence)
  })

  test.each([
    ['is not retried', 0, 'n0 acknowledged the delta 50, but lin-kv refused every cas that added it.'],
    ['is retried', 50, 'No node or service sent n1 a message.'],
    ['is retried together with another', 70, 'No node or service sent n1 a message.'],
  ])('lets a wrong sum be explained by a refused cas only if its delta is lost: it %s', (_, delta, sentence) => {
    call('n2', 'lin-kv', { type: 'write', value: 1 })
    call('n0', 'lin-kv', { type: 'cas', from: 0, to: 50 })
    call('n0', 'lin-kv', { type: 'cas', from: 1, to: 1 + delta })
    expect(explainWrongSum(served(0, 'n0', { type: 'add', delta: 50 }))).toContain(sentence)
  })

  test('lin-tso counts upwards across nodes', () =>
    expect(ids.map(node => call(node, 'lin-tso', { type: 'ts' })['ts'])).toEqual([0, 1, 2]))
})
