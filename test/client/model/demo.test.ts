import { expect, test } from 'vitest'
import { createDemoPlayer } from '#client/model/cluster/demo.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

const election = missions['election'] as Mission

test('the demo elects a leader, loops, and shows the same scene on a late-joining projector', () => {
  const [instructorView, projector] = [createDemoPlayer(election), createDemoPlayer(election)]
  const leadersAt = (forMs: number): number => instructorView(forMs).nodes.filter(({ isLeader }) => isLeader).length
  const leaders = Array.from({ length: 50 }, (_, second) => leadersAt(second * 1_000))
  expect([leaders[0], Math.max(...leaders)]).toEqual([0, 1])
  expect(projector(50_000).nodes).toEqual(instructorView(50_000).nodes)
  expect(leadersAt(180_000)).toBe(0)
})
