import { describe, expect, test } from 'vitest'
import { getDebriefCaption, getDebriefHeadline } from '#client/localized/debrief-text.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import { validatePlan } from '#shared/chaos/validate-plan.ts'
import { describeFact } from '#shared/describe/facts.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { debriefSteps } from '#shared/debrief/debrief.ts'
import { missions } from '#shared/missions/index.ts'
import { english } from '#shared/missions/paxos/positions/words-en.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'
import { playWatched } from '../contract/rounds.ts'
import { erring, playedFrom } from './erring.ts'

const mission = missions['paxos']!
const { verdicts } = english.ending
const SEEDS = seedsUpTo(sampleSize({ test: 2, soak: 100 }))

describe.each(Object.entries(mission.positions!))('%s', (id, position) => {
  test('has a short brief, and a plan that may be played', () => {
    expect(position.brief.split(' ').length).toBeLessThanOrEqual(60)
    const plan = {
      format: PLAN_FORMAT,
      title: id,
      scenario: mission.id,
      seed: null,
      steps: position.faultPlan,
    } as const
    expect(validatePlan(plan, { nodes: position.nodes })).toBeNull()
  })

  test('from it, bots that play well break nothing under random faults', () => {
    for (const seed of SEEDS) {
      const plan = { seed, nodes: 5, durationMs: 200_000, rules: 'good', chaos: 'random', position: id } as const
      expect(playWatched(mission.id, plan).violations).toEqual([])
    }
  })
})

test('in two-gates a student chooses between two reported gates, and the more frequent one is a second gate', () => {
  for (const seed of SEEDS) {
    const good = playedFrom(mission, 'two-gates', seed)
    expect(good.ending, `seed ${seed}`).toMatchObject({
      verdict: verdicts.kept,
      story: expect.stringMatching(/^A proposed west/),
    })
    expect(good.ending.lostFrom).toEqual({ A: 1, B: 1 })
    expect(playedFrom(erring, 'two-gates', seed).ending.verdict, `seed ${seed}`).toBe(verdicts.two)
  }
})

test('in late-letter a student meets a proposal after a crash, which only the promise on disk forbids', () => {
  for (const seed of SEEDS) {
    const { facts, ending } = playedFrom(mission, 'late-letter', seed)
    const back = facts.findIndex(({ kind }) => kind === 'restarted')
    const no = facts.find(fact => fact.kind === 'sent' && fact.node === 'A' && fact.body.kind === 'no')
    expect(ending.verdict, `seed ${seed}`).toBe(verdicts.kept)
    expect(no, `seed ${seed}`).toMatchObject({ body: { to: 'accept', number: 14 } })
    expect(facts.slice(0, back)).not.toContain(no)
    expect(back).toBeGreaterThan(0)
    expect(playedFrom(erring, 'late-letter', seed).facts, `seed ${seed}`).toContainEqual(
      expect.objectContaining({ claim: 'promise-kept' }),
    )
  }
})

describe('a second gate', () => {
  const { recording, facts } = playedFrom(erring, 'two-gates', 1)
  const violation = facts
    .filter(fact => fact.kind === 'breached')
    .find(({ claim: invariant }) => invariant === 'agreement')!

  test('is pictured in the reveal when it is chosen, with both majorities, whatever comes later', () => {
    const debrief = runToCompletion(debriefSteps(mission, recording, 0))
    const worst = debrief.worst!
    expect(worst.atMs).toBe(Math.ceil(violation.atMs / 1_000) * 1_000)
    expect(getDebriefHeadline(worst)).toEqual(['You proposed south.', 'Now flight 1 has two gates.'])
    expect(getDebriefCaption(worst, debrief)).toContain(
      'C, D and E had chosen west #15. Then A, B and C chose south #21.',
    )
    expect(worst.peers.map(({ stateText }) => stateText).slice(0, 2)).toEqual([
      'In one majority: south #21.',
      'In both majorities: west #15, then south #21.',
    ])
  })

  test('has a witness whose writes name gate and number', () => {
    const steps = violation.because.map(n => describeFact(facts[n]!, mission, violation))
    expect([steps[0], steps[3]]).toEqual(['C accepts west #15 for flight 1.', 'A accepts south #21 for flight 1.'])
  })
})
