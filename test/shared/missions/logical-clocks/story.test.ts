import { describe, expect, test } from 'vitest'
import { mission } from '#shared/missions/logical-clocks/index.ts'
import { tierOf } from '../../../missions.ts'
import { botSentences } from '../../review/story/bot-sentences.ts'

describe('the story of a round', tierOf(mission), () => {
  test('names the dependency that an early delivery skipped', () => {
    expect(botSentences(mission, { rules: 'arrival-order', seed: 290, nodes: 3 })).toEqual([
      'Node B created operation B1, and C created C1 after delivering B1.',
      'Node A had received C1, but had not delivered B1, on which C1 depends.',
      'Node A delivered C1, although it lacked 1 of the operations on which C1 depends.',
      "An effect before its cause: A's log had C1 but not B1, on which C1 depends.",
      'Had A held C1 back, A would have delivered B1 first, and then C1.',
    ])
  })

  test('shows both vectors behind a wrong answer', () => {
    expect(botSentences(mission, { rules: 'total-means-causal', seed: 461, nodes: 4, chaos: 'random' })).toEqual([
      'Causality follows the messages between nodes: C created operation C1, and B created B1 without having delivered C1.',
      'Node B had both vectors, which count each node’s events, deliveries included: B1 [0 1 0 0] and C1 [0 0 1 0].',
      'Node B put B1 before C1, although each vector is larger in some entry.',
      'A wrong causal order: B told a client that B1 happened before C1, but they were concurrent.',
      'Had B compared the vectors entry by entry, client 4 would have learnt that B1 and C1 were concurrent.',
    ])
  })

  test('shows an operation that was held back in a safe round', () => {
    expect(botSentences(mission, { rules: 'good', seed: 1, nodes: 5, durationMs: 60_000 })).toEqual([
      'Node E created operation E2, and D created D2 after delivering E2.',
      'The network delayed “E2” on its way from E to C.',
      'When D2 arrived, node C had not yet delivered E2, on which D2 depends.',
      'Node C held D2 back, and delivered it only after E2.',
      'With causal delivery, no client sees an effect before its cause, in whatever order the messages arrive.',
    ])
  })
})
