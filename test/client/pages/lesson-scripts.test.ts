import { describe, expect, test } from 'vitest'
import { currentGuidance } from '#client/pages/instructor/lesson/names.ts'
import { texts as english, textsIn } from '#text/lesson-scripts'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { cuePositionsOf } from '#shared/lesson/plans/cues.ts'
import { firstLesson, missionLesson } from '#shared/lesson/plans/presets.ts'
import { scriptIdAt } from '#shared/lesson/plans/scripts.ts'
import { findTopic } from '#shared/lesson/topics.ts'
import { missions as allMissions } from '#shared/missions/index.ts'

const spanish = textsIn('es')

const SENTENCE_WORDS_MAX = 16

const scriptIdsOf = (plan: LessonPlan): string =>
  cuePositionsOf(plan)
    .map(position => scriptIdAt(plan, position))
    .join(' ')

describe('the script of a cue', () => {
  test('depends on the rounds before it', () => {
    expect(scriptIdsOf(firstLesson)).toBe(
      'code puzzle puzzle rules practice round screens-question screens-answer chart cause answer story card card agree unguided compare-stages card sheet challenge mistakes home',
    )
    const round = { kind: 'round', minutes: 5 } as const
    const cues = [
      round,
      round,
      { kind: 'result', part: 'chart' },
      { ...round, position: 'figure-8' },
      { kind: 'result', part: 'cause' },
    ] as const
    expect(scriptIdsOf({ ...missionLesson('replicated-log'), steps: [{ kind: 'play', minutes: 20, cues }] })).toBe(
      'round round-again compare position position-question',
    )
  })

  test.each(Object.values(allMissions))('asks the closing question if $id has a final round', ({ id }) =>
    expect(scriptIdsOf(missionLesson(id)).includes('position chart position-question answer')).toBe(
      findTopic(id)?.finalPosition !== undefined,
    ),
  )

  test.each([english, spanish])('has one short sentence to say', ({ scripts, missions, cards }) => {
    const sentences = [
      ...Object.values(scripts).map(([, sentence]) => sentence),
      ...Object.values(missions).flatMap(byScript => Object.values(byScript)),
      ...Object.values(cards),
    ]
    const isOneShortSentence = (text: string): boolean =>
      /^[^.?!]+[.?]$/.test(text) && text.split(' ').length <= SENTENCE_WORDS_MAX
    expect(sentences.filter(text => !isOneShortSentence(text))).toEqual([])
  })

  test("gives way to the instructor's own sentence at the first cue that is not skipped", () => {
    const plan = { ...firstLesson, steps: firstLesson.steps.map(step => ({ ...step, say: 'Hello.' })) }
    const sentenceAt = (cue: number, shortened: number[]): string =>
      currentGuidance({ plan, shortened, at: { step: 7, cue } }).talkingPoints
    expect([sentenceAt(0, []), sentenceAt(1, []), sentenceAt(1, [7])]).toEqual([
      'Hello.',
      english.cards.quorum,
      'Hello.',
    ])
  })
})
