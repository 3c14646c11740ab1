import { describe, expect, test } from 'vitest'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { buildPlanFromRound } from '#shared/chaos/plan-from-round.ts'
import { encodePlan, PLAN_FORMAT, PLAN_STEPS_MAX } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import { missions } from '#shared/missions/index.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { PlannedFault } from '#shared/sim/model/plan.ts'

const planOf = (...steps: Omit<PlannedFault, 'do'>[]): FaultPlan => ({
  format: PLAN_FORMAT,
  title: 'Plan',
  missionId: null,
  seed: null,
  steps: steps.map(step => ({ do: 'fault', ...step })),
})

/** Plays a round of bots. Returns the plan that is built from it, and whom each fault hit. */
function play(missionId: string, chaos: HeadlessOptions['chaos'], seed: number, durationMs = 70_000) {
  const mission = missions[missionId]!
  const nodes = mission.setup.nodes.defaultCount
  const facts: Fact[] = []
  const leaders = watchLeaders(mission)
  const hits: { nodes: string[]; leader: string | undefined }[] = []
  const { settings } = playHeadlessRound(mission, { seed, nodes, durationMs, rules: 'good', chaos }, fact => {
    facts.push(fact)
    leaders.onFact(fact)
    if (fact.kind === 'fault-started')
      hits.push({ nodes: Object.values(fact.params!).flat().map(String), leader: leaders.current()[0] })
  })
  return { hits, plan: buildPlanFromRound(mission, { seed, settings }, facts, 'Again') }
}

describe('the faults of a round, played again', () => {
  const SEEDS = Array.from({ length: 40 }, (_, index) => 101 + index)

  test.each([
    ['partition', { side: ['leaders-minority'] }],
    ['link', { from: ['leader'], to: ['any-other'] }],
  ])('a %s of the leader hits whoever leads, which its letters do not', (type, params) => {
    const step = { atMs: 40_000, type, params, durationMs: 10_000 }
    const first = play('election', planOf({ ...step, when: { kind: 'leader', forMs: 0 } }), 1)
    const hits = SEEDS.map(seed => play('election', first.plan, seed).hits[0]!)
    expect(hits.filter(({ nodes, leader }) => !nodes.includes(leader!))).toEqual([])
    expect(hits.filter(({ leader }) => !first.hits[0]!.nodes.includes(leader!))).not.toEqual([])
  })

  test('a crash of the deposed leader hits the node that was partitioned', () => {
    const isolate = { id: 'isolate', atMs: 30_000, type: 'partition', params: { side: ['leader'] }, durationMs: 90_000 }
    const crash = { atMs: 110_000, type: 'crash', params: { nodes: ['isolate.side'] }, durationMs: 5_000 }
    const { plan } = play(
      'replicated-log',
      planOf({ ...isolate, when: { kind: 'leader', forMs: 0 } }, crash),
      1,
      120_000,
    )
    for (const seed of SEEDS.slice(0, 4)) {
      const [partitioned, crashed] = play('replicated-log', plan, seed, 120_000).hits
      expect(crashed!.nodes).toEqual(partitioned!.nodes)
    }
  })

  test.each(Object.keys(missions).flatMap(id => (['default', 'random'] as const).map(chaos => [id, chaos] as const)))(
    'are a valid plan file in %s, with %s faults',
    (missionId, chaos) => {
      const { plan, hits } = play(missionId, chaos, 7, 120_000)
      const mission = missions[missionId]!
      const target = { mission, nodes: mission.setup.nodes.defaultCount }
      expect(parsePlan(missions, encodePlan(plan), target)).toEqual({ ok: true, plan })
      expect(plan.steps).toHaveLength(hits.length)
    },
  )
})

describe('buildPlanFromRound', () => {
  const fact = (atMs: number, kind: string, fault: string, endsAtMs: number | null = null) =>
    ({ atMs, kind, fault, node: null, type: 'ring', params: {}, endsAtMs }) as Fact
  const build = (facts: Fact[], title = 'Again') =>
    buildPlanFromRound(missions['election']!, { seed: 1, settings: { nodes: 5, level: 'L2' } }, facts, title)

  test('gives a fault the time for which it was healed, extended or held', () => {
    const { steps } = build([
      ...['h1', 'h2', 'h3', 'h4'].map(id => fact(1_000, 'fault-started', id, 61_000)),
      fact(1_000, 'fault-ended', 'h4'),
      fact(7_200, 'fault-ended', 'h1'),
      fact(8_000, 'fault-extended', 'h2', 121_000),
      fact(8_000, 'fault-extended', 'h3', null),
    ])
    expect(steps.map(step => (step as PlannedFault).durationMs)).toEqual([6_000, 120_000, null])
  })

  test("keeps the instructor's fault in a round with more faults than a plan can have", () => {
    const planned = Array.from({ length: 50 }, (_, n) => fact(n, 'fault-started', `plan${n}`))
    const { steps } = build([...planned, fact(9_000, 'fault-started', 'h1')])
    expect([steps.length, steps.at(-1)!.atMs]).toEqual([PLAN_STEPS_MAX, 9_000])
  })

  test('shortens a long title without splitting a character', () =>
    expect(parsePlan(missions, build([], `a${'🙂'.repeat(50)}`)).ok).toBe(true))
})
