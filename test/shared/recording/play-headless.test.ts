import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { headlessRoundSettings } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { FACTS_PER_DIGEST } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import { validateSettings } from '#shared/sim/create-world.ts'
import { FactsDigest } from '#shared/sim/engine/digest.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { CLOCK_OFFSET_MS_MAX } from '#shared/sim/model/limits.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { testPlanOf } from '../missions/test-plans.ts'
import { playTestRound, recordTestRound } from '../missions/test-rounds.ts'

const election = missions['election'] as Mission
const plan = (change: Partial<HeadlessOptions> = {}): HeadlessOptions => ({
  seed: 4,
  nodes: 5,
  durationMs: 240_000,
  rules: 'good',
  chaos: 'default',
  ...change,
})

describe('settings', () => {
  test('are valid for every size and seed, with clock offsets within the limit', () => {
    for (let seed = 0; seed < 50; seed++) {
      const nodes = 3 + (seed % 5)
      const settings = createSettings(
        election,
        seed,
        nodes,
        60_000,
        'L1',
        Array.from({ length: nodes }, () => 'student' as const),
      )
      expect(validateSettings(election, seed, settings)).toBeNull()
      for (const ms of settings.clockOffsetsMs) expect(Math.abs(ms)).toBeLessThanOrEqual(CLOCK_OFFSET_MS_MAX)
      expect(new Set(settings.clockOffsetsMs).size).toBeGreaterThan(1)
    }
  })

  test('assign a misconception to one seat or to all, and none for correct rules', () => {
    expect(headlessRoundSettings(election, plan()).beliefs).toEqual({})
    expect(Object.values(headlessRoundSettings(election, plan({ rules: 'eager' })).beliefs)).toEqual(['eager'])
    expect(Object.keys(headlessRoundSettings(election, plan({ rules: 'in-step' })).beliefs)).toEqual([
      '0',
      '1',
      '2',
      '3',
      '4',
    ])
    const holders = new Set(
      Array.from(
        { length: 60 },
        (_, seed) => Object.keys(headlessRoundSettings(election, plan({ rules: 'eager', seed })).beliefs)[0],
      ),
    )
    expect(holders.size).toBe(5)
  })
})

describe('a headless round', () => {
  test('produces the same facts when its inputs are resubmitted', () => {
    const [first, again]: [string[], string[]] = [[], []]
    const { inputs, settings, sim } = playTestRound(election, plan({ chaos: 'random' }), fact =>
      first.push(JSON.stringify(fact)),
    )
    const other = startSimulation(
      { mission: election, faults, sink: fact => again.push(JSON.stringify(fact)) },
      4,
      settings,
    )
    for (const input of inputs) other.submit(input)
    expect(again).toEqual(first)
    expect(other.digest()).toBe(sim.digest())
  })

  test('ends with its last input, and its default plan partitions the current leader', () => {
    const facts: Fact[] = []
    const { inputs } = playTestRound(election, plan(), fact => facts.push(fact))
    expect(facts.at(-1)).toMatchObject({ kind: 'ended', atMs: 240_000 })
    expect(inputs.map(input => input.kind)).toEqual([...testPlanOf(election).map(() => 'fault'), 'end'])
    const partition = facts.find(fact => fact.kind === 'fault-started')
    const heartbeats = facts.filter(
      fact => fact.kind === 'sent' && fact.body.kind === 'heartbeat' && fact.n < partition!.n,
    )
    expect(partition).toHaveProperty('params.side.length', 2)
    expect(partition).toMatchObject({
      type: 'partition',
      params: { side: expect.arrayContaining([heartbeats.at(-1)?.node]) },
    })
  })

  test('is recorded with a running digest after every thousand facts', () => {
    const facts: Fact[] = []
    const recording = recordTestRound(election, plan({ durationMs: 600_000 }), fact => facts.push(fact))
    const digests = recording.entries.filter(entry => entry.t === 'digest')
    expect(digests).toHaveLength(Math.floor(facts.length / FACTS_PER_DIGEST))
    expect(digests.length).toBeGreaterThan(0)
    const running = new FactsDigest()
    const at = new Map<number, string>()
    for (const fact of facts) {
      running.observe(fact)
      at.set(fact.n, running.hex)
    }
    for (const entry of digests) expect(entry.digest).toBe(at.get(entry.fact))
    expect(recording.entries.at(-1)).toEqual({
      t: 'closed',
      atMs: 600_000,
      facts: facts.length,
      digest: at.get(facts.length - 1),
    })
  })
})

describe('the digest', () => {
  const round = (): Fact[] => {
    const facts: Fact[] = []
    playTestRound(election, plan({ durationMs: 120_000, chaos: 'random' }), fact => facts.push(fact))
    return facts
  }
  const digestOf = (facts: readonly Fact[]): string => {
    const digest = new FactsDigest()
    for (const fact of facts) digest.observe(fact)
    return digest.hex
  }

  test('changes when a fact is removed, duplicated, delayed, given other causes or reordered', { tags: 'slow' }, () => {
    const facts = round()
    const digestsSoFar = new Set([digestOf(facts)])
    const differs = (changed: readonly Fact[], what: string): void => {
      const digest = digestOf(changed)
      expect(digestsSoFar.has(digest), `${what}`).toBe(false)
      digestsSoFar.add(digest)
    }
    for (let n = 0; n < facts.length - 1; n += 7) {
      const fact = facts[n] as Fact
      const replaceWith = (...replacements: Fact[]): Fact[] => [
        ...facts.slice(0, n),
        ...replacements,
        ...facts.slice(n + 1),
      ]
      differs(replaceWith(), `without fact ${n}`)
      differs(replaceWith(fact, fact), `fact ${n} twice`)
      differs(replaceWith({ ...fact, atMs: fact.atMs + 1 }), `fact ${n} a millisecond later`)
      differs(replaceWith({ ...fact, before: [...fact.before, 0, 0] }), `fact ${n} with other causes`)
      const next = facts[n + 1] as Fact
      differs([...facts.slice(0, n), next, fact, ...facts.slice(n + 2)], `facts ${n} and ${n + 1} swapped`)
    }
  })

  test('changes with a message body, latency, action, rule, reply or deadline', () => {
    const facts = round()
    const originalDigest = digestOf(facts)
    const changes: [string, (fact: Fact) => Fact | null][] = [
      [
        'term',
        fact =>
          fact.kind === 'sent' && 'term' in fact.body
            ? { ...fact, body: { ...fact.body, term: 99 } as typeof fact.body }
            : null,
      ],
      [
        'arrival',
        fact =>
          fact.kind === 'sent' && fact.arrivals.length > 0
            ? { ...fact, arrivals: fact.arrivals.map(ms => ms + 1) }
            : null,
      ],
      ['action', fact => (fact.kind === 'acted' ? { ...fact, action: { kind: 'step-down' } } : null)],
      ['rule', fact => (fact.kind === 'acted' && fact.rule !== null ? { ...fact, rule: null } : null)],
      ['reply', fact => (fact.kind === 'replied' ? { ...fact, reply: { kind: 'lost' } } : null)],
      ['deadline', fact => (fact.kind === 'requested' ? { ...fact, deadlineAtMs: fact.deadlineAtMs + 1 } : null)],
    ]
    for (const [what, change] of changes) {
      const n = facts.findIndex(fact => change(fact) !== null && JSON.stringify(change(fact)) !== JSON.stringify(fact))
      expect(n, `no fact to change the ${what} of`).toBeGreaterThanOrEqual(0)
      const changed = facts.map((fact, at) => (at === n ? (change(fact) ?? fact) : fact))
      expect(digestOf(changed), `${what}`).not.toBe(originalDigest)
    }
  })
})
