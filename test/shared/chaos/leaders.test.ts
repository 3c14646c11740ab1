import { expect, test } from 'vitest'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { PlannedFault, PlanStep } from '#shared/sim/model/plan.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { spanishMissions } from '../missions/spanish-missions.ts'

const english = missions['election'] as Mission
const spanish = spanishMissions['election'] as Mission

const faultAt = (atMs: number, type: string, params: PlannedFault['params'], durationMs: number): PlanStep => ({
  do: 'fault',
  atMs,
  type,
  params,
  durationMs,
})
/**
 * Isolates the leader. The others elect a new one while the old one still leads, so `leader` then selects the new one.
 */
const LEADER_CHANGE: readonly PlanStep[] = [
  faultAt(60_000, 'partition', { side: ['leader'] }, 90_000),
  faultAt(110_000, 'partition', { side: ['leader'] }, 5_000),
]
const SEEDS = Array.from({ length: 20 }, (_, n) => n + 1)

const play = (mission: Mission, seed: number): { inputs: Input[]; digest: string } => {
  const { inputs, sim } = playHeadlessRound(
    mission,
    {
      seed,
      nodes: 5,
      durationMs: 120_000,
      rules: 'good',
      chaos: { format: PLAN_FORMAT, title: 'Coup', missionId: null, seed, steps: LEADER_CHANGE },
    },
    () => {},
  )
  return { inputs, digest: sim.digest() }
}

/** Returns the mission with different node labels. */
const withBadges = (override: (badge: NodeBadge) => Partial<NodeBadge>): Mission => ({
  ...english,
  view: {
    ...english.view,
    badge(self) {
      const badge = english.view.badge(self)
      return { ...badge, ...override(badge) }
    },
  },
})

test.each<[string, Mission]>([
  ['in Spanish', spanish],
  ['with the term written out', withBadges(({ label }) => ({ label: `Mandato ${label.slice(1)}` }))],
  ['with no word on any node', withBadges(() => ({ label: '', summary: null, isLeader: false, fill: 'empty' }))],
])('the leader selector picks the same nodes %s', { tags: 'slow' }, (_how, mission) => {
  for (const seed of SEEDS) expect(play(mission, seed), `seed ${seed}`).toEqual(play(english, seed))
})

test('of two leaders, the selector picks the one with the higher term', () => {
  const targets = SEEDS.map(seed =>
    play(english, seed).inputs.flatMap(input => (input.kind === 'fault' ? [JSON.stringify(input.params)] : [])),
  )
  expect(targets.filter(([old, next]) => old !== next).length).toBeGreaterThan(SEEDS.length / 2)
})
