import { expect, test } from 'vitest'
import type { MetricDefinition } from '#shared/missions/kit/checks.ts'
import { metrics } from '#shared/missions/logical-clocks/metrics.ts'
import { logicalClocks } from '#shared/missions/logical-clocks/index.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { entry } from './fixtures.ts'
import type { FactDraft } from '../invariant-harness.ts'

const cluster = { nodes: nodeIds(3), timings: logicalClocks.setup.timings('L2'), majority: 2 }

/** Returns the value of a metric at `nowMs`, after the given facts in a three-node cluster. */
function valueOf(
  metric: MetricDefinition,
  drafts: readonly [atMs: number, draft: object][],
  nowMs: number,
): number | null {
  const state = metric.init(cluster)
  drafts.forEach(([atMs, draft], n) =>
    metric.fold(state, { ...(draft as FactDraft), before: [], because: [], n, atMs } as Fact),
  )
  return metric.value(state, nowMs)
}
const acted = (node: string, action: object, message: string | null = null): object => ({
  kind: 'acted',
  node,
  action,
  rule: null,
  message,
  request: null,
})
const creates = (node: string, seq: number): object =>
  acted(node, { kind: 'create-operation', id: `${node}${seq}`, timestamp: [1, 1, 1, 1] })
const applies = (node: string, id: string): object =>
  acted(node, { kind: 'apply', message: 1, timestamp: [1, 1, 1, 1] }, `${id.charAt(0)}>${node} op ${id} #1`)
const replied = (reply: object): object => ({
  kind: 'replied',
  node: 'A',
  request: 'c0/1',
  client: 0,
  local: 1,
  reply,
  tookMs: 0,
})
const sent = (body: object): object => ({ kind: 'sent', node: 'A', to: 'B', body, message: 'm', arrivals: [] })
const faultStarted = (fault: string): object => ({
  kind: 'fault-started',
  node: null,
  fault,
  type: 'loss',
  params: {},
  endsAtMs: null,
  nodes: [],
  links: [],
})
const faultEnded = (fault: string): object => ({ kind: 'fault-ended', node: null, fault, type: 'loss', healed: true })

test('replication lag is the mean time until the last node applies an operation, and omits pending ones', () => {
  expect(
    valueOf(
      metrics.spreading,
      [
        [1_000, creates('A', 1)],
        [4_000, applies('B', 'A1')],
      ],
      60_000,
    ),
  ).toBeNull()
  const first: [number, object][] = [
    [1_000, creates('A', 1)],
    [4_000, applies('B', 'A1')],
    [7_000, applies('C', 'A1')],
  ]
  expect(valueOf(metrics.spreading, first, 60_000)).toBe(6_000)
  expect(
    valueOf(
      metrics.spreading,
      [...first, [10_000, creates('B', 1)], [12_000, applies('A', 'B1')], [20_000, applies('C', 'B1')]],
      60_000,
    ),
  ).toBe(8_000)
})

test('replication lag counts a node that applies an operation twice only once', () => {
  expect(
    valueOf(
      metrics.spreading,
      [
        [1_000, creates('A', 1)],
        [4_000, applies('B', 'A1')],
        [7_000, applies('B', 'A1')],
      ],
      60_000,
    ),
  ).toBeNull()
})

test('convergence time runs from the last heal until all earlier operations are replicated, and is null during a fault', () => {
  const duringFault: [number, object][] = [
    [10_000, faultStarted('f')],
    [12_000, creates('A', 1)],
    [14_000, applies('B', 'A1')],
  ]
  expect(valueOf(metrics.settled, duringFault, 60_000)).toBeNull()
  const healed: [number, object][] = [...duringFault, [30_000, faultEnded('f')]]
  expect([valueOf(metrics.settled, healed, 60_000), valueOf(metrics.settled, healed, 151_000)]).toEqual([null, 121_000])
  // An operation created after the heal does not count.
  expect(valueOf(metrics.settled, [...healed, [33_000, creates('B', 1)], [37_000, applies('C', 'A1')]], 90_000)).toBe(
    7_000,
  )
  // Every node had the operation before the heal.
  expect(
    valueOf(metrics.settled, [...duringFault, [16_000, applies('C', 'A1')], [30_000, faultEnded('f')]], 90_000),
  ).toBe(0)
})

test('convergence time starts when the last overlapping fault ends, and is reset by a new fault', () => {
  const two: [number, object][] = [
    [5_000, creates('A', 1)],
    [10_000, faultStarted('f')],
    [11_000, faultStarted('g')],
    [20_000, faultEnded('f')],
    [21_000, applies('B', 'A1')],
    [22_000, applies('C', 'A1')],
  ]
  expect(valueOf(metrics.settled, two, 60_000)).toBeNull()
  expect(valueOf(metrics.settled, [...two, [40_000, faultEnded('g')]], 60_000)).toBe(0)
  const again: [number, object][] = [
    ...two,
    [40_000, faultEnded('g')],
    [50_000, faultStarted('h')],
    [55_000, creates('B', 1)],
  ]
  expect([
    valueOf(metrics.settled, again, 60_000),
    valueOf(metrics.settled, [...again, [60_000, faultEnded('h')]], 90_000),
  ]).toEqual([null, null])
})

test('messages per operation counts retransmissions but not acknowledgements', () => {
  const operation = { kind: 'operation', entry: entry('A1', [1, 1, 0, 0]) }
  expect(valueOf(metrics.messages, [[1_000, sent(operation)]], 60_000)).toBeNull()
  expect(
    valueOf(
      metrics.messages,
      [
        [1_000, sent(operation)],
        [1_000, sent(operation)],
        [2_000, replied({ kind: 'placed', entry: operation.entry })],
        [9_000, sent(operation)],
        [9_500, sent({ kind: 'ack', id: 'B1' })],
        [10_000, replied({ kind: 'placed', entry: operation.entry })],
      ],
      60_000,
    ),
  ).toBe(1.5)
})

test('the share of concurrent answers ignores no-pair replies', () => {
  const answered = (relation: string): object => replied({ kind: 'relation', first: 'A1', second: 'B1', relation })
  expect(valueOf(metrics.concurrent, [[1_000, replied({ kind: 'no-pair' })]], 60_000)).toBeNull()
  expect(
    valueOf(
      metrics.concurrent,
      [
        [1_000, answered('concurrent')],
        [2_000, answered('before')],
        [3_000, answered('before')],
        [4_000, replied({ kind: 'no-pair' })],
      ],
      60_000,
    ),
  ).toBe(33)
})
