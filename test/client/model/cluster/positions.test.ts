// Tests the instructor view for rounds that begin at a start position.

import { expect, test } from 'vitest'
import { findAttentionItems } from '#client/model/cluster/attention.ts'
import type { ObservedCluster } from '#client/model/cluster/instructor-model.ts'
import { recentItemColumns } from '#client/model/cluster/replica-grid.ts'
import { texts } from '#text/instructor-view'
import { computeResultInSteps } from '#shared/analysis/round-result.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { awaitedMilestone } from '#shared/chaos/awaited-milestone.ts'
import { missions } from '#shared/missions/index.ts'
import type { StartPosition } from '#shared/sim/model/start-position.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import { countedInFigure8, mission } from '../../../shared/missions/replicated-log/counting.ts'
import { replay } from '../../../helpers/recordings.ts'

const figure8 = mission.setup.positions?.['figure-8'] as StartPosition

test('reports a plan that waits for a milestone, ranking clusters with idle students first', () => {
  const fakeCluster = (cluster: number, isReached: boolean) =>
    ({
      cluster,
      leaders: () => ['A'],
      incidents: [],
      exposed: {},
      awaitedMilestone: ({ faultPlan }: StartPosition, nowMs: number) =>
        awaitedMilestone([{ fromMs: 0, steps: faultPlan }], nowMs, () => isReached),
    }) as unknown as ObservedCluster
  const clusters = [fakeCluster(0, false), fakeCluster(1, true), fakeCluster(2, false)]
  const idle = [
    { cluster: 2, seat: 4, idleMs: 10_000, messages: 0, requests: 0, rule: 'start-election', hasStandIn: false },
  ]
  const attentionAt = (atMs: number) =>
    findAttentionItems(mission, 'L2', clusters, idle, () => atMs, [], figure8).map(
      ({ cluster, kind }) => `${cluster} ${kind}`,
    )
  expect(attentionAt(1_000)).toEqual([])
  expect(attentionAt(60_000)).toEqual(['2 held-up', '0 awaits'])
})

test('has a text for every milestone', () => {
  const milestones = Object.values(missions)
    .flatMap(({ setup: { positions = {} } }) => Object.values(positions))
    .flatMap(position => Object.keys(position.milestones ?? {}))
  expect(Object.keys(texts.attention.milestones)).toEqual(expect.arrayContaining(milestones))
})

test('aligns logs at the end of the longest, so that no entry appears to be missing', () => {
  const badge = (...indices: number[]) =>
    ({ recentItems: indices.map(index => [index, 1, false]) }) as unknown as NodeBadge
  expect(recentItemColumns([badge(1), badge(8, 9, 10), badge(7, 8, 9), badge()])).toEqual([8, 9, 10])
  expect(recentItemColumns([badge(), badge()])).toEqual([])
})

test('the debrief of Figure 8 points at the early commit, not at its symptoms', () => {
  const { recording } = countedInFigure8()
  const { facts, violations } = replay(recording)
  const commit = facts.find(fact => fact.kind === 'acted' && fact.action.kind === 'commit')
  expect(commit?.atMs).toBeLessThan(violations[0]?.atMs ?? 0)
  expect(runToCompletion(computeResultInSteps(recording, mission)).occurrences()[0]?.blamed?.atMs).toBe(commit?.atMs)
})
