import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import type { Message, PagePart } from '#shared/missions/latency-budget/state.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { createInvariantHarness } from '../invariant-harness.ts'
import type { InvariantHarness } from '../invariant-harness.ts'

const mission = missions['latency-budget']!
const noCauses = { before: [], because: [] }
const request = { request: 'c0/1', client: 0, local: 1 }
const reportedValues = ({ verdicts: violations }: InvariantHarness) => violations.map(({ values }) => values)

/** Records a client request to A for page 41. */
function requestPage(run: InvariantHarness, atMs = 0): number {
  const operation = { kind: 'page', page: 41 }
  return run.emit(atMs, {
    ...noCauses,
    ...request,
    kind: 'requested',
    node: 'A',
    hop: 0,
    operation,
    deadlineAtMs: 60_000,
  })
}

describe('whole-means-whole', () => {
  const message = (part: PagePart, change: Partial<Message> = {}): Message => ({
    kind: 'part',
    request: 1,
    page: 41,
    part,
    ...change,
  })
  /** Delivers the picture and the text to A, then the `extra` messages, and makes A reply. */
  function after(replyKind: string, ...extra: [NodeId, Message][]): InvariantHarness {
    const run = createInvariantHarness(mission, 'whole-means-whole')
    const reply = { kind: replyKind, page: 41 }
    requestPage(run)
    for (const part of ['picture', 'text'] as const) run.deliver(5_000, 'A', 'B', message(part))
    for (const [node, body] of extra) run.deliver(6_000, node, 'C', body)
    run.reply(7_000, 'A', reply)
    return run
  }

  test('holds for a complete page with all three parts, and for a partial page', () => {
    expect(reportedValues(after('complete', ['A', message('prices')]))).toEqual([])
    expect(reportedValues(after('partial'))).toEqual([])
  })

  test.each<[string, NodeId, Message]>([
    ['a duplicate part', 'A', message('text')],
    ['a BUSY', 'A', message('prices', { kind: 'busy' })],
    ['the part of another request for the same page', 'A', message('prices', { request: 2 })],
    ['a part that reached another node', 'D', message('prices')],
  ])('does not count %s as the missing part', (_what, node, body) => {
    expect(after('complete', [node, body]).verdicts).toMatchObject([
      { witness: [0, 1, 2, 4], values: { node: 'A', page: 41, receivedCount: 2 } },
    ])
  })
})

describe('bounded-wait', () => {
  const slowDown = (run: InvariantHarness, atMs: number, node: NodeId): number =>
    run.emit(atMs, {
      ...noCauses,
      kind: 'fault-started',
      node: null,
      fault: 'slow',
      type: 'slow-node',
      params: {},
      endsAtMs: null,
      nodes: [node],
      links: [],
    })
  /** Counts the violations when a request times out. The callbacks add facts before and during the request. */
  function countViolations(
    before: (run: InvariantHarness) => unknown,
    during: (run: InvariantHarness) => unknown,
    node: NodeId | null = 'A',
  ) {
    const run = createInvariantHarness(mission, 'bounded-wait')
    before(run)
    requestPage(run, 5_000)
    during(run)
    run.emit(65_000, { ...noCauses, ...request, kind: 'expired', node })
    return run.verdicts.length
  }
  const nothing = (): void => undefined

  test('is violated despite message loss, or a slow or paused peer', () => {
    expect(countViolations(nothing, run => run.startFault(9_000, 'loss'))).toBe(1)
    expect(countViolations(nothing, run => [slowDown(run, 9_000, 'B'), run.pause(9_000, 'C')])).toBe(1)
  })

  test('exempts a node that was paused, slow or crashed while the client waited', () => {
    expect(countViolations(nothing, run => [run.pause(9_000, 'A'), run.resume(12_000, 'A', 3_000)])).toBe(0)
    expect(countViolations(nothing, run => [slowDown(run, 9_000, 'A'), run.endFault(12_000, 'slow')])).toBe(0)
    expect(countViolations(run => slowDown(run, 0, 'A'), nothing)).toBe(0)
    expect(countViolations(nothing, run => run.crash(9_000, 'A'), null)).toBe(0)
  })

  test('does not exempt a node whose fault ended before the request', () => {
    expect(countViolations(run => [slowDown(run, 0, 'A'), run.endFault(1_000, 'slow')], nothing)).toBe(1)
    expect(countViolations(run => [run.pause(0, 'A'), run.resume(1_000, 'A', 1_000)], nothing)).toBe(1)
  })
})

describe('short-line', () => {
  /** Records A's actions, one per second. The queue limit is 3. */
  function after(...steps: string[]): InvariantHarness {
    const run = createInvariantHarness(mission, 'short-line')
    for (const [index, step] of steps.entries()) {
      if (step === 'crash') run.crash(index * 1_000, 'A')
      else run.act(index * 1_000, 'A', { kind: step })
    }
    return run
  }
  const full = ['enqueue', 'enqueue', 'enqueue']

  test('gives the GETs that are still queued as the witness', () => {
    expect(after(...full, 'shed-load', 'serve', 'enqueue', 'enqueue').verdicts).toMatchObject([
      {
        witness: [1, 2, 5, 6],
        values: { node: 'A', queueLength: 4, queueLimit: 3 },
      },
    ])
  })

  test('treats the queue as empty after a crash', () =>
    expect(reportedValues(after(...full, 'crash', ...full))).toEqual([]))
})
