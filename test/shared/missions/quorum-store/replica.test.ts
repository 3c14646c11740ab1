import { describe, expect, test } from 'vitest'
import { createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import { missions } from '#shared/missions/index.ts'
import { COOPERATIVE_TIMINGS } from '#shared/missions/quorum-store/state.ts'
import type { QuorumStoreTypes, Self, Version } from '#shared/missions/quorum-store/state.ts'
import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import type { ScriptStep } from '#shared/sim/model/view/play.ts'
import { findBoardErrors, textsOf } from '../board-errors.ts'

type Step = ScriptStep<QuorumStoreTypes>

const mission = missions['quorum-store']!
const { play, protocol } = mission
const [V3, V4A, V4B]: [Version, Version, Version] = [
  [3, 'B1'],
  [4, 'C1'],
  [4, 'D1'],
]
const sizes = { readQuorum: 3, writeQuorum: 3 }

const cooperative: ScriptStep = { set: self => void (self.timings = { ...self.timings, ...COOPERATIVE_TIMINGS }) }
const valueAt = (version: Version) => ({ value: `${version[0]}00`, version })
const holds = (version: Version): ScriptStep => ({
  set: ({ disk }: Self) => void (disk.registers['x'] = valueAt(version)),
})
const store = (from: string, version: Version): Step => ({
  from,
  message: { kind: 'store', operationId: `${from}7`, key: 'x', versionedValue: valueAt(version) },
})
const response = (from: string): Step => ({
  from,
  message: { kind: 'query-response', operationId: 'A1', key: 'x', versionedValue: valueAt(V3) },
})
const press = (kind: string, message = 1): ScriptStep => ({ act: { kind, message } })

function run(...steps: ScriptStep[]) {
  const { self, events } = runScript(mission, createScriptedNode(mission), steps)
  const acknowledged = events.flatMap(event =>
    event.kind === 'sent' && event.body.kind === 'store-ack' ? event.to : [],
  )
  return {
    self,
    acknowledged,
    cards: play.situations(self, 'L2'),
    version: (self as Self).disk.registers['x']?.version,
  }
}

describe('a replica', () => {
  test('stores a value by itself outside the cooperative setup', () => {
    expect(run(holds(V3), store('C', V4A))).toMatchObject({ acknowledged: ['C'], cards: [], version: V4A })
  })

  test.each([
    ['higher', V3, V4A],
    ['lower', V4A, V3],
  ])('leaves a %s version to its student', (_, own, sent) => {
    expect(run(cooperative, holds(own), store('C', sent))).toMatchObject({
      acknowledged: [],
      cards: [{ options: [{ id: 'overwrite' }, { id: 'keep' }] }],
      version: own,
    })
  })

  test('has one card for a version that arrives three times, and the card keeps its place in the queue', () => {
    const [first] = run(cooperative, store('C', V4A)).cards
    const { cards } = run(cooperative, store('C', V4A), { afterMs: 8_000 }, store('C', V4A), store('E', V4A))
    expect(cards).toMatchObject([{ key: first!.key, sinceMs: first!.sinceMs, subject: first!.subject }])
  })

  test('acknowledges to every sender of a version with one press', () => {
    const steps = [store('C', V4A), store('E', V4A), store('C', V4A), press('overwrite', 3)]
    expect(run(cooperative, ...steps)).toMatchObject({ acknowledged: ['C', 'E'], cards: [], version: V4A })
  })

  test.each([
    ['stored', V3, V4A, 'overwrite'],
    ['turned down', V4A, V3, 'keep'],
  ])('acknowledges a repeat of a version that it has %s by itself', (_, own, sent, kind) => {
    const steps = [holds(own), store('C', sent), press(kind), store('C', sent)]
    expect(run(cooperative, ...steps)).toMatchObject({ acknowledged: ['C', 'C'], cards: [], version: V4A })
  })

  test.each([
    ['keptOlder', 'keep', V3, V4A],
    ['keptOlder', 'keep', V4A, V4B],
    ['overwroteNewer', 'overwrite', V4A, V3],
    ['overwroteNewer', 'overwrite', V4B, V4A],
  ])('makes the mistake %s with %s, holding %s against %s', (code, kind, own, sent) => {
    const { self, cards } = run(cooperative, holds(own), store('C', sent))
    const judge = (action: string, durable = true) =>
      protocol.judge(self, cards[0]!.event, { kind: action, message: 1, durable })
    const other = kind === 'keep' ? 'overwrite' : 'keep'
    expect([judge(kind), judge(other), judge(other, false)]).toMatchObject([
      { code, severity: 'unsafe' },
      null,
      { code: 'notPersisted' },
    ])
  })

  test.each([WIDE_BOARD, COMPACT_BOARD])('shows how a tie is broken, on a board of width $width', size => {
    const { self, cards } = run(cooperative, holds(V4B), store('C', V4A))
    const board = play.board(self, { size, situation: cards[0]!, isUnguided: true, explored: {}, names: {} })
    expect(textsOf(board)).toEqual(expect.arrayContaining(['v4b', 'v4a', 'In a tie, the later letter is higher.']))
    expect(findBoardErrors(board, size)).toEqual([])
  })
})

describe('a coordinator', () => {
  const write: Step = { request: { kind: 'write', key: 'x', value: '101', ...sizes } }
  const read: Step = { request: { kind: 'read', key: 'x', ...sizes } }
  const ack = (from: string): Step => ({
    from,
    message: { kind: 'store-ack', operationId: 'A1', key: 'x', version: [4, 'A1'] },
  })
  const storing = [cooperative, write, response('B'), response('C')]

  test('chooses its version by itself only in the cooperative setup', () => {
    expect(run(cooperative, write, response('B')).cards).toEqual([])
    expect(run(...storing).version).toEqual([4, 'A1'])
    expect(run(...storing.slice(1)).version).toBeUndefined()
  })

  test('leaves a write whose query has stalled to its student', () => {
    expect(run(cooperative, write, { afterMs: 16_000 }, response('B'), response('C')).cards).toMatchObject([
      { options: [{ id: 'store' }, { id: 'reply-fail' }, { id: 'wait' }] },
    ])
  })

  test.each([
    ['a read', [read, response('C')], { nodes: ['B', 'D', 'E'], count: 1 }],
    ['a write', storing, { nodes: ['B', 'C', 'D', 'E'], count: 2 }],
    ['a write with one acknowledgement', [...storing, ack('D')], { nodes: ['B', 'C', 'E'], count: 1 }],
    ['a write with its quorum', [...storing, ack('D'), ack('E')], { nodes: ['B', 'C'], count: 0 }],
    ['a read that must write back', [read, response('B'), response('C')], undefined],
  ])('says whose answers are missing in %s', (_, steps, awaits) => {
    expect(play.idleStatus(run(...steps).self).awaits).toEqual(awaits)
  })

  test('marks its own copy as an earlier one, once its student has stored a newer version', () => {
    const { self } = run(...storing, store('D', [5, 'D1']), press('overwrite', 3))
    const board = play.board(self, { size: WIDE_BOARD, situation: null, isUnguided: true, explored: {}, names: {} })
    expect(board.summary).toContain('Node A held 101, version 4, earlier.')
    expect(textsOf(board)).toContain('earlier')
  })

  test('no longer shows or counts its own write, once its student has replaced it by an older version', () => {
    const steps = [...storing, store('D', [2, 'D1']), press('overwrite', 3)]
    const { self } = run(...steps)
    for (const size of [WIDE_BOARD, COMPACT_BOARD]) {
      const board = play.board(self, { size, situation: null, explored: {}, names: {} })
      expect(board.summary).toContain('Node A holds 200, version 2.')
      expect(board.summary).toContain('x: 0 stored, W = 3.')
      expect(findBoardErrors(board, size)).toEqual([])
    }
    expect(play.idleStatus(run(...steps, ack('D'), ack('E')).self).awaits).toEqual({ nodes: ['B', 'C'], count: 1 })
  })

  test('draws only its own replica, and no quorum, once its request has ended', () => {
    const { self } = run(...storing, ack('D'), ack('E'), { act: { kind: 'reply-ok', request: 1 } })
    const board = play.board(self, { size: WIDE_BOARD, situation: null, isUnguided: true, explored: {}, names: {} })
    expect(board.summary).toBe('Your replica of x. Node A holds 101, version 4.')
  })
})
