// What the story of a round must be in every mission. The soak checks 50 rounds and 50 violations of each.

import { beforeAll, expect, test } from 'vitest'
import { findUnlabelled, layoutSequence } from '#client/model/sequence/layout.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { SequenceDiagram } from '#shared/sim/model/view/sequence.ts'
import { buildStoryInSteps } from '#shared/review/story/story.ts'
import type { RoundStory } from '#shared/review/story/story.ts'
import { findOverlaps } from '../../../client/model/sequence/examples.ts'
import { inLanguage } from '../../../in-language.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'
import { findCauseError } from '../../review/story/cause-errors.ts'
import { analyse, sampleRound } from '../../review/story/samples.ts'
import { spanishMissions } from '../spanish-missions.ts'
import type { RoundSet } from './round-set.ts'

const VIOLATION_COUNT = sampleSize({ test: 2, soak: 50 })
const SAFE_COUNT = sampleSize({ test: 1, soak: 8 })
/** A careless round can stay safe, so more are played. */
const ROUNDS_PER_VIOLATION_MAX = 5
/** Every so many stories are also told in Spanish. */
const TRANSLATE_EVERY = sampleSize({ test: 2, soak: 7 })
const MESSAGES_MAX = 25
/** The figure's part of a screen of 1366 by 768 pixels. */
const FIGURE = { width: 1366, height: 560 }
/** A what-if has a premise as well, and Spanish is longer. */
const WORDS_MAX = 38

/** What the tests need of a story. The story itself retains the whole round. */
const summarize = (story: RoundStory) => ({
  seed: story.reality.recording.header.seed,
  blame: story.cause?.decision.kind ?? null,
  steps: story.steps,
  diagrams: [...new Set(story.steps.map(({ diagram }) => diagram))],
  causeError: story.cause === null ? null : findCauseError(story),
})
type Summary = ReturnType<typeof summarize>

const idsOf = ({ messages, requests, faults, marks }: SequenceDiagram): string[] =>
  [...messages, ...requests, ...faults, ...marks].map(({ id }) => id)

/** Declares the tests of a mission's stories. */
export function storyContract(mission: Mission, rounds: RoundSet): void {
  const stories: Summary[] = []
  const translations: Summary[] = []
  const violations = (): Summary[] => stories.filter(({ blame }) => blame !== null)
  const errorsOf = (find: (story: Summary) => readonly string[]): string[] =>
    [...stories, ...translations].flatMap(story => find(story).map(error => `seed ${story.seed}: ${error}`))

  function add({ story, results }: ReturnType<typeof analyse>): void {
    const summary = summarize(story)
    if (stories.length % TRANSLATE_EVERY === 0) {
      const steps = buildStoryInSteps(spanishMissions[mission.id]!, story.reality.recording, { results })
      translations.push(summarize(inLanguage('es', () => runToCompletion(steps))!))
    }
    stories.push(summary)
  }

  beforeAll(() => {
    add(analyse(mission, rounds.faultlessClass().recording, rounds.faultlessClass().watcher))
    for (const seed of seedsUpTo(SAFE_COUNT).slice(1)) add(analyse(mission, sampleRound(mission, seed, 'safe')))
    for (const { recording, watcher } of rounds.carelessClasses())
      if (violations().length < VIOLATION_COUNT && watcher.causes().length > 0)
        add(analyse(mission, recording, watcher))
    for (const seed of seedsUpTo(VIOLATION_COUNT * ROUNDS_PER_VIOLATION_MAX))
      if (violations().length < VIOLATION_COUNT) add(analyse(mission, sampleRound(mission, seed, 'violation')))
  }, 1_800_000)

  test('careless students cause enough violations to check', () => {
    expect(violations().length).toBe(VIOLATION_COUNT)
  })

  test('a story has three to seven steps', () => {
    expect(errorsOf(({ steps }) => (steps.length >= 3 && steps.length <= 7 ? [] : [`${steps.length}`]))).toEqual([])
  })

  test('a step has one short and complete sentence', () => {
    const isFaulty = (text: string): boolean =>
      text.split(' ').length > WORDS_MAX || !/[.”»]$/.test(text) || /undefined|NaN|null|\*\*| {2}| [,.]/.test(text)
    expect(errorsOf(({ steps }) => steps.map(({ sentence }) => sentence).filter(isFaulty))).toEqual([])
  })

  test("a node's violation has its knowledge, its decision, the harm and a what-if, in this order", () => {
    const orders = violations()
      .filter(({ blame }) => blame === 'wrong-move' || blame === 'late')
      .map(({ steps }) => steps.flatMap(({ kind }) => (kind === 'context' || kind === 'fault' ? [] : kind)).join())
    expect(new Set(orders)).toEqual(new Set(['knowledge,decision,harm,what-if']))
  })

  test('a faultless round shows a rule that a node followed', () => {
    const safe = stories.slice(0, SAFE_COUNT).filter(({ blame }) => blame === null)
    expect(new Set(safe.map(({ diagrams }) => diagrams[0]?.marks[0]?.kind))).toEqual(new Set(['correct']))
  })

  test('at least 95% of the stories draw at most 25 messages', () => {
    const small = stories.filter(({ diagrams }) => diagrams.every(({ messages }) => messages.length <= MESSAGES_MAX))
    expect(small.length / stories.length).toBeGreaterThanOrEqual(0.95)
  })

  test('every message has a label, no labels overlap, and the figure fits the screen', () => {
    function findErrors(diagram: SequenceDiagram): string[] {
      const layout = layoutSequence(diagram, FIGURE)
      const { width, height, scale } = layout
      const fits = Math.round(width * scale) <= FIGURE.width && Math.round(height * scale) <= FIGURE.height
      const unlabelled = findUnlabelled(layout).map(item => `no label for ${item}`)
      return [...findOverlaps(layout), ...unlabelled, ...(fits ? [] : [`${width * scale} by ${height * scale}`])]
    }
    expect(errorsOf(({ diagrams }) => diagrams.flatMap(findErrors))).toEqual([])
  })

  test('the items of a diagram have distinct ids', () => {
    const repeated = (ids: string[]): string[] => ids.filter((item, index) => ids.indexOf(item) !== index)
    expect(errorsOf(({ diagrams }) => diagrams.map(idsOf).flatMap(repeated))).toEqual([])
  })

  test('a named fault touched the story, and none is denied that lost or delayed its messages', () => {
    expect(errorsOf(({ causeError }) => (causeError === null ? [] : [causeError]))).toEqual([])
  })
}
