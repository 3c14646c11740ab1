import { describe, expect, test } from 'vitest'
import { ruleCardAtLevel, resolveText } from '#shared/describe/resolve-text.ts'
import { missions } from '#shared/missions/index.ts'
import type { TimedText } from '#shared/sim/model/view/screen.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import { spanishMissions } from '../spanish-missions.ts'

/** A literal duration in a text, such as "12 s". */
const DURATION_PATTERN = /\d+ s\b/g
const textsOf = ({ protocol: { rules }, lesson }: Mission): TimedText[] => [
  ...lesson.ruleCard.rules.flatMap(({ strong, rest }) => [strong, rest]),
  ...Object.values(rules).map(({ sentence }) => sentence),
]

const missionsByLanguage = Object.keys(missions).flatMap(id => [
  [id, 'English', missions[id]!] as const,
  [id, 'Spanish', spanishMissions[id]!] as const,
])

describe.each(missionsByLanguage)('%s in %s', (_id, _language, mission) => {
  test("rule texts use the round's timings and contain no literal durations", () => {
    const texts = textsOf(mission)
    expect(
      texts
        .map(text => (typeof text === 'string' ? text : text({} as never)))
        .filter(text => text.match(DURATION_PATTERN) !== null),
    ).toEqual([])
    for (const level of LEVELS)
      for (const text of texts) expect(resolveText(text, mission, level)).not.toMatch(/^$|NaN/)
  })

  test('invariant texts name no help level, and no duration that depends on one', () => {
    const defaultTimings = mission.setup.timings('L2')
    const l0Timings = mission.setup.timings('L0')
    const formatSeconds = (ms: number | undefined): string => `${(ms ?? 0) / 1_000} s`
    const differing = Object.keys(defaultTimings)
      .filter(name => defaultTimings[name] !== l0Timings[name])
      .map(name => formatSeconds(defaultTimings[name]))
    const invalidTexts = Object.values(mission.scoring.invariants)
      .flatMap(({ statement, prevention }) => [statement, prevention])
      .filter(
        text => /\bL[0-3]\b/.test(text) || text.match(DURATION_PATTERN)?.some(duration => differing.includes(duration)),
      )
    expect(invalidTexts).toEqual([])
  })
})

test('rule texts show doubled durations at L0', () => {
  const read = (id: string, rule: string): string[] =>
    (['L0', 'L2'] as const).map(
      level =>
        resolveText(missions[id]!.protocol.rules[rule]!.sentence, missions[id]!, level)
          .match(DURATION_PATTERN)
          ?.join() ?? '',
    )
  expect(read('election', 'grant-vote')).toEqual(['36 s', '18 s'])
  expect(read('election', 'serve')).toEqual(['28 s', '14 s'])
  expect(read('election', 'heartbeat')).toEqual(['12 s', '6 s'])
  expect(read('quorum-store', 'retransmit')).toEqual(['16 s', '8 s'])
  expect(ruleCardAtLevel(missions['heartbeat']!, 'L0')[0]!.strong).toBe('A heartbeat every 12 s')
})
