import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { pendingActions } from '#shared/analysis/decisions/pending-rules.ts'
import { waitActionFor } from '#shared/analysis/decisions/situations.ts'
import type { ResultWatcher } from '#shared/analysis/stars.ts'
import { cardOfMistake, countMistakes, kindOfMistake, mistakeKinds } from '#shared/lesson/mistakes/kinds.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { sampledMissions } from '../../../missions.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'
import { answerCarelessly, answerCorrectly, scoreDecisionCards } from '../card-students.ts'
import type { Strategy } from '../card-students.ts'

const SEEDS = [1, 2, 3, 4, 5, 6]

/** Misconceptions under which `judge` finds no wrong press, each with the reason. */
const UNCOUNTED = {
  'heartbeat/one-size': 'Its timeout is allowed. Only a metric shows that it suits some links badly.',
  'election/in-step': 'Its timeout is allowed. One node cannot know that the others chose the same.',
  'election/deaf': 'It omits a routine step, whose card has no Wait to press.',
  'cap/keeps-to-itself': 'It omits routine steps, whose cards have no Wait to press.',
}

const madeIn = ({ id }: Mission, { quality }: ResultWatcher) =>
  countMistakes(id, quality.studentMistakes()).filter(({ made }) => made > 0)

/** Plays a round in which the students apply a misconception's rules by hand, even those that L2 automates. */
function playByRules(mission: Mission, misconception: string, seed: number): ResultWatcher {
  const { levels, misconceptions } = mission.protocol
  const L2 = levels.L2.filter(rule => !(rule in misconceptions[misconception]!.replaces))
  const manual = { ...mission, protocol: { ...mission.protocol, levels: { ...levels, L2 } } }
  return playPacedClass(manual, { seed, paceMs: 1_500, strategyOf: () => misconception }).watcher
}

/** Plays a stage in which the students answer a card by a misconception's rules, and press Wait if none applies. */
function playByCards(mission: Mission, misconception: string, seed: number): ResultWatcher {
  const { replaces } = mission.protocol.misconceptions[misconception]!
  const rules = Object.fromEntries(Object.entries(replaces).flatMap(([id, rule]) => (rule ? [[id, rule]] : [])))
  const mistaken = { ...mission, protocol: { ...mission.protocol, rules } }
  const strategy: Strategy = turn => {
    const answer = answerCorrectly(turn)
    if (answer === null || !(answer.kind in replaces)) return answer
    return pendingActions(mistaken, turn.level, turn.self, turn.situation.event)[0] ?? waitActionFor(turn.situation)
  }
  return scoreDecisionCards(mission, { seed, stage: 'unguided', strategy })
}

describe.each(Object.keys(missions))('the kinds of mistake of %s', id => {
  test('list each of its codes once, and no other', async () => {
    const { texts } = await import(`#text/missions/${id}`)
    const listed = Object.values(mistakeKinds).flatMap(({ codes }) => codes.filter(code => code.startsWith(`${id}/`)))
    const expected = Object.keys(texts.mistakes).map(code => `${id}/${code}`)
    expect(listed.toSorted(), 'see shared/lesson/mistakes/kinds.ts').toEqual(expected.toSorted())
  })

  test('are unsafe if one of their codes is', () => {
    const unsafeCalls = readFileSync(`shared/missions/${id}/protocol.ts`, 'utf8').matchAll(/\bunsafe\(\s*'(\w+)'/g)
    const severities = [...unsafeCalls].map(([, code]) => mistakeKinds[kindOfMistake(id, code!)!].severity)
    expect(new Set(severities)).toEqual(new Set(['unsafe']))
  })

  test('include the shared mistakes, with a concept card', () => {
    for (const code of ['delay', 'needless']) expect(cardOfMistake(id, kindOfMistake(id, code)!)).not.toBeNull()
  })
})

describe.each(Object.entries(sampledMissions))('the counts of mistakes in %s', (id, mission) => {
  test.each(['L0', 'L2'] as const)(
    'show that correct students at %s met some and made none',
    { tags: 'slow' },
    level => {
      const watcher = scoreDecisionCards(mission, { seed: 1, stage: 'unguided', level })
      expect(countMistakes(id, watcher.quality.studentMistakes())).not.toEqual([])
      expect(madeIn(mission, watcher)).toEqual([])
    },
  )

  test('foresee every mistake that careless students make on a card', { tags: 'slow' }, () => {
    const { quality } = scoreDecisionCards(mission, { seed: 1, stage: 'guided', strategy: answerCarelessly(40) })
    const students = quality.studentMistakes()
    expect(students.flatMap(({ made }) => made)).not.toEqual([])
    expect(students.flatMap(({ met, made }) => made.filter(code => !met.includes(code)))).toEqual([])
  })

  const counted = Object.keys(mission.protocol.misconceptions).filter(name => !(`${id}/${name}` in UNCOUNTED))
  test.each(counted)('show the misconception %s', { tags: 'slow' }, misconception => {
    const isShown = (seed: number): boolean =>
      [playByRules, playByCards].some(play => madeIn(mission, play(mission, misconception, seed)).length > 0)
    expect(SEEDS.some(isShown)).toBe(true)
  })
})
