import { readFileSync } from 'node:fs'
import { globSync } from 'tinyglobby'
import { beforeAll, describe, expect, test } from 'vitest'
import { actionsOf, completeAction } from '#shared/analysis/decisions/situations.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import { sampledMissions } from '../../../missions.ts'
import { answerCarelessly, playDecisionCards } from '../card-students.ts'
import { LENGTH_MAX } from '../cause-samples.ts'
import { spanishMissions } from '../spanish-missions.ts'

/** Returns the distinct mistakes among all options of the cards in a round of careless students. */
function sampleMistakes(mission: Mission, level: 'L1' | 'L2'): Mistake[] {
  const mistakes = new Map<string, Mistake>()
  playDecisionCards(mission, {
    seed: 1,
    nodes: mission.setup.nodes.defaultCount,
    level,
    durationMs: 240_000,
    strategy: answerCarelessly(15),
    onLook({ self, situations: [card] }) {
      if (self === null || card === undefined) return
      const actions = actionsOf(card.options).map(action => completeAction(mission, self, action))
      for (const action of ['nothing' as const, ...actions]) {
        const mistake = mission.protocol.judge(self, card.event, action)
        if (mistake !== null) mistakes.set(JSON.stringify(mistake), mistake)
      }
    },
  })
  return [...mistakes.values()]
}

/** A mistake's sentence is a step of a story, and is read aloud. */
const SENTENCE_WORDS_MAX = 18

const countWords = (sentence: string): number => sentence.split(' ').filter(word => /[\p{L}\d]/u.test(word)).length

describe.each(Object.entries(sampledMissions))('the mistakes of %s', (id, mission) => {
  let mistakes: Mistake[] = []
  beforeAll(() => {
    mistakes = [...sampleMistakes(mission, 'L1'), ...sampleMistakes(mission, 'L2')]
  })
  const descriptions = () =>
    [mission, spanishMissions[id]!].flatMap(({ view }) => mistakes.map(one => view.describeMistake('A', one)))

  test('each occurs in a sampled round or in a test of the mission', async () => {
    const { texts } = await import(`#text/missions/${id}`)
    const tests = globSync(`test/shared/missions/${id}/*.test.ts`).map(file => readFileSync(file, 'utf8'))
    const occurs = (code: string): boolean =>
      mistakes.some(mistake => mistake.code === code) || tests.some(source => source.includes(`'${code}'`))
    expect(Object.keys(texts.mistakes).filter(code => !occurs(code))).toEqual([])
  })

  test('each is plain JSON, and has one severity', () => {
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

  test('the sentence of each names the node, and is short', () => {
    const wrong = descriptions()
      .filter(
        ({ sentence, headline }) =>
          !/\bnod[eo] A\b/i.test(sentence) || (headline !== undefined && countWords(sentence) > SENTENCE_WORDS_MAX),
      )
      .map(({ sentence }) => sentence)
    expect(new Set(wrong)).toEqual(new Set())
  })
})
