import { beforeEach, describe, expect, test } from 'vitest'
import type { Fact } from '#shared/sim/model/facts.ts'
import { partial } from '../../helpers/partial.ts'
import { History } from './facts.ts'

let history: History
beforeEach(() => {
  history = new History()
})

const exchangeOf = (fact: Fact) => history.trace.exchangeOf(fact).map(({ sent }) => sent)
const disturbancesOf = (sent: Fact) =>
  history.trace.messageOf(sent)?.disturbances.map(({ kind, fault }) => [kind, fault?.start ?? null])

describe('an exchange', () => {
  test('has the messages for a request and the responses to them, and no others', () => {
    const request = history.add('requested', { request: 'r' })
    history.act('A', { request: 'r' })
    const ping = history.send('A', 'B')
    history.act('B', { message: ping.message })
    const pong = history.send('B', 'A')
    const unprompted = history.act('A')
    const other = history.send('A', 'C')
    expect([exchangeOf(request), exchangeOf(unprompted)]).toEqual([[ping, pong], [other]])
  })

  test('has the retransmissions until its request ends', () => {
    const request = history.add('requested', { request: 'r' })
    const send = (attempt: number) => {
      history.act('A', { request: attempt === 0 ? 'r' : null })
      return history.send('A', 'B', { message: `A>B ping #${attempt}` })
    }
    const attempts = [send(0), send(1)]
    history.add('expired', { request: 'r' })
    send(2)
    expect(exchangeOf(request)).toEqual(attempts)
  })

  test('has a message that waited for an fsync while the node acted again', () => {
    const out: { kind: 'send'; body: { kind: string } }[] = []
    history.world.nodes.push(partial({ pendingSyncs: [{ out }] }))
    const actions = ['first', 'second', 'third'].map(kind => {
      const action = history.act('A')
      out.push({ kind: 'send', body: { kind } })
      return action
    })
    const sends = out.map(({ body }) => [history.send('A', 'B', { body })])
    expect(actions.map(exchangeOf)).toEqual(sends)
  })
})

test.each(['replied', 'expired', 'unreachable'] as const)(
  'a traced request has its first start, its last node and its first end: %s',
  kind => {
    const start = history.add('asked', { request: 'r', to: 'A' })
    history.add('requested', { request: 'r', node: 'B' })
    const end = history.add(kind, { request: 'r' })
    history.add('replied', { request: 'r' })
    expect(history.trace.requestOf(start)).toEqual({ start, node: 'B', end })
  },
)

test('a traced fault is distinct from a later one with the same id', () => {
  const first = history.pause('A')
  history.nowMs = 5
  history.heal(first)
  const second = history.add('fault-started', { fault: first.fault })
  expect([first, second].map(({ n }) => history.trace.faultBehind(n)?.endMs)).toEqual([5, Infinity])
})

describe('a disturbance', () => {
  test('names the fault that duplicated, held or lost the message', () => {
    const fault = history.disturbLink('adversary')
    const sent = history.send('A', 'B', { because: [fault.n] })
    history.add('held', { message: sent.message, because: [fault.n] })
    history.lose(sent, fault)
    expect(disturbancesOf(sent)).toEqual([
      ['duplicated', fault],
      ['delayed', fault],
      ['lost', fault],
    ])
  })

  test('names no fault if the instructor caused it', () => {
    const sent = history.send('A', 'B')
    for (const how of ['hold', 'hurry', 'double'] as const) history.add('caught', { message: sent.message, how })
    history.lose(sent, null)
    expect(disturbancesOf(sent)).toEqual([
      ['delayed', null],
      ['duplicated', null],
      ['lost', null],
    ])
  })

  test('names a slow link only for a message that took longer than its draw', () => {
    const fault = history.disturbLink('latency')
    history.world.faults.push(
      Object.assign(partial<History['world']['faults'][number]>({ fact: fault.n, phase: 0 }), fault),
    )
    expect([100, 101].map(ms => disturbancesOf(history.send('A', 'B', { arrivals: [ms] })))).toEqual([
      [],
      [['delayed', fault]],
    ])
  })

  test.each([
    ['B', 100, 0],
    ['B', 101, 1],
    ['C', 101, 0],
  ])("names a pause of %s that ends at %i ms only if it kept the receiver's message waiting", (node, atMs, count) => {
    const fault = history.pause(node)
    const sent = history.send('A', 'B')
    history.nowMs = atMs
    history.heal(fault)
    history.add('delivered', { message: sent.message, copy: 0 })
    expect(disturbancesOf(sent)).toHaveLength(count)
  })
})

test('the end of a fault does not end a later one', () => {
  const [first] = [history.pause('A'), history.pause('B')]
  history.heal(first)
  expect(history.trace.faults.map(({ endMs }) => endMs)).toEqual([0, Infinity])
})
