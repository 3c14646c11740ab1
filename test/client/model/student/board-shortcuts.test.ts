import { describe, expect, test } from 'vitest'
import { guardShortcuts } from '#client/model/student/board-shortcuts.ts'
import { situationsOf } from '#shared/analysis/decisions/situations.ts'
import { createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import { missions } from '#shared/missions/index.ts'
import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import type { Board, BoardMark, BoardSize } from '#shared/sim/model/view/board.ts'
import type { ScriptStep } from '#shared/sim/model/view/play.ts'
import { texts } from '#text/play'
import { textsOf } from '../../../shared/missions/board-errors.ts'

/** Returns a scripted node's board as its mission draws it, and a function that guards it with or without its cards. */
function boardAfter(missionId: string, steps: readonly ScriptStep[], size: BoardSize = WIDE_BOARD) {
  const mission = missions[missionId]!
  const { self } = runScript(mission, createScriptedNode(mission), steps)
  const pending = situationsOf(mission, 'L2', self)
  const drawn = mission.play.board(self, { size, situation: pending[0] ?? null, explored: {}, names: {} })
  return { drawn, guarded: (situations = pending) => guardShortcuts(drawn, { mission, level: 'L2', self }, situations) }
}

const shortcutsTo = (kind: string, { marks }: Board): BoardMark[] =>
  marks.filter(({ handle }) => handle?.kind === 'act' && handle.action.kind === kind)
const labelsOf = (marks: readonly BoardMark[]): string[] => textsOf({ summary: '', marks })

const leaderSilentFor = (afterMs: number): ScriptStep[] => [
  { from: 'B', message: { kind: 'heartbeat', term: 1, seq: 1 } as { kind: string } },
  { afterMs },
]

describe('a shortcut whose move no card offers', () => {
  test('says that it can cost points if it is a labelled button', () => {
    const notesAfter = (ms: number) =>
      shortcutsTo('start-election', boardAfter('election', leaderSilentFor(ms)).guarded()).map(one => one.handle?.note)
    expect(notesAfter(1_000)).toEqual([texts.card.canCostPoints])
    expect(notesAfter(19_000)).toEqual([undefined])
  })

  test('says so too if it is a drag', () => {
    const { guarded } = boardAfter('election', [{ request: { kind: 'request', id: 1 } as { kind: string } }])
    const handleOn = ({ marks }: Board) => marks.find(({ key }) => key === 'client')!.handle!
    expect(handleOn(guarded()).note).toBeUndefined()
    expect(handleOn(guarded([])).note).toBe(texts.card.canCostPoints)
  })

  test('is left out if one tap on a part of the picture would make the move', () => {
    const { guarded } = boardAfter('heartbeat', [{ afterMs: 40_000 }])
    expect(shortcutsTo('suspect', guarded())).not.toEqual([])
    expect(shortcutsTo('suspect', guarded([]))).toEqual([])
  })

  test('does not exist for the empty seats of a candidate', () => {
    const { drawn } = boardAfter('election', [{ act: { kind: 'start-election' } }])
    expect(shortcutsTo('resend-request-vote', drawn)).toEqual([])
  })
})

describe.each([WIDE_BOARD, COMPACT_BOARD])('on a board of $width px', size => {
  test('an early election starts from a button that says so', () => {
    const board = boardAfter('election', leaderSilentFor(1_000), size).guarded()
    expect(labelsOf(shortcutsTo('start-election', board))).toEqual(['Start an election'])
  })

  test('the heartbeat interval opens from its own label, which has no note', () => {
    const marks = shortcutsTo('set-interval', boardAfter('heartbeat', [], size).guarded())
    expect(labelsOf(marks)).toEqual([expect.stringMatching(/^send every 6\ss$/)])
    expect(marks.map(({ handle }) => handle?.note)).toEqual([undefined])
  })
})
