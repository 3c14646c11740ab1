import { describe, expect, test } from 'vitest'
import { logicalClocks } from '#shared/missions/logical-clocks/index.ts'
import { couldCause } from '#shared/missions/logical-clocks/invariants.ts'
import { pairToCompare } from '#shared/missions/logical-clocks/protocol.ts'
import type { CausalRelation, Entry, LogicalClocksTypes, Reply } from '#shared/missions/logical-clocks/state.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import { unsafe } from '#shared/sim/model/mistake.ts'
import { WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import type { GlobalState } from '#shared/sim/model/view/screen.ts'
import { compare, entry, node, operationMessage } from './fixtures.ts'

const A1 = entry('A1', [1, 1, 0, 0])
const B1 = entry('B1', [1, 0, 1, 0])
const C1 = entry('C1', [3, 0, 1, 2], { dependencies: [0, 1, 0] })

function complaintAfter(...replies: Reply[]): string | undefined {
  const anomaly = logicalClocks.workload.findAnomaly?.(
    replies.map((reply, n) => ({ n, node: 'A', operation: { kind: 'read' }, reply, startedMs: n, endedMs: n })),
  )
  return anomaly ? logicalClocks.view.describeComplaint(anomaly) : undefined
}

describe('a client', () => {
  test.each<[CausalRelation, Entry, string | undefined]>([
    ['before', B1, undefined],
    ['concurrent', A1, undefined],
    ['before', A1, 'Node A told me A1 came before C1, but they were concurrent.'],
    ['after', B1, 'My receipts show B1 before C1, yet node A says C1 came first.'],
    ['concurrent', B1, 'My receipts show B1 before C1, yet node A says they were concurrent.'],
  ])('checks the answer "%s" against its receipts (%#)', (relation, first, complaint) => {
    const receipts = [first, C1].map(placed => ({ kind: 'placed', entry: placed }) as const)
    expect(complaintAfter(...receipts, { kind: 'relation', first: first.id, second: 'C1', relation })).toBe(complaint)
  })

  test('complains about a log only if it has an effect without its cause', () => {
    expect(complaintAfter({ kind: 'log', log: [B1, C1] })).toBeUndefined()
    expect(complaintAfter({ kind: 'log', log: [A1, C1] })).toBe('Node A showed me C1 before its cause, B1.')
  })

  test('names the first operation that was delivered early, and only once', () => {
    const log = [entry('B3', [3, 0, 3, 0], { dependencies: [0, 2, 0] }), C1]
    expect(complaintAfter({ kind: 'log', log })).toBe('Node A showed me B3 before its cause, B2.')
    expect(complaintAfter({ kind: 'log', log }, { kind: 'log', log })).toBeUndefined()
  })

  test('is answered about the pair that it names', () => {
    const requests = [{ ...compare(1), operation: { kind: 'compare', pair: ['B1', 'A1'] } } as const]
    expect(pairToCompare(node({ log: [A1, B1, C1], requests }))).toEqual([A1, B1])
  })
})

test('of two missing causes, the debrief names the one that the client complains about', () => {
  const lateB1 = entry('B1', [5, 0, 5, 0])
  const earlyC1 = entry('C1', [1, 0, 0, 1])
  const B2 = entry('B2', [7, 0, 7, 1], { dependencies: [0, 1, 1] })
  const self = node({ inbox: [operationMessage(1, 'B', B2)] })
  const peers = [lateB1, earlyC1].map(cause => ({ ...node({ log: [cause] }), id: cause.origin }))
  const nodes = [self, ...peers].map(one => ({ self: one, state: 'ok' }))
  const truth = { nodes, link: () => 'open' } as unknown as GlobalState<LogicalClocksTypes>
  const action = { kind: 'apply' as const, message: 1, timestamp: [8, 1, 7, 1] }
  const mistake = unsafe('earlyDelivery', { id: 'B2', missing: 2 })
  const { decision } = logicalClocks.play.explain(
    { self, situation: null, action, mistake, violation: null, truth },
    {},
  )
  expect(decision).toBe('You delivered B2 before C1.')
  expect(complaintAfter({ kind: 'log', log: [B2] })).toBe('Node A showed me B2 before its cause, C1.')
})

test('an early delivery at one node can cause a gap at another', () => {
  const move = { node: 'C', action: { kind: 'apply' } } as FactOf<'acted', LogicalClocksTypes>
  const values: FactOf<'violated'>['values'] = { node: 'A' }
  const violation = { invariant: 'causal-delivery', values } as FactOf<'violated'>
  expect(couldCause(move, violation, [], unsafe('earlyDelivery', {}))).toBe(true)
})

test.each([true, false])('the board marks a missing dependency only with guidance (unguided: %s)', isUnguided => {
  const self = node({ inbox: [operationMessage(1, 'C', C1)] })
  self.memory.heldId = 'C1'
  const [situation = null] = logicalClocks.play.situations(self, 'L2')
  const board = logicalClocks.play.board(self, { size: WIDE_BOARD, situation, isUnguided, explored: {}, names: {} })
  expect(board.marks.some(({ key }) => /gap|sign/.test(key))).toBe(!isUnguided)
  expect(board.summary.includes('Missing')).toBe(!isUnguided)
})
