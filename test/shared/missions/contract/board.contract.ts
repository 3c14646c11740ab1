// A board never contradicts `judge`.

import { expect, test } from 'vitest'
import type { Mission } from '#shared/sim/model/mission.ts'
import { checkBoardSigns } from '../board-signs.ts'
import type { BoardSign } from '../board-signs.ts'
import type { RoundSet } from './round-set.ts'

/** Declares the test of a mission's board-signs.ts. */
export function boardContract(mission: Mission, rounds: RoundSet): void {
  test('every sign on the board agrees with the verdict on the open card', async () => {
    const { signs }: { signs: BoardSign[] } = await import(/* @vite-ignore */ `../${mission.id}/board-signs.ts`)
    expect(signs).not.toEqual([])
    expect(checkBoardSigns(mission, signs, rounds.messyCards())).toEqual({ contradictions: {}, unseen: [] })
  })
}
