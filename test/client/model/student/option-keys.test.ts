import { describe, expect, test } from 'vitest'
import { assignKeys } from '#client/model/student/option-keys.ts'
import { actionOption, waitOption } from '#shared/missions/kit/play.ts'

const keysOf = (kinds: string[], earlier?: string[]): string =>
  assignKeys([...kinds.map(kind => actionOption(kind, { kind })), waitOption('Wait')], earlier)
    .keyed.map(({ option, shortcut }) => `${shortcut} ${option.id}`)
    .join(', ')

describe('assignKeys', () => {
  test('gives Wait the same key on cards of any size', () =>
    expect([keysOf(['a']), keysOf(['a', 'b'])]).toEqual(['1 a, 0 wait', '1 a, 2 b, 0 wait']))

  test('keeps the key of an option when others come and go', () =>
    expect(keysOf(['c', 'b'], ['a', 'b'])).toBe('2 b, 3 c, 0 wait'))

  test('starts again at 1 when all actions are new', () => expect(keysOf(['c'], ['a', 'b'])).toBe('1 c, 0 wait'))
})
