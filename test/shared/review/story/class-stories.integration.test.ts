import { describe, expect, test } from 'vitest'
import { analyseRoundInSteps, chooseCauseInSteps } from '#shared/review/debrief/cause/choose.ts'
import { classStoriesInSteps } from '#shared/review/story/class-stories.ts'
import type { StoryFrame } from '#shared/review/story/class-stories.ts'
import { missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { createHeader } from '#shared/recording/header.ts'
import { playHeadlessRoundInSteps } from '#shared/recording/play-headless.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { memoize } from '../../../memoize.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'

const quorumStore = missions['quorum-store']!

/** Plays `quorum-store`. Node A follows the strategy, and the others play correctly. */
const play = (strategy: string): Recording =>
  playPacedClass(quorumStore, { seed: 3, paceMs: 3_000, minutes: 2, strategyOf: n => (n === 0 ? strategy : 'good') })
    .recording

function debrief(mission: Mission, ...recordings: Recording[]) {
  const rounds = recordings.map(recording => runToCompletion(analyseRoundInSteps(mission, recording)))
  const chosen = runToCompletion(chooseCauseInSteps(mission, rounds))
  return { chosen, stories: runToCompletion(classStoriesInSteps(mission, rounds, chosen)) }
}

/** Returns the source and the last step of each story. */
const outline = (frames: readonly StoryFrame[]): string[] =>
  frames
    .filter(({ index }) => index === 0)
    .map(({ chosen, steps }) => `${chosen?.source ?? 'own'}: ${steps.at(-1)?.kind}`)

describe('classStoriesInSteps', () => {
  const safe = memoize(() => play('good'))

  test('tells the story of the cause on the ballot, and no other', () => {
    const { chosen, stories } = debrief(quorumStore, safe(), play('no-overlap'))
    expect(outline(stories.cause)).toEqual(['class: what-if'])
    expect(stories.cause[0]?.title).toBe(chosen?.slide.mistake)
  })

  test("follows the bots' example with the class's own safe round, which is told alone without a vote", () => {
    const { stories } = debrief(quorumStore, safe())
    expect([outline(stories.cause), outline(stories.class)]).toEqual([
      ['bots: what-if', 'own: result'],
      ['own: result'],
    ])
  })

  test('tells a mistake that nobody noticed once', () => {
    const { stories } = debrief(quorumStore, safe(), play('agreeing'))
    expect([outline(stories.cause), outline(stories.class)]).toEqual([['unnoticed: what-if'], ['unnoticed: what-if']])
  })

  test('tells the story of a start position, which has no cause to vote on', () => {
    const mission = missions['replicated-log']!
    const options = {
      seed: 1,
      nodes: 5,
      durationMs: 60_000,
      position: 'figure-8',
      rules: 'good',
      chaos: 'default',
    } as const
    const { inputs, settings } = runToCompletion(playHeadlessRoundInSteps(mission, options, () => undefined, 60_000))
    const entries = inputs.map(input => ({ t: 'input' as const, input }))
    const { chosen, stories } = debrief(mission, { header: createHeader(mission, 1, settings, 'Heron', 1), entries })
    expect([chosen, outline(stories.cause)]).toEqual([null, ['own: result']])
  })
})
