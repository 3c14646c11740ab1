// A board never contradicts `judge`, or the state of its node.

import { expect, test } from 'vitest'
import type { Mission } from '#shared/sim/model/mission.ts'
import { checkBoardSigns } from '../board-signs.ts'
import type { BoardSign, WaitingSign } from '../board-signs.ts'
import type { RoundSet } from './round-set.ts'

/** Declares the test of a mission's board-signs.ts. */
export function boardContract(mission: Mission, rounds: RoundSet): void {
  test('every sign on the board agrees with the verdict on the open card, or without one with the state', async () => {
    const { signs, waitingSigns }: { signs: BoardSign[]; waitingSigns: WaitingSign[] } = await import(
      /* @vite-ignore */ `../${mission.id}/board-signs.ts`
    )
    expect(signs.length).toBeGreaterThan(0)
    expect(waitingSigns.length).toBeGreaterThan(0)
    expect(checkBoardSigns(mission, signs, rounds.messyScreens(), waitingSigns)).toEqual({
      contradictions: {},
      unseen: [],
    })
  })
}
