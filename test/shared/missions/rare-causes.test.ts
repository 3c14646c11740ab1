// Causes that the contract test's rounds do not produce, because they need another help level or an idle class.

import { describe, expect, test } from 'vitest'
import { CAUSE_BOARD } from '#shared/review/debrief/cause/picture.ts'
import { buildCauseSlide } from '#shared/review/debrief/cause/slide.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts as capTexts } from '#text/missions/cap'
import { playPacedClass } from '../analysis/paced-class.ts'
import type { PacedClassOptions } from '../analysis/paced-class.ts'
import { findBoardErrors } from './board-errors.ts'
import { causesOf } from './cause-samples.ts'

/** Plays a round, and returns the slide of the first violation of an invariant. */
function firstSlide(mission: Mission, invariant: string, options: Partial<PacedClassOptions>) {
  const round = playPacedClass(mission, { seed: 1, paceMs: 1_000, ...options })
  const cause = causesOf(mission, round).find(({ violation }) => violation.invariant === invariant)!
  const slide = buildCauseSlide(mission, cause)!
  return {
    ...slide,
    node: cause.node,
    errors: slide.moments.flatMap(({ answer }) => findBoardErrors(answer, CAUSE_BOARD)),
  }
}

describe('explainCause', { tags: 'slow' }, () => {
  test('pictures a loan that the lender did not subtract', () => {
    const slide = firstSlide(missions['cap']!, 'no-overdraft', {
      level: 'L1',
      strategyOf: () => 'lends-and-keeps',
    })
    expect(slide).toMatchObject({ mistake: capTexts.mistakes.undebitedLoan.headline({ node: slide.node }), errors: [] })
  })
})
