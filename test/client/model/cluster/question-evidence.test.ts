import { afterEach, expect, test } from 'vitest'
import { createInstructorModel } from '#client/model/cluster/instructor-model.ts'
import type { InstructorModel } from '#client/model/cluster/instructor-model.ts'
import { describeQuestionEvidence, LISTED_CLUSTERS_MAX } from '#client/model/cluster/question-evidence.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { withStrategy } from '../../../shared/analysis/strategies.ts'
import { INITIAL_RESULT } from '../../../shared/analysis/results.ts'
import { playTestRound } from '../../../shared/missions/test-rounds.ts'

const election = missions['election'] as Mission
const openModels: InstructorModel[] = []
afterEach(() => {
  for (const model of openModels.splice(0)) model.close()
})

function clustersOf(rules: readonly string[]): InstructorModel['clusters'] {
  const model = createInstructorModel(
    election,
    'L2',
    {
      clusters: rules.map((rule, cluster) => {
        const facts: Fact[] = []
        playTestRound(
          rule === 'asleep' ? withStrategy(election, 'idle') : election,
          { seed: 2, nodes: 5, durationMs: 300_000, rules: rule, chaos: 'default' },
          fact => facts.push(fact),
        )
        return {
          cluster,
          name: `Cluster ${cluster}`,
          nodes: ['A', 'B', 'C', 'D', 'E'],
          seed: 1,
          clusterParams: {},
          clockOffsetsMs: [0, 0, 0, 0, 0],
          nowMs: 300_000,
          facts,
          badges: [],
          plans: [],
          result: INITIAL_RESULT,
          incidents: [],
          exposed: {},
        }
      }),
    },
    0,
  )
  openModels.push(model)
  return model.clusters
}
const evidenceFor = (subjectId: string, clusters: InstructorModel['clusters']): string | null =>
  describeQuestionEvidence(
    subjectId,
    clusters,
    () => 300_000,
    ({ value }) => String(value),
  )

test('has evidence for every debrief question', () => {
  const clusters = clustersOf(['good', 'eager'])
  const { questions } = election.lesson
  expect(questions.filter(({ facts }) => evidenceFor(facts, clusters)?.endsWith('.') !== true)).toEqual([])
})

test('reports where and how often an invariant was violated, or that it held', () => {
  expect(evidenceFor('quorum-to-lead', clustersOf(['good', 'eager']))).toMatch(
    /^Majority to lead was violated (once|\d times) in Cluster 1\.$/,
  )
  expect(evidenceFor('quorum-to-lead', clustersOf(['good']))).toBe('Majority to lead held.')
})

test('counts an invariant as held only where it was exercised', () => {
  expect(evidenceFor('quorum-to-lead', clustersOf(['good', 'asleep', 'good']))).toBe(
    'Majority to lead held in 2 of 3 clusters. Elsewhere it was not tested.',
  )
  expect(evidenceFor('quorum-to-lead', clustersOf(['asleep']))).toBe('Majority to lead was not tested.')
})

test("lists a metric's values, highest first, for a limited number of clusters", () => {
  const clusters = clustersOf(['good', 'in-step', 'good', 'good', 'good'])
  expect(evidenceFor('leaderless', clusters)).toMatch(
    new RegExp(
      `^No leader with a lease: 100 in Cluster 1(, \\d+ in Cluster \\d){${LISTED_CLUSTERS_MAX - 1}}, 2 more\\.$`,
    ),
  )
})

test('returns null for an unknown id or no clusters', () => {
  expect(evidenceFor('weather', clustersOf(['good']))).toBeNull()
  expect(evidenceFor('leaderless', [])).toBeNull()
})
