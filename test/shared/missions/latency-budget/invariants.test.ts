import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import type { Message, Part } from '#shared/missions/latency-budget/types.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { court } from '../court.ts'
import type { Court } from '../court.ts'

const mission = missions['latency-budget']!
const causeless = { before: [], because: [] }
const request = { request: 'c0/1', customer: 0, local: 1 }
const sentences = ({ verdicts }: Court): string[] => verdicts.map(({ sentence }) => sentence)

/** A customer asks A for page 41. */
function asks(one: Court, atMs = 0): number {
  const operation = { kind: 'page', page: 41 }
  return one.lay(atMs, {
    ...causeless,
    ...request,
    kind: 'requested',
    node: 'A',
    hop: 0,
    operation,
    deadlineAtMs: 60_000,
  })
}

describe('whole-means-whole', () => {
  const message = (part: Part, change: Partial<Message> = {}): Message => ({
    kind: 'part',
    request: 1,
    page: 41,
    part,
    ...change,
  })
  /** A has the picture and the text, hears some more, and answers. */
  function after(said: string, ...more: [NodeId, Message][]): Court {
    const one = court(mission, 'whole-means-whole')
    const reply = { kind: said, page: 41 }
    asks(one)
    for (const part of ['picture', 'text'] as const) one.hears(5_000, 'A', 'B', message(part))
    for (const [node, body] of more) one.hears(6_000, node, 'C', body)
    one.answers(7_000, 'A', reply)
    return one
  }

  test('holds with all three parts, and for a page that says what it lacks', () => {
    expect(sentences(after('whole', ['A', message('prices')]))).toEqual([])
    expect(sentences(after('degraded'))).toEqual([])
  })

  test.each<[string, NodeId, Message]>([
    ['a part that came twice', 'A', message('text')],
    ['a "busy"', 'A', message('prices', { kind: 'busy' })],
    ['the part of another request for the same page', 'A', message('prices', { request: 2 })],
    ['a part that reached another node', 'D', message('prices')],
  ])('%s does not make a page whole', (_what, node, body) => {
    expect(after('whole', [node, body]).verdicts).toMatchObject([
      { witness: [0, 1, 2, 4], sentence: 'A told a client that page 41 was whole. It had 2 of the 3 parts.' },
    ])
  })
})

describe('bounded-wait', () => {
  const slows = (one: Court, atMs: number, node: NodeId): number =>
    one.lay(atMs, {
      ...causeless,
      kind: 'fault-started',
      node: null,
      fault: 'slow',
      type: 'slow-node',
      params: {},
      endsAtMs: null,
      nodes: [node],
      links: [],
    })
  /** How often it breaks where the customer leaves, after what happens before it asks and while it waits. */
  function violations(before: (one: Court) => unknown, meanwhile: (one: Court) => unknown, node: NodeId | null = 'A') {
    const one = court(mission, 'bounded-wait')
    before(one)
    asks(one, 5_000)
    meanwhile(one)
    one.lay(65_000, { ...causeless, ...request, kind: 'expired', node })
    return one.verdicts.length
  }
  const nothing = (): void => undefined

  test('a bad network is no excuse, nor is a peer that is slow or stands still', () => {
    expect(violations(nothing, one => one.faultStarts(9_000, 'loss'))).toBe(1)
    expect(violations(nothing, one => [slows(one, 9_000, 'B'), one.pauses(9_000, 'C')])).toBe(1)
  })

  test('a node is excused that stood still, was slow or crashed while the client waited', () => {
    expect(violations(nothing, one => [one.pauses(9_000, 'A'), one.wakes(12_000, 'A', 3_000)])).toBe(0)
    expect(violations(nothing, one => [slows(one, 9_000, 'A'), one.faultEnds(12_000, 'slow')])).toBe(0)
    expect(violations(one => slows(one, 0, 'A'), nothing)).toBe(0)
    expect(violations(nothing, one => one.crashes(9_000, 'A'), null)).toBe(0)
  })

  test('what was over before the client came excuses nothing', () => {
    expect(violations(one => [slows(one, 0, 'A'), one.faultEnds(1_000, 'slow')], nothing)).toBe(1)
    expect(violations(one => [one.pauses(0, 'A'), one.wakes(1_000, 'A', 1_000)], nothing)).toBe(1)
  })
})

describe('short-line', () => {
  /** What A does, a second apart; a number is a new length of all lines, which B sets. The usual one is 3. */
  function after(...steps: (string | number)[]): Court {
    const one = court(mission, 'short-line')
    for (const [at, step] of steps.entries()) {
      const setting = { kind: 'set-line', places: step }
      if (typeof step === 'number') one.does(at * 1_000, 'B', setting)
      else if (step === 'crash') one.crashes(at * 1_000, 'A')
      else one.does(at * 1_000, 'A', { kind: step })
    }
    return one
  }
  const full = ['take', 'take', 'take']

  test('the witness is the line, without those who were served', () => {
    expect(after(...full, 'busy', 'serve', 'take', 'take').verdicts).toMatchObject([
      { witness: [1, 2, 5, 6], sentence: 'A let its line grow to 4. The limit was 3.' },
    ])
  })

  test('a crash empties the line', () => expect(sentences(after(...full, 'crash', ...full))).toEqual([]))

  test('it goes by what the cluster has set; to shorten a line breaks nothing until one more is taken', () => {
    expect(sentences(after(4, ...full, 'take', 1))).toEqual([])
    expect(after(...full, 2, 'take').verdicts).toMatchObject([{ witness: [0, 1, 2, 3, 4] }])
    expect(after(5, 3, ...full, 'take').verdicts).toMatchObject([{ witness: [2, 3, 4, 5] }])
  })
})
