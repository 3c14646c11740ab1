import { describe, expect, test } from 'vitest'
import { describeWait, formatPlayer, playerNames } from '#client/model/student/player-names.ts'
import { createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { ScriptStep } from '#shared/sim/model/view/play.ts'
import { missionOf } from '../../../shared/missions/contract/rounds.ts'

const namesOf = (...names: string[]) => playerNames(names.map((name, seat) => ({ node: NODE_IDS[seat]!, name })))

describe('playerNames', () => {
  test('takes the first word, cuts a long one, and leaves out bots', () => {
    expect(namesOf('Okafor, Ben', '', 'Wolfeschlegelsteinha')).toEqual({ A: 'Okafor', C: 'Wolfeschlege' })
  })

  test('adds an initial where classmates share their first word', () => {
    expect(namesOf('Amber Fox', 'Amber Owl', 'Ana', 'Ana 2', 'Calm Owl')).toEqual({
      A: 'Amber\u00A0F',
      B: 'Amber\u00A0O',
      C: 'Ana',
      D: 'Ana\u00A02',
      E: 'Calm',
    })
  })

  test("does not shorten a numbered name to a classmate's", () => {
    expect(namesOf('Ana Ruiz 2', 'Ana 2', 'Ana Ruiz')).toEqual({
      A: 'Ana\u00A0R\u00A02',
      B: 'Ana\u00A02',
      C: 'Ana\u00A0R',
    })
  })

  test('keeps the whole number that tells two classmates apart', () => {
    expect(namesOf('Student 1', 'Student 12')).toEqual({ A: 'Student\u00A01', B: 'Student\u00A012' })
  })
})

describe('formatPlayer', () => {
  test('lets no name mark bold text', () => expect(formatPlayer('**Ana', 'B')).toBe('∗∗Ana (B)'))

  test('isolates a name that runs from right to left', () =>
    expect(formatPlayer('ليلى', 'B')).toBe('\u2068ليلى\u2069 (B)'))
})

describe('describeWait', () => {
  const mission = missionOf('election')
  const vote = (from: string, granted: boolean, term = 1) => ({
    from,
    message: { kind: 'vote', term, granted },
  })

  /** Returns the waiting line of a candidate among five nodes. */
  function lineAfter(showsRule: boolean, ...votes: ScriptStep[]): string | null {
    const { self } = runScript(mission, createScriptedNode(mission), [{ act: { kind: 'start-election' } }, ...votes])
    return describeWait({ mission, self }, null, namesOf('Ana', 'Ben', 'Cy', 'Di'), showsRule).missingAnswers
  }

  test('says how many answers are needed only to a student who sees the rules', () => {
    expect(lineAfter(true, vote('B', true))).toBe('No answer yet from Cy (C), Di (D) or E. You need 1 of them.')
    expect(lineAfter(false, vote('B', true))).toBe('No answer yet from Cy (C), Di (D) or E.')
  })

  test('counts a denial as an answer, also from a peer that is still in an earlier term', () => {
    expect(lineAfter(false, vote('B', false), vote('C', false, 0))).toBe('No answer yet from Di (D) or E.')
  })

  test('ends with the majority only for a student who sees the rules', () => {
    const majority = [vote('B', true), vote('C', true)]
    expect(lineAfter(true, ...majority)).toBeNull()
    expect(lineAfter(false, ...majority)).toBe('No answer yet from Di (D) or E.')
  })
})
