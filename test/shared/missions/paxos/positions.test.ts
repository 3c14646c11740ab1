import { describe, expect, test } from 'vitest'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { validatePlan } from '#shared/chaos/validate-plan.ts'
import { describeFact } from '#shared/describe/facts.ts'
import { missions } from '#shared/missions/index.ts'
import { texts } from '#text/missions/paxos'
import { tierOf } from '../../../helpers/missions.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { playChecked } from '../contract/rounds.ts'
import { playFrom, withFaultyA } from './faulty-node.ts'

const mission = missions['paxos']!
const { verdicts } = texts.positions.outcome
const SEEDS = seedsUpTo(sampleSize({ test: 2, soak: 60 }))

describe.each(Object.entries(mission.setup.positions!))('%s', (id, position) => {
  test('has a valid fault plan', () => {
    const plan = {
      format: PLAN_FORMAT,
      title: id,
      missionId: mission.id,
      seed: null,
      steps: position.faultPlan,
    } as const
    expect(validatePlan(missions, plan, { nodes: position.nodes })).toBeNull()
  })

  test('correct bots violate no invariant under random faults', tierOf(mission), () => {
    for (const seed of SEEDS) {
      const plan = { seed, nodes: 5, durationMs: 200_000, rules: 'good', chaos: 'random', position: id } as const
      expect(playChecked(mission.id, plan).violations).toEqual([])
    }
  })
})

test('two-gates: proposing the most common report instead of the highest violates agreement', () => {
  for (const seed of SEEDS) {
    const good = playFrom(mission, 'two-gates', seed)
    expect(good.outcome, `seed ${seed}`).toMatchObject({
      verdict: verdicts.safe,
      story: expect.stringMatching(/^Node A proposed west/),
    })
    expect(good.outcome.lostFrom).toEqual({ A: 1, B: 1 })
    expect(playFrom(withFaultyA, 'two-gates', seed).outcome.verdict, `seed ${seed}`).toBe(verdicts.twoValues)
  }
})

test('late-letter: a restarted acceptor must reject a delayed Accept below its persisted promise', () => {
  for (const seed of SEEDS) {
    const { facts, outcome } = playFrom(mission, 'late-letter', seed)
    const restartIndex = facts.findIndex(({ kind }) => kind === 'restarted')
    const rejection = facts.find(fact => fact.kind === 'sent' && fact.node === 'A' && fact.body.kind === 'nack')
    expect(outcome.verdict, `seed ${seed}`).toBe(verdicts.safe)
    expect(rejection, `seed ${seed}`).toMatchObject({ body: { rejectedKind: 'accept', ballot: 14 } })
    expect(facts.slice(0, restartIndex)).not.toContain(rejection)
    expect(restartIndex).toBeGreaterThan(0)
    expect(playFrom(withFaultyA, 'late-letter', seed).facts, `seed ${seed}`).toContainEqual(
      expect.objectContaining({ invariant: 'promise-kept' }),
    )
  }
})

describe('a violation of agreement', () => {
  const { facts } = playFrom(withFaultyA, 'two-gates', 1)
  const violation = facts.filter(fact => fact.kind === 'violated').find(({ invariant }) => invariant === 'agreement')!

  test('has a witness whose writes name the value and the ballot', () => {
    const steps = violation.because.map(n => describeFact(facts[n]!, mission, violation))
    expect([steps[0], steps[3]]).toEqual([
      'Node C accepts west #15 for flight 1.',
      'Node A accepts south #21 for flight 1.',
    ])
  })
})
