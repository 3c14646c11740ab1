import { describe, expect, test } from 'vitest'
import type { PromiseReport } from '#shared/missions/paxos/state.ts'
import { flight, judge, proposer } from './proposer.ts'

const SOUTH = { ballot: 11, value: 'south' } as const

/** Returns a proposer that has its own empty promise, and one from a peer for each report. */
function withReports(reports: readonly PromiseReport[]) {
  const node = proposer()
  for (const [index, accepted] of reports.entries())
    node.deliver(node.self.peers[index]!, { kind: 'promise', flight, ballot: 13, accepted })
  return node
}

describe('judge', () => {
  test.each([
    ['brokenPromise', 'unsafe', 'accept', 11, true],
    ['stalePromise', 'wasteful', 'promise', 11, true],
    ['notPersisted', 'unsafe', 'accept', 21, false],
    ['notPersisted', 'unsafe', 'promise', 21, false],
    ['needlessRejection', 'wasteful', 'reject', 21, true],
  ] as const)(
    'finds %s (%s) if an acceptor that promised 13 chooses to %s %i',
    (code, severity, kind, ballot, durable) => {
      const { self, deliver } = proposer()
      const message = deliver(
        'A',
        kind === 'accept' ? { kind, flight, ballot, value: 'west' } : { kind: 'prepare', flight, ballot },
      )
      expect(judge(self, { kind, message, durable })).toMatchObject({ code, severity, values: { ballot } })
    },
  )

  test.each([
    ['tooFewPromises', [null], 'north', { count: 2, majority: 3 }],
    ['ignoredReport', [null, SOUTH], 'north', { reported: 'south', ballot: 11 }],
    ['unrequestedValue', [null, null], 'west', { safeValue: 'north' }],
  ] as const)('finds the unsafe proposal %s', (code, reports, value, values) => {
    const { self } = withReports(reports)
    expect(judge(self, { kind: 'propose', request: 1, value })).toMatchObject({ code, severity: 'unsafe', values })
  })

  test('lets a proposer ignore a report if a majority reported nothing', () => {
    expect(judge(withReports([null, null, SOUTH]).self, { kind: 'propose', request: 1, value: 'north' })).toBeNull()
  })

  test('finds a reply unsafe until a majority has accepted', () => {
    const { self, perform } = withReports([null, null])
    perform({ kind: 'propose', request: 1, value: 'north' })
    expect(judge(self, { kind: 'reply', request: 1 })).toMatchObject({
      code: 'earlyReply',
      severity: 'unsafe',
      values: { count: 1, majority: 3 },
    })
  })

  test.each([
    ['earlyRetry', { kind: 'retry' }],
    ['unsuitableBackoff', { kind: 'set-backoff', backoffMs: 5_000, jitterMs: 0 }],
    ['unsuitableBackoff', { kind: 'set-backoff', backoffMs: 50_000, jitterMs: 0 }],
    ['needless', { kind: 'prepare', request: 1 }],
    ['needless', { kind: 'reply', request: 99 }],
    ['needless', { kind: 'reject', message: 99 }],
  ] as const)('finds the wasteful mistake %s in %j', (code, action) => {
    expect(judge(proposer().self, action)).toMatchObject({ code, severity: 'wasteful' })
  })
})
