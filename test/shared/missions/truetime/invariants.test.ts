import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import type { Reply } from '#shared/missions/truetime/state.ts'
import { createInvariantHarness } from '../invariant-harness.ts'

const committed = (value: number, timestamp: number): Reply => ({
  kind: 'committed',
  key: 'x',
  version: { value, timestamp },
  latestOnArrival: timestamp,
})
const read = (timestamp: number, value: number, versionTimestamp: number, isCurrent = true): Reply => ({
  kind: 'value',
  key: 'x',
  timestamp,
  version: { value, timestamp: versionTimestamp },
  isCurrent,
})

/** Returns the values of the violations in a history of replies, each with its start and end in seconds. */
function violationsOf(id: string, ...history: [from: number, to: number, reply: Reply][]) {
  const harness = createInvariantHarness(missions['truetime']!, id)
  for (const [client, [from, to, reply]] of history.entries())
    harness.emit(to * 1_000, {
      kind: 'replied',
      node: reply.kind === 'committed' ? 'A' : 'B',
      request: `c${client}/1`,
      client,
      local: client,
      reply,
      tookMs: (to - from) * 1_000,
      before: [],
      because: [],
    })
  return harness.verdicts.map(({ values }) => values)
}

describe('external-consistency', () => {
  const check = (...history: Parameters<typeof violationsOf>[1][]) => violationsOf('external-consistency', ...history)

  test('reports a later request with the same timestamp', () =>
    expect(check([0, 5, committed(3, 110)], [6, 9, read(110, 3, 110)])).toEqual([
      { writer: 'A', writeTimestamp: 110, node: 'B', timestamp: 110 },
    ]))

  test('accepts a lower timestamp for a concurrent request, or one that the client chose', () =>
    expect(check([0, 5, committed(3, 110)], [4, 9, read(108, 2, 88)], [10, 11, read(100, 2, 88, false)])).toEqual([]))

  test('compares a slow request with the last write before it, although newer ones have followed', () =>
    expect(
      check(
        [0, 5, committed(3, 110)],
        [10, 20, committed(5, 120)],
        [30, 44, committed(7, 140)],
        [6, 45, read(109, 2, 88)],
      ),
    ).toEqual([{ writer: 'A', writeTimestamp: 110, node: 'B', timestamp: 109 }]))
})

describe('no-stale-read', () => {
  test('reports a read that is older than an earlier read, although the write was never acknowledged', () =>
    expect(violationsOf('no-stale-read', [0, 1, read(112, 3, 110)], [2, 5, read(108, 2, 88)])).toHaveLength(1))

  test('accepts an old value at a timestamp that the client chose', () =>
    expect(violationsOf('no-stale-read', [0, 5, committed(3, 110)], [6, 7, read(100, 2, 88, false)])).toEqual([]))
})

describe('snapshot-read', () => {
  test.each<[string, Parameters<typeof violationsOf>[1][]]>([
    [
      'misses a write at its own timestamp that commits later',
      [
        [0, 1, read(110, 2, 88)],
        [0, 9, committed(3, 110)],
      ],
    ],
    [
      'misses a write that has committed',
      [
        [0, 9, committed(3, 110)],
        [10, 11, read(115, 2, 88, false)],
      ],
    ],
    ['misses the initial version', [[0, 1, read(105, 1, 0)]]],
    ['returns a version from after its timestamp', [[0, 1, read(109, 3, 110)]]],
  ])('reports a read that %s', (_name, history) => expect(violationsOf('snapshot-read', ...history)).toHaveLength(1))

  test('accepts a write just after the timestamp of a read', () =>
    expect(violationsOf('snapshot-read', [0, 1, read(110, 2, 88)], [0, 9, committed(3, 111)])).toEqual([]))
})
