import { describe, expect, test } from 'vitest'
import { backlogOf } from '#shared/analysis/decisions/pending-tasks.ts'
import { warningFor } from '#shared/analysis/decisions/judge-move.ts'
import { actionsOf, situationsOf } from '#shared/analysis/decisions/situations.ts'
import type { Action } from '#shared/missions/replicated-log/state.ts'
import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import { texts } from '#text/missions/replicated-log'
import { findBoardErrors } from '../board-errors.ts'
import { appendEntries, createNode, mission } from './node.ts'

describe('what a student is offered', () => {
  test('warns against committing without a majority, and against committing an earlier term’s entry', () => {
    const a = createNode([1, 2], 3)
    a.winElection()
    a.self.memory.commitIndex = 1
    for (const peer of ['B', 'C']) a.deliver(peer, { kind: 'append-accepted', term: 4, matchIndex: 2 })
    const isWarned = (index: number): boolean =>
      warningFor(mission, a.self, { kind: 'commit', index } as Action) !== null
    expect([isWarned(2), isWarned(3)]).toEqual([true, true])
  })

  test.each([1, 5, 9])('offers to commit entry %i of nine uncommitted ones once a majority has it', matchIndex => {
    const a = createNode([1, 1, 1, 1, 1, 1, 1, 1])
    a.winElection()
    for (const peer of ['B', 'C']) a.deliver(peer, { kind: 'append-accepted', term: 2, matchIndex })
    const actions = actionsOf(situationsOf(mission, 'L2', a.self)[0]!.options)
    expect(actions).toHaveLength(3)
    expect(actions).toContainEqual({ kind: 'commit', index: matchIndex })
  })

  test('asks for only one rejection until the node accepts entries again', () => {
    const a = createNode([1, 1, 1])
    const pendingRule = (level: 'L0' | 'L2') => backlogOf(mission, level, a.self).rule
    const first = a.deliver('B', appendEntries(2, [4, 2]))
    a.deliver('B', appendEntries(2, [3, 2], 1))
    a.perform({ kind: 'reject', message: first })
    expect(situationsOf(mission, 'L2', a.self)).toEqual([])
    expect(pendingRule('L0')).toBeNull()
    const again = a.deliver('B', appendEntries(2, [5, 2]))
    expect([pendingRule('L0'), pendingRule('L2')]).toEqual(['reject-again', null])
    a.perform({ kind: 'reject', message: again })
    a.perform({ kind: 'truncate-and-accept', message: a.deliver('B', appendEntries(2, [1, 1], 4)), durable: true })
    a.deliver('B', appendEntries(2, [7, 2]))
    expect(pendingRule('L2')).toBe('reject')
  })

  test.each([2, 3])('flags a reply only if its entry is truncated (truncation at index %i)', truncateAt => {
    const a = createNode([1, 1, 1])
    const operation = { kind: 'write', client: 1, seq: 1, key: 'x', value: 59 } as const
    a.self.disk.log[1]!.command = operation
    a.self.requests.push({ n: 1, operation, atMs: 0, deadlineAtMs: 9 })
    a.self.memory.commitIndex = 2
    a.perform({ kind: 'apply' })
    a.perform({ kind: 'reply', request: 1 })
    a.perform({
      kind: 'truncate-and-accept',
      message: a.deliver('B', appendEntries(2, [truncateAt - 1, 1], 1)),
      durable: true,
    })
    const isLost = truncateAt === 2
    for (const size of [WIDE_BOARD, COMPACT_BOARD]) {
      const board = mission.play.board(a.self, { size, situation: null, explored: {}, names: {} })
      const labels = board.marks.flatMap(({ shapes }) =>
        shapes.flatMap(shape => (shape.kind === 'text' ? [shape.text] : [])),
      )
      expect(labels.includes(texts.play.board.writeLost({ key: 'x', value: 59 }))).toBe(isLost)
      expect(findBoardErrors(board, size)).toEqual([])
    }
  })
})
