import { describe, expect, test } from 'vitest'
import { playRound } from '#shared/recording/play-headless.ts'
import { callsForMore } from '#shared/missions/replicated-log/actions/leader.ts'
import { metrics } from '#shared/missions/replicated-log/figures.ts'
import { indexOf } from '#shared/missions/replicated-log/log.ts'
import type { Acted, Action, Append, Disk, Operation } from '#shared/missions/replicated-log/types.ts'
import { append, mission, node } from './node.ts'

describe('a follower', () => {
  const answers = (message: number): Action[] => [
    { kind: 'take', letter: message, durable: true },
    { kind: 'refuse', letter: message },
  ]
  test.each<[string, number[], Append, Action['kind'], number[]]>([
    ['takes what follows its last entry', [1, 1], append(2, [2, 1], 2), 'take', [1, 1, 2, 2]],
    ['says no to what would leave a hole', [1], append(1, [2, 1], 1), 'refuse', [1]],
    ['says no if the entry before is of another term', [1, 2], append(3, [2, 3], 1), 'refuse', [1, 2]],
    ['says no to a leader of a past term', [1, 3], append(2, [1, 1], 1), 'refuse', [1, 3]],
    ['cuts from the first entry that differs', [1, 1, 2, 2], append(3, [1, 1], 2, 1), 'cut', [1, 1, 1]],
    ['keeps its end when a late letter comes', [1, 1, 1], append(1, [0, 0], 2), 'take', [1, 1, 1]],
  ])('%s', (_what, terms, message, kind, after) => {
    const a = node(terms)
    const n = a.hears('B', message)
    const allowed = a.allowed(...answers(n), { kind: 'cut', letter: n, durable: true })
    // Where there is nothing to cut, to cut is to take, and has no key.
    expect(allowed.map(one => one.kind).filter(one => one !== 'cut' || terms.length > message.prev.index)).toEqual([
      kind,
    ])
    a.does(allowed[0]!)
    expect(a.terms()).toEqual(after)
  })

  test('takes for committed only what the letter has shown to be the leader’s', () => {
    const a = node([1, 2, 2])
    a.does({ kind: 'take', letter: a.hears('B', append(3, [1, 1], 0, 3, 3)), durable: true })
    expect([a.self.memory.commit, a.sent]).toEqual([1, [['B', { kind: 'ok', term: 3, match: 1 }]]])
  })

  test('sends the leader back by a whole term, or to the end of a short log', () => {
    const a = node([1, 2, 2, 2])
    for (const index of [4, 9]) a.does({ kind: 'refuse', letter: a.hears('B', append(3, [index, 3])) })
    expect(a.sent.map(([, no]) => no)).toMatchObject([{ back: 1 }, { back: 4 }])
  })

  test.each([
    [{ index: 2, term: 3 }, 'grant'],
    [{ index: 3, term: 2 }, 'grant'],
    [{ index: 2, term: 2 }, 'deny'],
    [{ index: 9, term: 1 }, 'deny'],
  ])('whose log ends in entry 3 of term 2 answers a log that ends in %o: %s', (last, kind) => {
    const a = node([1, 2, 2])
    const message = a.hears('B', { kind: 'ask-vote', term: 4, last })
    expect(a.allowed({ kind: 'grant', letter: message }, { kind: 'deny', letter: message })).toEqual([
      { kind, letter: message },
    ])
  })

  test('waits anew for a candidate that may win, and not for one whose log is behind', () => {
    const a = node([1, 1])
    a.self.clockMs = 9_000
    a.hears('B', { kind: 'ask-vote', term: 2, last: { index: 1, term: 1 } })
    expect(a.self.memory.waitsSinceMs).toBe(0)
    a.hears('C', { kind: 'ask-vote', term: 2, last: { index: 2, term: 1 } })
    expect(a.self.memory.waitsSinceMs).toBe(9_000)
  })
})

describe('a leader', () => {
  const commits: Action[] = [1, 2, 3].map(index => ({ kind: 'commit', index }))

  test('counts copies only of its own term, and only answers of its own term', () => {
    const a = node([1, 2], 3)
    a.leads()
    for (const peer of ['B', 'C']) a.hears(peer, { kind: 'ok', term: 4, match: 2 })
    a.hears('B', { kind: 'ok', term: 4, match: 3 })
    a.hears('D', { kind: 'ok', term: 2, match: 3 })
    expect(a.allowed(...commits)).toEqual([])
    a.hears('C', { kind: 'ok', term: 4, match: 3 })
    // Entry 3 makes those before it safe: to commit only them is slow, and no mistake.
    expect(a.allowed(...commits)).toEqual(commits)
  })

  test('brings a follower up one term at a time, and lets a no that leads nowhere wait', () => {
    const a = node([1, 1, 2])
    a.leads()
    a.does({ kind: 'catch-up', letter: a.hears('B', { kind: 'no', term: 3, prev: 3, back: 0 }) })
    a.does({ kind: 'catch-up', letter: a.hears('B', { kind: 'ok', term: 3, match: 2 }) })
    expect(a.sent.map(([, message]) => message)).toEqual([append(3, [0, 0], 2, 1), append(3, [2, 1], 1, 2)])
    a.hears('B', { kind: 'no', term: 3, prev: 2, back: 2 })
    expect(callsForMore(a.self, a.self.inbox.at(-1)!)).toBe(false)
  })

  test('finds a request in its log by its name, whatever it asks for', () => {
    const read = (client: number, number: number): Operation => ({ kind: 'read', key: 'x', customer: client, number })
    const log = [read(1, 1), null, read(1, 3), read(2, 1)].map((command, at) => ({ written: at + 1, term: 1, command }))
    expect([read(1, 1), read(1, 2), read(1, 3), read(1, 4), read(3, 1)].map(one => indexOf(log, one))).toEqual([
      1,
      null,
      3,
      null,
      null,
    ])
  })
})

test('under the mission’s plan entries are cut off, the metric counts them, and none is in a log twice', () => {
  const metric = metrics['cut-off']
  const state = metric.init({ nodes: [], timings: {}, majority: 3 })
  const logs = new Map<string, Disk['log']>()
  const cutters = new Set<string>()
  let gone = 0
  playRound(mission, { seed: 2, nodes: 5, durationMs: 300_000, rules: 'good', chaos: 'default' }, fact => {
    metric.fold(state, fact)
    if (fact.kind === 'acted' && (fact.action as Acted).kind === 'cut') cutters.add(fact.node)
    if (fact.kind !== 'stored') return
    const { log } = fact.disk as Disk
    gone += (logs.get(fact.node) ?? []).filter(({ written }, at) => log[at]?.written !== written).length
    logs.set(fact.node, log)
  })
  expect(cutters.size).toBeGreaterThanOrEqual(2)
  expect(metric.value(state, 300_000)).toBe(gone)
  for (const log of logs.values()) {
    const names = log.flatMap(({ command }) => (command === null ? [] : `${command.customer} ${command.number}`))
    expect(new Set(names).size).toBe(names.length)
  }
})
