import { h } from 'preact'
import type { ComponentProps } from 'preact'
import { render } from 'preact-render-to-string'
import { describe, expect, test } from 'vitest'
import { ScoreSummary } from '#client/components/student-score.tsx'
import type { StudentScore } from '#shared/sim/model/results.ts'
import { texts as resultText } from '#text/results'
import { texts } from '#text/student-score'

const score: StudentScore = {
  stars: 1,
  shortfall: null,
  percent: 60,
  moves: { right: 18, wrong: 2, unsafe: 1, late: 0 },
}
const htmlOf = (props: ComponentProps<typeof ScoreSummary>): string => render(h(ScoreSummary, props))
const textOf = (props: ComponentProps<typeof ScoreSummary>): string =>
  htmlOf(props)
    .replaceAll(/<[^>]*>/g, ' ')
    .replaceAll(/ +/g, ' ')
    .trim()

describe('ScoreSummary', () => {
  test('shows the score, the three counts, what each star needs, and the rule', () => {
    expect(textOf({ score })).toBe(
      `Score 60 18 right, 2 wrong (1 unsafe) More right than wrong 75 or more 90 or more ${texts.showRule} ${texts.rule} In this round: ${'100 × (18 − 2) / 20 × ¾'.replaceAll(' ', '\u00a0')}`,
    )
    expect(htmlOf({ score }).match(/is-earned/g)).toHaveLength(1)
  })

  test.each(['Minimum', null])('shows no stars if the grade is %s', grade => {
    expect(htmlOf({ score, grade })).not.toContain('<svg')
    expect(textOf({ score, grade })).toContain(`(1 unsafe) ${grade ?? texts.showRule}`)
  })

  test.each(['too-short', 'away', 'no-answers'] as const)('says why there is no star: %s', shortfall => {
    const moves = shortfall === 'no-answers' ? { right: 0, wrong: 0, unsafe: 0, late: 3 } : score.moves
    expect(textOf({ score: { ...score, stars: 0, shortfall, moves } })).toContain(texts.shortfall[shortfall])
  })

  test('shows no empty stars to a student who had nothing to decide', () => {
    const moves = { right: 0, wrong: 0, unsafe: 0, late: 0 }
    expect(textOf({ score: { stars: 0, shortfall: 'no-decisions', percent: null, moves } })).toBe(
      `Score – ${resultText.shortfall['no-decisions']} ${texts.noCost}`,
    )
  })

  test('does not explain a score of version 2.0 by the present rule', () => {
    const old: StudentScore = { stars: 0, shortfall: 'away', percent: 0, moves: { right: 6, wrong: 2, late: 0 } }
    expect(textOf({ score: old })).toBe(`Score 0 6 right, 2 wrong ${resultText.shortfall.away} ${texts.earlierRule}`)
  })
})
