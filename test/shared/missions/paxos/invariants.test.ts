import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { isSafeValue } from '#shared/missions/paxos/protocol.ts'
import { GATES } from '#shared/missions/paxos/state.ts'
import type { Gate, Message, PromiseReport } from '#shared/missions/paxos/state.ts'
import { createInvariantHarness } from '../invariant-harness.ts'

const proposal = (ballot: number, value: Gate): PromiseReport => ({ ballot, value })

/** Sets up an invariant for five nodes, with helpers that feed it facts. Writes at time 0 are a start position. */
function setup(invariant: string, atMs = 1) {
  const harness = createInvariantHarness(missions['paxos']!, invariant)
  const cause = { before: [], because: [] }
  const writes = (nodes: string, promisedBallot: number, accepted: PromiseReport, flight = 7): void => {
    for (const node of nodes)
      harness.emit(atMs, {
        ...cause,
        kind: 'stored',
        node,
        disk: { acceptorStates: [{ flight, promisedBallot, accepted }] },
      })
  }
  return {
    ...harness,
    writes,
    accept: (nodes: string, ballot: number, value: Gate) => writes(nodes, ballot, proposal(ballot, value)),
    sends: (from: string, message: Message) => harness.send(atMs, from, 'E', message),
    replies: (value: Gate, flight = 7) =>
      harness.reply(atMs, 'A', { kind: 'gate-assigned', flight, value } as { kind: string }),
    requests(requestedValue: Gate, flight = 7) {
      const operation = { kind: 'assign-gate', flight, requestedValue }
      const request = { request: 'c0/1', client: 0, local: 1, hop: 0, deadlineAtMs: 60_000 }
      harness.emit(atMs, { ...cause, ...request, kind: 'requested', node: 'B', operation })
    },
    violations: () => harness.verdicts.map(({ values }) => values),
  }
}

describe('agreement', () => {
  test('is violated by the write that completes a second majority, even if the first is overwritten', () => {
    const { accept, violations } = setup('agreement')
    accept('ABC', 11, 'north')
    accept('CD', 25, 'south')
    expect(violations()).toEqual([])
    accept('E', 25, 'south')
    expect(violations()).toEqual([
      {
        between: 'majorities',
        flight: 7,
        firstValue: 'north',
        firstBallot: 11,
        secondValue: 'south',
        secondBallot: 25,
        firstNodes: ['A', 'B', 'C'],
        secondNodes: ['C', 'D', 'E'],
      },
    ])
  })

  test('is violated when clients are told two gates for one flight, even if neither is chosen', () => {
    const { replies, violations } = setup('agreement')
    replies('north')
    replies('north')
    replies('south', 8)
    expect(violations()).toEqual([])
    replies('south')
    expect(violations()).toEqual([
      { between: 'replies', flight: 7, firstNode: 'A', firstValue: 'north', secondNode: 'A', secondValue: 'south' },
    ])
  })

  test('ignores a majority with mixed ballots, and allows the same value to be chosen twice', () => {
    const { accept, violations } = setup('agreement')
    accept('AB', 11, 'north')
    accept('C', 23, 'north')
    accept('ADE', 35, 'south')
    accept('BCD', 42, 'south')
    expect(violations()).toEqual([])
  })
})

describe('chosen-before-said', () => {
  test('counts each acceptor once per ballot, and does not add up different ballots', () => {
    const { accept, replies, violations } = setup('chosen-before-said')
    accept('AB', 11, 'north')
    accept('BC', 22, 'north')
    accept('B', 11, 'north')
    replies('north')
    expect(violations()).toEqual([{ node: 'A', flight: 7, value: 'north' }])
  })

  test.each([
    ['north', 7, 0],
    ['south', 7, 1],
    ['north', 8, 1],
  ] as const)(
    'with north chosen for flight 7, replying %s for flight %i causes %i violations',
    (value, flight, times) => {
      const { accept, replies, violations } = setup('chosen-before-said')
      accept('CDE', 13, 'north')
      replies(value, flight)
      expect(violations()).toHaveLength(times)
    },
  )
})

describe('promise-kept', () => {
  const promise = (ballot: number): Message => ({ kind: 'promise', flight: 7, ballot, accepted: null })
  const accepted = (ballot: number, flight = 7): Message => ({ kind: 'accepted', flight, ballot, value: 'west' })

  test('binds a node to its promise after a crash and after a lower promise', () => {
    const { sends, crash, violations } = setup('promise-kept')
    sends('A', promise(23))
    crash(0, 'A')
    sends('A', promise(14))
    for (const allowed of [accepted(23), accepted(14, 8)]) sends('A', allowed)
    sends('B', accepted(14))
    expect(violations()).toEqual([])
    for (const ballot of [14, 32]) sends('A', accepted(ballot))
    expect(violations()).toEqual([{ node: 'A', flight: 7, ballot: 14, promisedBallot: 23 }])
  })

  test('treats an acceptance as a promise, even without a Prepare', () => {
    const { sends, violations } = setup('promise-kept')
    for (const ballot of [23, 23, 14]) sends('A', accepted(ballot))
    expect(violations()).toEqual([{ node: 'A', flight: 7, ballot: 14, promisedBallot: 23 }])
  })

  test('counts the promise and the acceptance that a proposer gives itself', () => {
    const { sends, accept, violations } = setup('promise-kept')
    sends('B', { kind: 'prepare', flight: 7, ballot: 22 })
    sends('B', accepted(14))
    sends('A', promise(23))
    accept('A', 11, 'west')
    expect(violations()).toEqual([
      { node: 'B', flight: 7, ballot: 14, promisedBallot: 22 },
      { node: 'A', flight: 7, ballot: 11, promisedBallot: 23 },
    ])
  })
})

describe('adopt-highest', () => {
  /** Returns the violations when A, which has accepted `local`, proposes with these promises for ballot 31. */
  function proposes(value: Gate, local: PromiseReport, ...promises: [from: string, PromiseReport, ballot?: number][]) {
    const { writes, deliver, sends, violations } = setup('adopt-highest')
    writes('A', 31, local)
    for (const [from, accepted, ballot = 31] of promises)
      deliver(0, 'A', from, { kind: 'promise', flight: 7, ballot, accepted } as Message)
    sends('A', { kind: 'accept', flight: 7, ballot: 31, value })
    return violations()
  }
  const [south, west] = [proposal(14, 'south'), proposal(22, 'west')]

  test('requires the highest report, which may be the proposer’s, rather than the most common one', () => {
    expect(proposes('west', south, ['B', south], ['C', west])).toEqual([])
    expect(proposes('south', west, ['B', south], ['C', south])).toEqual([
      {
        node: 'A',
        flight: 7,
        ballot: 31,
        value: 'south',
        promiseCount: 3,
        majority: 3,
        reportedValue: 'west',
        reportedBallot: 22,
      },
    ])
  })

  test('allows a proposer to ignore promises beyond a majority', () => {
    expect(proposes('north', null, ['B', west], ['C', null], ['D', null])).toEqual([])
    expect(proposes('north', null, ['B', west], ['C', null], ['D', south])).toHaveLength(1)
  })

  test('counts neither a duplicate promise nor a promise for an older ballot', () => {
    expect(proposes('north', null, ['B', null], ['B', null], ['C', null, 21])).toEqual([
      {
        node: 'A',
        flight: 7,
        ballot: 31,
        value: 'north',
        promiseCount: 2,
        majority: 3,
        reportedValue: null,
        reportedBallot: null,
      },
    ])
  })

  test('isSafeValue agrees with a brute-force search of all majorities, for up to five promises', () => {
    const kinds = [null, south, west, proposal(25, 'south')]
    const lists = (length: number): PromiseReport[][] =>
      length === 0 ? [[]] : lists(length - 1).flatMap(rest => kinds.map(report => [report, ...rest]))
    const bruteForce = (reports: PromiseReport[], value: Gate): boolean =>
      Array.from({ length: 1 << reports.length }, (_, bits) =>
        reports.filter((_report, index) => (bits >> index) & 1),
      ).some(
        subset =>
          subset.length >= 3 &&
          (subset.filter(report => report !== null).toSorted((a, b) => b.ballot - a.ballot)[0]?.value ?? value) ===
            value,
      )
    const mismatches = [2, 3, 4, 5]
      .flatMap(lists)
      .filter(reports => GATES.some(value => isSafeValue(reports, value, 3) !== bruteForce(reports, value)))
    expect(mismatches).toEqual([])
  })
})

test('validity allows a value requested at any node, but only for the same flight', () => {
  const { requests, accept, violations } = setup('validity')
  requests('north')
  requests('west', 8)
  accept('CDE', 13, 'north')
  accept('CD', 24, 'west')
  expect(violations()).toEqual([])
  accept('E', 24, 'west')
  expect(violations()).toEqual([{ node: 'D', flight: 7, ballot: 24, value: 'west' }])
})

test('validity blames the first proposer of a value, not one that had to adopt it', () => {
  const { requests, accept, violations } = setup('validity')
  requests('north')
  accept('C', 11, 'west')
  accept('CDE', 24, 'west')
  expect(violations()).toEqual([{ node: 'A', flight: 7, ballot: 11, value: 'west' }])
})

test('validity includes only one write of the first proposal in its witness', () => {
  const { accept, verdicts: violations } = setup('validity')
  accept('AB', 11, 'west')
  accept('CDE', 24, 'west')
  expect(violations.map(({ witness }) => witness)).toEqual([[0, 2, 3, 4]])
})

test('validity allows the values of a start position', () => {
  const { accept, violations } = setup('validity', 0)
  accept('CDE', 15, 'west')
  expect(violations()).toEqual([])
})
