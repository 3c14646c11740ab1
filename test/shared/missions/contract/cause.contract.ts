// What every mission must provide to the class's debrief.

import { describe, expect, test } from 'vitest'
import { CAUSE_BOARD } from '#shared/review/debrief/cause/picture.ts'
import { buildCauseSlide } from '#shared/review/debrief/cause/slide.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { inLanguage } from '../../../in-language.ts'
import { memoize } from '../../../memoize.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'
import { findBoardErrors } from '../board-errors.ts'
import { LENGTH_MAX, causesOf, distinctCauses, sampleCauses } from '../cause-samples.ts'
import { missionsIn } from '../spanish-missions.ts'
import type { RoundSet } from './round-set.ts'

const EXPLAINED_SHARE_MIN = 0.8

const unique = (errors: readonly string[]): string[] => [...new Set(errors)].slice(0, 10)

/** Declares the tests of the slides that explain a violation, in every language. */
export function causeContract(mission: Mission, rounds: RoundSet): void {
  const { defaultCount, max } = mission.setup.nodes
  const causes = memoize(() => {
    const misled = Object.keys(mission.protocol.misconceptions).map(name => rounds.misledClass(name))
    return [
      ...[...misled, rounds.carelessClasses()[0]].flatMap(round => distinctCauses(causesOf(mission, round))),
      ...sampleCauses(mission, seedsUpTo(sampleSize({ test: 1, soak: 10 })).slice(1), defaultCount),
      ...sampleCauses(mission, seedsUpTo(sampleSize({ test: 0, soak: 5 })), max),
    ]
  })

  describe.each(Object.entries(missionsIn))('in %s', (language, translated) => {
    const slides = memoize(() =>
      causes().flatMap(cause => inLanguage(language, () => buildCauseSlide(translated[mission.id]!, cause)) ?? []),
    )

    test('explains most violations', () => {
      expect(slides().length / causes().length).toBeGreaterThanOrEqual(EXPLAINED_SHARE_MIN)
    })

    test('the pictures have no overlapping text', () => {
      const pictures = slides().flatMap(({ moments }) => moments.map(({ answer }) => answer))
      expect(unique(pictures.flatMap(picture => findBoardErrors(picture, CAUSE_BOARD)))).toEqual([])
    })

    test('the text fits the projector', () => {
      const tooLong = slides().flatMap(slide => [
        ...(['symptom', 'mistake', 'invariant', 'legend'] as const)
          .filter(part => slide[part].length > LENGTH_MAX[part])
          .map(part => slide[part]),
        ...slide.moments.map(({ title }) => title).filter(title => title.length > LENGTH_MAX.title),
      ])
      expect(unique(tooLong)).toEqual([])
    })

    test('the ballot has three different options, and only the answer names the node', () => {
      for (const { ballot, symptom, invariant, legend, mistake } of slides()) {
        const node = new RegExp(`nod[eo] ${ballot.options[ballot.rightIndex]?.at(-1)}\\b`, 'i')
        expect(new Set(ballot.options).size).toBe(3)
        expect(mistake).toMatch(node)
        expect(`${symptom} ${invariant} ${legend}`).not.toMatch(node)
      }
    })
  })
}
