// What the mistakes of every mission must satisfy: their texts, and their counts for the instructor.

import { readFileSync } from 'node:fs'
import { globSync } from 'tinyglobby'
import { expect, test } from 'vitest'
import { pendingActions } from '#shared/analysis/decisions/pending-tasks.ts'
import { waitActionFor } from '#shared/analysis/decisions/situations.ts'
import type { ResultWatcher } from '#shared/analysis/round-result.ts'
import { countMistakes } from '#shared/lesson/mistakes/kinds.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { playsManualLevels } from '../../../helpers/missions.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'
import { answerCorrectly, scoreDecisionCards } from '../card-students.ts'
import type { Strategy } from '../card-students.ts'
import { LENGTH_MAX } from '../cause-samples.ts'
import { spanishMissions } from '../spanish-missions.ts'
import type { RoundSet } from './round-set.ts'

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

/** A mistake's sentence is a step of a story, and is read aloud. */
const SENTENCE_WORDS_MAX = 18

const countWords = (sentence: string): number => sentence.split(' ').filter(word => /[\p{L}\d]/u.test(word)).length

/** Declares the tests of a mission's mistakes. */
export function mistakesContract(mission: Mission, rounds: RoundSet): void {
  const { id } = mission
  const sampled = () => rounds.screens().flatMap(({ mistakes }) => mistakes)
  const descriptions = () =>
    [mission, spanishMissions[id]!].flatMap(({ view }) => sampled().map(one => view.describeMistake('A', one)))

  test('each occurs in a sampled round or in a test of the mission', async () => {
    const { texts } = await import(`#text/missions/${id}`)
    const tests = globSync(`test/shared/missions/${id}/*.test.ts`).map(file => readFileSync(file, 'utf8'))
    const occurs = (code: string): boolean =>
      sampled().some(mistake => mistake.code === code) || tests.some(source => source.includes(`'${code}'`))
    expect(Object.keys(texts.mistakes).filter(code => !occurs(code))).toEqual([])
  })

  test('each is plain JSON, and has one severity', () => {
    const mistakes = sampled()
    expect(JSON.parse(JSON.stringify(mistakes))).toEqual(mistakes)
    const severities = new Map(mistakes.map(({ code, severity }) => [code, severity]))
    expect(mistakes.filter(({ code, severity }) => severities.get(code) !== severity)).toEqual([])
  })

  test('each has all the values that its text needs', () => {
    const texts = descriptions().flatMap(description => Object.values(description))
    expect(texts.filter(text => /undefined|null|NaN|Infinity|\[object/.test(text))).toEqual([])
  })

  test('the headline and the advice of each fit the projector', () => {
    const tooLong = descriptions().filter(
      ({ headline, advice = '' }) =>
        headline !== undefined &&
        (headline.length > LENGTH_MAX.mistake || advice.replaceAll('**', '').length > LENGTH_MAX.advice),
    )
    expect(tooLong.slice(0, 3)).toEqual([])
  })

  test('each that has a headline has a legend for the vote', () => {
    const wrong = descriptions().filter(
      ({ headline, legend }) => headline && (legend?.length ?? Infinity) > LENGTH_MAX.legend,
    )
    expect(wrong.slice(0, 3)).toEqual([])
  })

  test('the sentence of each names the node, and is short', () => {
    const wrong = descriptions()
      .filter(
        ({ sentence, headline }) =>
          !/\bnod[eo] A\b/i.test(sentence) || (headline !== undefined && countWords(sentence) > SENTENCE_WORDS_MAX),
      )
      .map(({ sentence }) => sentence)
    expect(new Set(wrong)).toEqual(new Set())
  })

  test.each(playsManualLevels(mission) ? (['L2', 'L0'] as const) : (['L2'] as const))(
    'correct students meet some and make none at %s',
    level => {
      const watcher =
        level === 'L2'
          ? rounds.faultlessClass().watcher
          : scoreDecisionCards(mission, { seed: 1, stage: 'unguided', level })
      expect(countMistakes(id, watcher.quality.studentMistakes())).not.toEqual([])
      expect(madeIn(mission, watcher)).toEqual([])
    },
  )

  test('careless students have met every mistake that they make on a card', () => {
    const students = rounds.carelessClasses()[0].watcher.quality.studentMistakes()
    expect(students.flatMap(({ made }) => made)).not.toEqual([])
    expect(students.flatMap(({ met, made }) => made.filter(code => !met.flat().includes(code)))).toEqual([])
  })

  const counted = Object.keys(mission.protocol.misconceptions).filter(name => !(`${id}/${name}` in UNCOUNTED))
  test.each(counted)('the counts show the misconception %s', misconception => {
    const shows = (watcher: ResultWatcher): boolean => madeIn(mission, watcher).length > 0
    const isShown = (seed: number): boolean =>
      [playByRules, playByCards].some(play => shows(play(mission, misconception, seed)))
    expect(shows(rounds.misledClass(misconception).watcher) || SEEDS.some(isShown)).toBe(true)
  })
}
