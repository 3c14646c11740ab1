import { describe, expect, test } from 'vitest'
import { ruleCardAtLevel, resolveText } from '#shared/missions/text.ts'
import { missions } from '#shared/missions/index.ts'
import type { TimedText } from '#shared/sim/model/view/screen.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import { inSpanish } from '../in-spanish.ts'

/** A literal duration in a text, such as "12 s". */
const written = /\d+ s\b/g
const textsOf = ({ lesson, rules }: Mission): TimedText[] => [
  ...lesson.ruleCard.rules.flatMap(({ strong, rest }) => [strong, rest]),
  ...Object.values(rules).map(({ sentence }) => sentence),
]

const both = Object.keys(missions).flatMap(id => [
  [id, 'English', missions[id]!, 'at L0'] as const,
  [id, 'Spanish', inSpanish[id]!, 'en L0'] as const,
])

describe.each(both)('%s in %s', (_id, _language, mission, byHand) => {
  test("rule texts use the round's timings and contain no literal durations", () => {
    const texts = textsOf(mission)
    expect(
      texts
        .map(text => (typeof text === 'string' ? text : text(name => name)))
        .filter(text => text.match(written) !== null),
    ).toEqual([])
    for (const level of LEVELS) for (const text of texts) expect(resolveText(text, mission, level)).not.toBe('')
  })

  test('invariant texts give both the default and the L0 duration where they differ', () => {
    const usual = mission.timings('L2')
    const slow = mission.timings('L0')
    const inS = (ms: number | undefined): string => `${(ms ?? 0) / 1_000} s`
    const differ = Object.keys(usual)
      .filter(name => usual[name] !== slow[name])
      .map(name => [inS(usual[name]), `${inS(usual[name])} (${inS(slow[name])} ${byHand})`] as const)
    const wrong = Object.values(mission.invariants)
      .flatMap(({ statement, prevention }) => [statement, prevention])
      .filter(text =>
        (text.match(written) ?? []).some(named => {
          const whole = differ.filter(([short]) => short === named)
          return whole.length > 0 && !whole.some(([, long]) => text.includes(long))
        }),
      )
    const hint = `A duration that equals one of the mission's timings must be written as: ${differ.map(([, both]) => both).join(', ')}`
    expect(wrong, hint).toEqual([])
  })
})

test('rule texts show doubled durations at L0', () => {
  const read = (id: string, rule: string): string[] =>
    (['L0', 'L2'] as const).map(
      level => resolveText(missions[id]!.rules[rule]!.sentence, missions[id]!, level).match(written)?.join() ?? '',
    )
  expect(read('election', 'grant')).toEqual(['36 s', '18 s'])
  expect(read('election', 'serve')).toEqual(['28 s', '14 s'])
  expect(read('election', 'beat')).toEqual(['12 s', '6 s'])
  expect(read('quorum-store', 'repeat')).toEqual(['16 s', '8 s'])
  expect(ruleCardAtLevel(missions['heartbeat']!, 'L0')[0]!.strong).toBe('A heartbeat every 12 s')
})
