// Checks that the missions' texts state their rules in full and use the standard terms.

import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { resolveText } from '#shared/describe/resolve-text.ts'
import { spanishMissions } from './spanish-missions.ts'

describe.each([
  [
    'English',
    missions,
    {
      eventual: 'eventual consistency',
      quorum: 'quorum',
      gap: 'longest recent gap',
      once: 'every purchase charged exactly once',
    },
  ],
  [
    'Spanish',
    spanishMissions,
    {
      eventual: 'consistencia eventual',
      quorum: 'quórum',
      gap: 'mayor intervalo reciente',
      once: 'cada compra exactamente una vez',
    },
  ],
])('in %s', (_language, missionsById, phrases) => {
  test.each([
    ['cap', phrases.eventual],
    ['paxos', phrases.quorum],
    ['replicated-log', phrases.quorum],
  ])('the rule card of %s introduces the term "%s"', (id, term) => {
    const mission = missionsById[id]!
    const texts = mission.lesson.ruleCard.rules.flatMap(({ strong, rest }) => [strong, rest])
    expect(texts.map(text => resolveText(text, mission, 'L2')).join(' ')).toContain(term)
  })

  test('the rule for suspecting a peer gives both lower bounds of a timeout', () => {
    const mission = missionsById['heartbeat']!
    const text = resolveText(mission.protocol.rules['suspect']!.sentence, mission, 'L2')
    expect(text).toMatch(/12\ss/)
    expect(text).toContain(phrases.gap)
  })

  // A key made of client and amount also prevents a double charge, but drops a second purchase of the same amount.
  test('the question on idempotency keys asks for exactly one charge per purchase', () =>
    expect(missionsById['exactly-once']!.lesson.questions.map(({ question }) => question).join(' ')).toContain(
      phrases.once,
    ))
})
