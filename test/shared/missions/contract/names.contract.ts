// On a student's page in a class, a mission names classmates. The names change its text, and nothing else.

import { describe, expect, test } from 'vitest'
import { answersTo, situationsOf } from '#shared/analysis/decisions/situations.ts'
import { describeViolation } from '#shared/describe/facts.ts'
import { withNodeNames } from '#shared/i18n/node-names.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { DecisionOption, Situation } from '#shared/sim/model/view/play.ts'
import type { PlaySample } from '../play-samples.ts'
import { missionsIn } from '../spanish-missions.ts'
import { misconceptionPlans } from './round-set.ts'
import type { RoundSet } from './round-set.ts'

/** These names lack the node's letter, so any letter that remains was printed without the format `node`. */
const NAMES = Object.fromEntries(NODE_IDS.map(node => [node, 'Zoe']))
/** A is also a word in both languages. A letter with a number, such as B3 or B-3, identifies something else. */
const BARE_NODE = /(?<![\p{L}\d])[B-G](?![\p{L}\d]|[-.:]\d)/u
const NOUN_BEFORE_NAME = /\b(nodes?|nodos?|al|del) Zoe/i

const idsOf = (options: readonly DecisionOption[]): unknown[] =>
  options.map(({ id, choice }) => [id, choice === 'wait' || 'kind' in choice ? [] : idsOf(choice.options)])

/** Returns what the page, the server and a recording know a card by. A rule's text counts its uses. */
function identityOf(situation: Situation) {
  const { key, revision, group, rule, options } = situation
  return JSON.stringify([key, revision, group, rule, idsOf(options), answersTo(situation)])
}

/** Formats the cards and the idle statuses of a moment. It omits the buttons, which may lack room for names. */
function textsOfMoment(mission: Mission, { self, level }: Pick<PlaySample, 'self' | 'level'>) {
  const situations = situationsOf(mission, level, self)
  const statuses = [null, ...situations].map(situation => mission.play.idleStatus(self, situation))
  return [
    ...situations.flatMap(({ facts, subject, options }) => [facts, subject, ...options.map(({ warning }) => warning)]),
    ...statuses.flatMap(({ facts, note }) => [facts, note]),
  ]
}

/** Returns what the card says before an unsafe move, or after a wasteful one. */
function textOfMistake({ view }: Mission, mistake: Mistake) {
  const { warning, sentence, advice = sentence } = view.describeMistake('B', mistake)
  return mistake.severity === 'unsafe' ? warning : advice
}

/** Declares the tests of how a mission names classmates, and of whom it says that a node waits for. */
export function namesContract(mission: Mission, rounds: RoundSet): void {
  const moments = () => rounds.screens().flatMap(round => round.moments)

  test('names change no key, revision, rule, option or action of a card', () => {
    const identities = () => moments().flatMap(({ self, level }) => situationsOf(mission, level, self).map(identityOf))
    const plain = identities()
    expect(withNodeNames(NAMES, identities)).toEqual(plain)
  })

  test('a node misses answers only from its peers, and lists each once', () => {
    const errors = moments().flatMap(({ self, level }) =>
      [null, ...situationsOf(mission, level, self)].flatMap(situation => {
        const { nodes = [] } = mission.play.idleStatus(self, situation).awaits ?? {}
        const isValid = self.peers.filter(peer => nodes.includes(peer)).length === nodes.length
        return isValid ? [] : [`${self.id} awaits ${nodes.join()}`]
      }),
    )
    expect([...new Set(errors)]).toEqual([])
  })

  describe.each(Object.entries(missionsIn))('in %s', (_language, missions) => {
    test('every card, waiting line, warning and complaint names the nodes that it mentions', () => {
      const translated = missions[mission.id]!
      const screens = rounds.screens()
      const complaints = [...rounds.carelessClasses(), ...misconceptionPlans(mission).map(plan => rounds.bots(plan))]
        .flatMap(({ facts }) => facts)
        .flatMap(fact => (fact.kind === 'complained' ? fact.complaint : []))
      const texts = withNodeNames(NAMES, () => [
        ...screens.flatMap(round => round.moments.flatMap(moment => textsOfMoment(translated, moment))),
        ...screens.flatMap(round => round.mistakes.map(mistake => textOfMistake(translated, mistake))),
        ...complaints.map(complaint => translated.view.describeComplaint(complaint)),
      ])
      const errors = [...new Set(texts)].filter((text = '') => BARE_NODE.test(text) || NOUN_BEFORE_NAME.test(text))
      expect(errors.slice(0, 10)).toEqual([])
    })

    test('every violation and mistake names the nodes that it mentions, so that a debrief can say "your node"', () => {
      const translated = missions[mission.id]!
      const violations = [...rounds.carelessClasses(), ...misconceptionPlans(mission).map(plan => rounds.bots(plan))]
        .flatMap(({ facts }) => facts)
        .filter(fact => fact.kind === 'violated')
      const mistakes = rounds.screens().flatMap(round => round.mistakes)
      const texts = withNodeNames(NAMES, () => [
        ...violations.map(violation => describeViolation(violation, translated)),
        ...mistakes.flatMap(mistake => {
          const { headline, sentence } = translated.view.describeMistake('B', mistake)
          return [headline, sentence]
        }),
      ])
      const errors = [...new Set(texts)].filter((text = '') => BARE_NODE.test(text) || NOUN_BEFORE_NAME.test(text))
      expect(errors.slice(0, 10)).toEqual([])
    })
  })
}
