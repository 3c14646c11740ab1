import { describe, expect, test } from 'vitest'
import { messageOf } from '#shared/missions/kit/protocol.ts'
import { findOperation } from '#shared/missions/replicated-log/log.ts'
import { metrics } from '#shared/missions/replicated-log/metrics.ts'
import { needsCatchUp } from '#shared/missions/replicated-log/protocol.ts'
import type {
  Action,
  ActionInFact,
  AppendEntries,
  Disk,
  Message,
  Operation,
} from '#shared/missions/replicated-log/state.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { appendEntries, createNode, mission } from './node.ts'
import { playTestRound } from '../test-rounds.ts'

describe('a follower', () => {
  const responses = (message: number): Action[] => [
    { kind: 'accept', message, durable: true },
    { kind: 'reject', message },
  ]
  test.each<[string, number[], AppendEntries, Action['kind'], number[]]>([
    ['appends entries that follow its last one', [1, 1], appendEntries(2, [2, 1], 2), 'accept', [1, 1, 2, 2]],
    ['rejects entries that would leave a gap', [1], appendEntries(1, [2, 1], 1), 'reject', [1]],
    ['rejects entries if prevLogTerm does not match', [1, 2], appendEntries(3, [2, 3], 1), 'reject', [1, 2]],
    ['rejects entries from the leader of an earlier term', [1, 3], appendEntries(2, [1, 1], 1), 'reject', [1, 3]],
    [
      'truncates its log at the first conflict',
      [1, 1, 2, 2],
      appendEntries(3, [1, 1], 2, 1),
      'truncate-and-accept',
      [1, 1, 1],
    ],
    ['does not truncate its log for a delayed message', [1, 1, 1], appendEntries(1, [0, 0], 2), 'accept', [1, 1, 1]],
  ])('%s', (_title, terms, message, kind, after) => {
    const a = createNode(terms)
    const n = a.deliver('B', message)
    const allowed = a.allowed(...responses(n), { kind: 'truncate-and-accept', message: n, durable: true })
    // A truncation that deletes nothing equals a plain accept, and has no button.
    expect(
      allowed
        .map(action => action.kind)
        .filter(allowedKind => allowedKind !== 'truncate-and-accept' || terms.length > message.prevLog.index),
    ).toEqual([kind])
    a.perform(allowed[0]!)
    expect(a.terms()).toEqual(after)
  })

  test('advances commitIndex only over entries that are known to match the leader’s', () => {
    const a = createNode([1, 2, 2])
    a.perform({ kind: 'accept', message: a.deliver('B', appendEntries(3, [1, 1], 0, 3, 3)), durable: true })
    expect([a.self.memory.commitIndex, a.sent]).toEqual([
      1,
      [['B', { kind: 'append-accepted', term: 3, matchIndex: 1 }]],
    ])
  })

  test('applies no index twice, even if a committed entry is truncated and replaced', () => {
    const a = createNode([1, 1, 1])
    a.self.memory.commitIndex = 3
    a.perform({ kind: 'apply' })
    const message = a.deliver('B', appendEntries(2, [1, 1], 1, 2, 2))
    a.perform({ kind: 'truncate-and-accept', message, durable: true })
    a.perform({ kind: 'apply' })
    expect(a.self.memory).toMatchObject({ commitIndex: 2, lastApplied: 3 })
  })

  test('hints at the index before the conflicting term, or at the end of a short log', () => {
    const a = createNode([1, 2, 2, 2])
    for (const index of [4, 9]) a.perform({ kind: 'reject', message: a.deliver('B', appendEntries(3, [index, 3])) })
    expect(a.sent.map(([, rejection]) => rejection)).toMatchObject([{ retryAfterIndex: 1 }, { retryAfterIndex: 4 }])
  })

  test.each([
    [{ index: 2, term: 3 }, 'grant-vote'],
    [{ index: 3, term: 2 }, 'grant-vote'],
    [{ index: 2, term: 2 }, 'deny-vote'],
    [{ index: 9, term: 1 }, 'deny-vote'],
  ])('with last entry 3 of term 2 responds to a candidate with last entry %o: %s', (last, kind) => {
    const a = createNode([1, 2, 2])
    const message = a.deliver('B', { kind: 'request-vote', term: 4, lastLog: last })
    expect(a.allowed({ kind: 'grant-vote', message }, { kind: 'deny-vote', message })).toEqual([{ kind, message }])
  })

  test('resets its election timer only for a candidate whose log is up to date', () => {
    const a = createNode([1, 1])
    a.self.clockMs = 9_000
    a.deliver('B', { kind: 'request-vote', term: 2, lastLog: { index: 1, term: 1 } })
    expect(a.self.memory.electionTimerStartedAtMs).toBe(0)
    a.deliver('C', { kind: 'request-vote', term: 2, lastLog: { index: 2, term: 1 } })
    expect(a.self.memory.electionTimerStartedAtMs).toBe(9_000)
  })
})

describe('a leader', () => {
  const commits: Action[] = [1, 2, 3].map(index => ({ kind: 'commit', index }))

  test('counts only replicas of current-term entries, and ignores replies from earlier terms', () => {
    const a = createNode([1, 2], 3)
    a.winElection()
    for (const peer of ['B', 'C']) a.deliver(peer, { kind: 'append-accepted', term: 4, matchIndex: 2 })
    a.deliver('B', { kind: 'append-accepted', term: 4, matchIndex: 3 })
    a.deliver('D', { kind: 'append-accepted', term: 2, matchIndex: 3 })
    expect(a.allowed(...commits)).toEqual([])
    a.deliver('C', { kind: 'append-accepted', term: 4, matchIndex: 3 })
    // Entry 3 makes the earlier entries safe, so committing only those is slow but correct.
    expect(a.allowed(...commits)).toEqual(commits)
  })

  test('repairs a follower’s log one term at a time, and defers a rejection that hints at no earlier index', () => {
    const a = createNode([1, 1, 2])
    a.winElection()
    a.perform({
      kind: 'catch-up',
      message: a.deliver('B', { kind: 'append-rejected', term: 3, prevLogIndex: 3, retryAfterIndex: 0 }),
    })
    a.perform({ kind: 'catch-up', message: a.deliver('B', { kind: 'append-accepted', term: 3, matchIndex: 2 }) })
    expect(a.sent.map(([, message]) => message)).toEqual([
      appendEntries(3, [0, 0], 2, 1),
      appendEntries(3, [2, 1], 1, 2),
    ])
    const rejection = a.deliver('B', { kind: 'append-rejected', term: 3, prevLogIndex: 2, retryAfterIndex: 2 })
    expect(needsCatchUp(a.self, messageOf<Message, 'append-rejected'>(a.self, rejection))).toBe(false)
  })

  test.each([1, 2])('resends nothing acknowledged after a late rejection that hints at index %i', retryAfterIndex => {
    const a = createNode([1, 1, 1])
    a.winElection()
    a.deliver('B', { kind: 'append-accepted', term: 2, matchIndex: 3 })
    const rejection = a.deliver('B', { kind: 'append-rejected', term: 2, prevLogIndex: 3, retryAfterIndex })
    expect(a.self.memory.nextIndex['B']).toBe(4)
    // An immediate retry would be the same message again, so a follower that lost its entries would reject it for ever.
    expect(needsCatchUp(a.self, messageOf<Message, 'append-rejected'>(a.self, rejection))).toBe(false)
  })

  test('finds an operation in its log by client id and sequence number', () => {
    const read = (client: number, seq: number): Operation => ({ kind: 'read', key: 'x', client, seq })
    const log = [read(1, 1), null, read(1, 3), read(2, 1)].map((command, offset) => ({
      writeNumber: offset + 1,
      term: 1,
      command,
    }))
    expect(
      [read(1, 1), read(1, 2), read(1, 3), read(1, 4), read(3, 1)].map(operation => findOperation(log, operation)),
    ).toEqual([1, null, 3, null, null])
  })
})

test('random fault plans move clocks, which correct nodes survive', tierOf(mission), () => {
  const kinds = new Set<string>()
  for (const seed of seedsUpTo(8))
    playTestRound(mission, { seed, nodes: 3, durationMs: 300_000, rules: 'good', chaos: 'random' }, fact =>
      kinds.add(fact.kind),
    )
  expect([kinds.has('clock-changed'), kinds.has('violated')]).toEqual([true, false])
})

test('the lesson uses Raft’s terms, and its rule card covers stale terms and requires a truncation', () => {
  const { ruleCard, glossary } = mission.lesson
  for (const term of ['AppendEntries', 'commit index']) expect(glossary).toHaveProperty(term)
  expect(glossary['ReadIndex']).toMatch(/lease.*section 8/)
  // Without either rule, a student who follows the card acknowledges entries that must not be counted.
  expect(JSON.stringify(ruleCard.rules)).toMatch(/term below yours.*Truncate at a conflict/)
})

test('the default fault plan causes truncations, the metric counts them, and no operation is logged twice', () => {
  const metric = metrics['cut-off']
  const state = metric.init({ nodes: [], timings: {}, majority: 3 })
  const logs = new Map<string, Disk['log']>()
  const truncatingNodes = new Set<string>()
  let truncatedCount = 0
  playTestRound(mission, { seed: 2, nodes: 5, durationMs: 300_000, rules: 'good', chaos: 'default' }, fact => {
    metric.fold(state, fact)
    if (fact.kind === 'acted' && (fact.action as ActionInFact).kind === 'truncate-and-accept')
      truncatingNodes.add(fact.node)
    if (fact.kind !== 'stored') return
    const { log } = fact.disk as Disk
    truncatedCount += (logs.get(fact.node) ?? []).filter(
      ({ writeNumber }, offset) => log[offset]?.writeNumber !== writeNumber,
    ).length
    logs.set(fact.node, log)
  })
  expect(truncatingNodes.size).toBeGreaterThanOrEqual(2)
  expect(metric.value(state, 300_000)).toBe(truncatedCount)
  for (const log of logs.values()) {
    const ids = log.flatMap(({ command }) => (command === null ? [] : `${command.client} ${command.seq}`))
    expect(new Set(ids).size).toBe(ids.length)
  }
})
