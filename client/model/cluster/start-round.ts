// The round of bots on the start page: which part of it is shown, and what its caption says.

import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { StageScene } from '../../phaser/scene.ts'

export const START_ROUND_MISSION = 'election'

/** The leader is partitioned with a minority until it has been replaced. Then all nodes lose power. */
export const START_ROUND_PLAN: FaultPlan = {
  format: PLAN_FORMAT,
  title: '',
  missionId: START_ROUND_MISSION,
  seed: null,
  steps: [
    { do: 'fault', atMs: 50_000, type: 'partition', params: { side: ['leaders-minority'] }, durationMs: 70_000 },
    { do: 'fault', atMs: 147_000, type: 'power-cut', params: { nodes: ['all'] }, durationMs: 5_000 },
  ],
}

/** The picture starts here, with a leader on each side of a partition. With reduced motion it stays here. */
export const START_ROUND_FROM_MS = 85_600

/** The most notable thing about a scene of `election`. `node` is the leader or the candidate concerned. */
export type RoundMoment =
  | { kind: 'crashed' | 'leaderless' }
  | { kind: 'replaced' | 'outdated' | 'isolated' | 'leading' | 'candidate'; node: string }

/** Finds what the caption should say about a scene. The caption states only what the scene shows. */
export function momentOf({ nodes, partitions }: StageScene): RoundMoment {
  if (nodes.every(({ state }) => state === 'crashed')) return { kind: 'crashed' }
  // A node's badge shows its term.
  const byTerm = nodes
    .filter(({ state }) => state !== 'crashed')
    .toSorted((a, b) => (a.badge ?? '').localeCompare(b.badge ?? '', 'en', { numeric: true }))
  const [leader, newerLeader] = byTerm.filter(({ isLeader }) => isLeader)
  if (leader === undefined) {
    const candidate = byTerm.findLast(({ fill }) => fill === 'third')
    return candidate === undefined ? { kind: 'leaderless' } : { kind: 'candidate', node: candidate.id }
  }
  const node = leader.id
  if (newerLeader !== undefined) return { kind: partitions.length > 0 ? 'replaced' : 'outdated', node }
  const sides = partitions.flatMap(partition => partition.sides)
  return {
    kind: sides.some(side => side.includes(node) && side.length * 2 < nodes.length) ? 'isolated' : 'leading',
    node,
  }
}
