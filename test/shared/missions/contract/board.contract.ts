// A board never contradicts `judge`, or the state of its node, and a student who only listens hears enough of it.

import { expect, test } from 'vitest'
import type { Mission } from '#shared/sim/model/mission.ts'
import { memoize } from '../../../helpers/memoize.ts'
import { countWords } from '../board-errors.ts'
import { checkBoardSigns } from '../board-signs.ts'
import type { BoardSign, WaitingSign } from '../board-signs.ts'
import { findAmbiguousTexts, findUnreadChanges, listenTo } from '../spoken-cards.ts'
import type { HeardCard } from '../spoken-cards.ts'
import type { RoundSet } from './round-set.ts'

/** About 20 s of speech. */
const SPOKEN_WORDS_MAX = 70

/** Declares the tests of a mission's board-signs.ts, and of what a screen reader says about its cards. */
export function boardContract(mission: Mission, rounds: RoundSet): void {
  // The screens are not cached, so one pass serves all tests.
  const examine = memoize(async () => {
    const { signs, waitingSigns }: { signs: BoardSign[]; waitingSigns: WaitingSign[] } = await import(
      /* @vite-ignore */ `../${mission.id}/board-signs.ts`
    )
    const heard: HeardCard[] = []
    function* screens() {
      for (const screen of rounds.messyScreens()) {
        if (screen.situation !== null) heard.push(listenTo(mission, screen))
        yield screen
      }
    }
    return { signs, waitingSigns, heard, result: checkBoardSigns(mission, signs, screens(), waitingSigns) }
  })

  test('every sign on the board agrees with the verdict on the open card, or without one with the state', async () => {
    const { signs, waitingSigns, result } = await examine()
    expect(signs.length).toBeGreaterThan(0)
    expect(waitingSigns.length).toBeGreaterThan(0)
    expect(result).toEqual({ contradictions: {}, unseen: [] })
  })

  test('all cards that sound the same to a listener share a right key', async () => {
    expect(findAmbiguousTexts((await examine()).heard).slice(0, 5)).toEqual([])
  })

  test('a listener hears a card again when its right keys have become wrong', async () => {
    expect(findUnreadChanges((await examine()).heard).slice(0, 5)).toEqual([])
  })

  test('nine cards in ten take a listener at most 70 words', async () => {
    const { heard } = await examine()
    const texts = heard.map(({ text }) => text).toSorted((a, b) => countWords([a]) - countWords([b]))
    const long = texts[Math.floor(0.9 * texts.length)]!
    expect(countWords([long]), long).toBeLessThanOrEqual(SPOKEN_WORDS_MAX)
  })
}
