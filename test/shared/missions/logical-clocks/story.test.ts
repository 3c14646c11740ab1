import { describe, expect, test } from 'vitest'
import { mission } from '#shared/missions/logical-clocks/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { buildStoryInSteps } from '#shared/review/story/story.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { botSentences } from '../../review/story/bot-sentences.ts'
import { findStoryErrors, storiesToCheck } from '../../review/story/checks.ts'
import { playMessyRound } from '../../review/story/messy-round.ts'
import { storyWhere } from '../../review/story/sentences.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'
import { classRound } from '../card-students.ts'
import { playCardClass, playRepeatedMistake } from '../cause-samples.ts'

describe('the story of a round', tierOf(mission), () => {
  test('names the dependency that an early delivery skipped', () => {
    expect(botSentences(mission, { rules: 'arrival-order', seed: 290, nodes: 3 })).toEqual([
      'Node B created operation B1, and node C created C1 after delivering B1.',
      'Node A had received C1, but had not delivered B1, on which C1 depends.',
      'Node A delivered C1, although it was missing 1 of the operations that C1 needed.',
      'The log of node A had C1 without its cause, B1.',
      'Had node A held C1 back, node A would have delivered B1 first, and then C1.',
    ])
  })

  test('shows both vectors behind a wrong answer', () => {
    expect(botSentences(mission, { rules: 'total-means-causal', seed: 461, nodes: 4, chaos: 'random' })).toEqual([
      'Node C created operation C1, and node B created B1 without having delivered C1.',
      'Node B had both vectors: B1 [0 1 0 0] and C1 [0 0 1 0].',
      'Node B put B1 before C1, although each vector is larger in some entry.',
      'Wrong causal order: node B told a client that B1 happened before C1, but they were concurrent.',
      'Had node B compared the vectors entry by entry, client 4 would have learnt that B1 and C1 were concurrent.',
    ])
  })

  test('says what became of a dependency that had reached the node', () => {
    const round = playMessyRound(mission, 13)
    const checked = storiesToCheck(
      mission,
      round,
      ['2889', '3271'].map(id => round.results.incidents.find(id)),
    )
    expect(checked.flatMap(findStoryErrors)).toEqual([])
    expect(checked.map(({ story }) => story.steps.find(({ kind }) => kind === 'knowledge')?.sentence))
      .toMatchInlineSnapshot(`
      [
        "Node D had received A8, but had not delivered E8, on which A8 depends. E8 was still waiting in its inbox.",
        "Node A had received D9, but had not delivered B6, on which D9 depends. Its full inbox had dropped B6.",
      ]
    `)
  })

  test('shows an operation that was held back in a safe round', () => {
    const { recording, watcher: results } = playCardClass(mission, {
      ...classRound(mission, 'guided', 1),
      untilMs: 30_000,
    })
    const correctPress = results.quality.decisions().find(({ choice }) => choice === 'apply')?.fact
    const { steps } = runToCompletion(buildStoryInSteps(mission, recording, { results, correctPress }))!
    expect(steps.map(({ sentence }) => sentence).join(' ')).toMatch(
      /had not yet delivered (\w+), on which (\w+) depends\. Node . held \2 back, and delivered it only after \1\./,
    )
  })

  test('gives each of several early deliveries the complaint about its own operation', () => {
    const outlines = playRepeatedMistake(mission, 'earlyDelivery', 40_000).watcher.incidents.outlines()
    const noticed = outlines.filter(({ complaint }) => complaint !== null)
    expect(noticed.length).toBeGreaterThan(2)
    expect(noticed.map(({ complaint }) => complaint?.complaint.values)).toMatchObject(
      noticed.map(({ node, mistake }) => ({ node, id: mistake?.values['id'] })),
    )
  })

  test('shows the vectors that a student did not merge', () => {
    const apply = mission.protocol.rules['apply']!
    const act: typeof apply.act = (...args) =>
      apply
        .act(...args)
        .map(action =>
          action.kind === 'apply'
            ? { ...action, timestamp: action.timestamp.map((value, i) => (i < 2 ? value : 0)) }
            : action,
        )
    const misconception = { ...mission.protocol.misconceptions['no-tick']!, replaces: { apply: { ...apply, act } } }
    const changed = { ...mission, protocol: { ...mission.protocol, misconceptions: { 'no-merge': misconception } } }
    const round = playPacedClass(changed, {
      seed: 1,
      paceMs: 1_000,
      level: 'L0',
      minutes: 1,
      strategyOf: seat => (seat === 0 ? 'no-merge' : 'good'),
    })
    const { sentences } = storyWhere(changed, round, ({ violation }) => violation?.invariant === 'vector-exactness')
    expect(sentences['knowledge']).toMatch(/^Node A’s vector was \[.*\], and \w+ carried \[.*\]\.$/)
  })
})
