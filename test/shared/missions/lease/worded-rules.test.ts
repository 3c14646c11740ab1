// A student who obeys the rule texts literally must be safe.

import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { lease } from '#shared/missions/lease/index.ts'
import type { LeaseTypes, Self } from '#shared/missions/lease/state.ts'
import { resolveText } from '#shared/describe/resolve-text.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { textsIn as cardsIn } from '#text/lesson/cards'
import { tierOf } from '../../../helpers/missions.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { spanishMissions } from '../spanish-missions.ts'
import { playTestRound } from '../test-rounds.ts'

const SEEDS = seedsUpTo(sampleSize({ test: 8, soak: 100 }))

/** Returns the invariants violated by bots that count their lease from `startOf`, given the grant's inbox number. */
function violatedBy(startOf: (self: Self, message: number) => number): string[] {
  const acceptGrant = lease.protocol.actions['accept-grant']
  const variant: typeof acceptGrant = {
    ...acceptGrant,
    perform(self, action, out) {
      const startMs = startOf(self, action.message)
      acceptGrant.perform(self, action, out)
      self.memory.lease!.expiresAtMs = startMs + self.memory.lease!.durationMs
    },
  }
  const mission: Mission<LeaseTypes> = {
    ...lease,
    protocol: { ...lease.protocol, actions: { ...lease.protocol.actions, 'accept-grant': variant } },
  }
  const violated = new Set<string>()
  for (const seed of SEEDS) {
    const plan = { seed, nodes: 5, durationMs: 300_000, rules: 'good', chaos: 'default' } as const
    playTestRound(mission as Mission, plan, fact => fact.kind === 'violated' && violated.add(fact.invariant))
  }
  return [...violated]
}

test(
  'bots are safe if they count from the request that was granted, but not from their last request',
  tierOf('lease'),
  () => {
    const grantedRequestMs = ({ inbox }: Self, message: number): number => {
      const body = inbox.find(({ n }) => n === message)?.body
      return body?.kind === 'granted' ? body.sentAtMs : fail('the message is not a grant')
    }
    expect(violatedBy(grantedRequestMs)).toEqual([])
    expect(violatedBy(({ memory }) => memory.lastSentAtMs)).toEqual(['lease-kept'])
  },
)

describe.each([
  ['English', missions['lease']!, cardsIn('en'), /request that was granted/, /unless your lease has expired/],
  ['Spanish', spanishMissions['lease']!, cardsIn('es'), /petición que fue concedida/, /salvo que tu concesión haya/],
])('in %s', (_language, mission, { lease: card }, grantedRequest, unlessExpired) => {
  const { lesson, protocol, scoring } = mission
  const ruleText = (id: string): string => resolveText(protocol.rules[id]!.sentence, mission, 'L2')

  test('every statement of the rule counts from the request that was granted', () => {
    const ruleCards = [lesson.ruleCard, lesson.roles!['worker']!.ruleCard].map(({ rules }) =>
      rules.map(({ rest }) => resolveText(rest, mission, 'L2')).join(' '),
    )
    const { prevention } = scoring.invariants['lease-kept']!
    for (const text of [...ruleCards, ruleText('accept-grant'), prevention, card.speakerNotes])
      expect(text).toMatch(grantedRequest)
  })

  test('the margin for beginning work is a minimum', () => {
    const ruleCard = lesson.roles!['worker']!.ruleCard.rules.map(({ rest }) => resolveText(rest, mission, 'L2'))
    for (const text of [ruleCard.join(' '), ruleText('begin-batch')]) expect(text).toMatch(/(at least|al menos) 12\ss/)
  })

  test('the rule for retries does not ask for a write after the lease', () =>
    expect(ruleText('retry')).toMatch(unlessExpired))

  test('the concept card and the mission offer the same answers on when to grant again', () =>
    expect(lesson.cues['holderPaused']?.answers).toEqual(card.options))
})
