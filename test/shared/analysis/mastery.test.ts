import { describe, expect, test } from 'vitest'
import { Mastery } from '#shared/analysis/decisions/mastery.ts'
import type { DecisionKind } from '#shared/analysis/decisions/mastery.ts'

/** Returns how each card of one kind is presented, before the first answer and after each. */
function helpAfter(kind: DecisionKind, answers: readonly boolean[]): string[] {
  const mastery = new Mastery()
  const help = (): string => (mastery.isAutomated(kind) ? 'automated' : mastery.needsRule(kind) ? 'rule' : 'no rule')
  return [help(), ...answers.map(isRight => (mastery.record(kind, isRight), help()))]
}

describe('Mastery', () => {
  test.each(['serious', 'minor'] as const)('needs a right answer without the rule if the risk is %s', risk => {
    expect(helpAfter({ id: 'grant', rule: 'Vote once.', risk }, [true, false, true, true])).toEqual([
      'rule',
      'no rule',
      'rule',
      'no rule',
      'automated',
    ])
  })

  test('prints a rule that the student has applied only for a new kind with a serious risk', () => {
    const mastery = new Mastery()
    const rule = 'Vote once.'
    mastery.record({ id: 'deny', rule, risk: 'serious' }, true)
    expect(mastery.needsRule({ id: 'grant', rule, risk: 'serious' })).toBe(true)
    expect(mastery.needsRule({ id: 'grant', rule, risk: 'minor' })).toBe(false)
    expect(mastery.isAutomated({ id: 'grant', rule, risk: 'minor' })).toBe(false)
  })

  test('hands a card without a wrong option to the node after one answer', () => {
    expect(helpAfter({ id: 'book', rule: 'Book it.', risk: 'none' }, [true])).toEqual(['rule', 'automated'])
  })
})
