import { describe, expect, test } from 'vitest'
import { cap } from '#shared/missions/cap/index.ts'
import { balanceOf, emptyLedger } from '#shared/missions/cap/state.ts'
import type { Ledgers, Operation, Reply } from '#shared/missions/cap/state.ts'

type Step = [node: string, operation: Operation, reply: Reply]

function complaintAfter(...steps: Step[]): string | undefined {
  const anomaly = cap.workload.findAnomaly?.(
    steps.map(([node, operation, reply], n) => ({ n, node, operation, reply, startedMs: n, endedMs: n })),
  )
  return anomaly ? cap.view.describeComplaint(anomaly) : undefined
}

const OPENING: Ledgers = { A: emptyLedger(), B: emptyLedger() }

const balanceAtA = (isConsistent: boolean, price = 0): Step => [
  'A',
  { kind: 'balance', price },
  { kind: 'balance', amount: balanceOf(OPENING), netChange: 0, isConsistent, ledgers: OPENING },
]

const statementOf = (node: string, paid: number): Step => [
  node,
  { kind: 'statement' },
  { kind: 'statement', ledgers: { ...OPENING, [node]: { ...emptyLedger(), version: 1, paid } } },
]

describe('a client complains', () => {
  test('about a balance without its deposit only if that was called confirmed', () => {
    const deposit: Step = ['B', { kind: 'deposit', amount: 5 }, { kind: 'deposited', amount: 5, entry: 1 }]
    expect(complaintAfter(deposit, balanceAtA(true))).toMatch(/deposited 5 with node B, then node A/)
    expect(complaintAfter(deposit, balanceAtA(false))).toBeUndefined()
  })

  test('about a stale balance only if its purchase was not covered', () => {
    expect(complaintAfter(balanceAtA(false, 30), statementOf('B', 15))).toMatch(/Only 25 was left/)
    expect(complaintAfter(balanceAtA(false, 25), statementOf('B', 15))).toBeUndefined()
  })

  test('about a debt only if the statements add up to an overdraft', () => {
    expect(complaintAfter(statementOf('B', 20), statementOf('A', 30))).toMatch(/overdrawn by 10/)
    expect(complaintAfter(statementOf('B', 10), statementOf('A', 30))).toBeUndefined()
  })
})
