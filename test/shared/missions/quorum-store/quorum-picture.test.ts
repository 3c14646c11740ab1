import { expect, test } from 'vitest'
import { texts as english } from '#text/missions/quorum-store'
import { drawQuorums } from '#shared/missions/quorum-store/play/quorum-picture.ts'
import type { VersionedValue } from '#shared/missions/quorum-store/state.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import type { Board, BoardSize } from '#shared/sim/model/view/board.ts'
import { findBoardErrors, textsOf } from '../board-errors.ts'

/** Versions whose counters descend from a clock. The last two are concurrent. */
const VERSIONS: VersionedValue['version'][] = [
  [312_345, 'A1'],
  [312_346, 'B1'],
  [312_346, 'C1'],
]

function draw(size: BoardSize, nodeCount: number): Board {
  const replicas = nodeIds(nodeCount).map((id, index) => ({
    id,
    copy: { value: '7', version: VERSIONS[index % VERSIONS.length]! },
  }))
  return drawQuorums({ ownId: 'A', replicas, quorums: [] }, { size, names: {} }, english.play)
}

test('labels a large version with its counter', () => {
  expect(textsOf(draw(WIDE_BOARD, 3))).toEqual(expect.arrayContaining(['v312345', 'v312346a', 'v312346b']))
})

test('shortens a version that is wider than its column', () => {
  const board = draw(COMPACT_BOARD, 7)
  expect(textsOf(board)).toEqual(expect.arrayContaining(['v312345', '…346a', '…346b']))
  expect(findBoardErrors(board, COMPACT_BOARD)).toEqual([])
})
