import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import type { QuorumStoreTypes } from '#shared/missions/quorum-store/state.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Settings } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'

const store = missions['quorum-store'] as Mission
const INITIAL_QUORUM = 3
const RAISED_QUORUM = 5

interface Round {
  sim: Simulation
  facts: Fact[]
}
const startRound = (seed: number): Round => {
  const facts: Fact[] = []
  const sim = startSimulation(
    {
      mission: store,
      faults,
      sink: fact => {
        facts.push(fact)
      },
    },
    seed,
    createSettings(store, seed, 5, 120_000, 'L2', ['student', 'bot', 'bot', 'bot', 'bot']),
  )
  // Only three replicas can receive a write.
  sim.submit({
    kind: 'fault',
    atMs: 0,
    id: 'partition',
    type: 'partition',
    params: { side: ['D', 'E'] },
    durationMs: null,
  })
  return { sim, facts }
}
const click = ({ sim }: Round, action: { kind: string; [name: string]: string | number | boolean }): void =>
  sim.submit({ kind: 'act', atMs: sim.world.nowMs, seat: 0, action })

/**
 * Plays the student's node until it coordinates a write that has `acks` acknowledgements, including its own.
 */
function playUntilAcks(acks: number): { round: Round; request: string } {
  for (let seed = 1; seed <= 20; seed++) {
    const round = startRound(seed)
    const { sim } = round
    for (let atMs = 100; atMs < 100_000; atMs += 100) {
      sim.runUntil(atMs)
      const self = sim.self(0)
      const { coordinations } = self.memory as QuorumStoreTypes['memory']
      const ids = sim.world.nodes[0]?.requestIds ?? {}
      for (const { n, operation } of self.requests) {
        const coordination = coordinations[n]
        const request = ids[n] ?? ''
        if ((operation as QuorumStoreTypes['operation']).kind !== 'write') continue
        if (coordination === undefined) click(round, { kind: 'query', request, durable: true })
        else if (coordination.phase === 'query' && Object.keys(coordination.responses).length >= INITIAL_QUORUM) {
          // Otherwise a third replica might have the write, with its acknowledgement still in flight.
          if (acks < INITIAL_QUORUM)
            sim.submit({
              kind: 'fault',
              atMs,
              id: 'third',
              type: 'partition',
              params: { side: ['C'] },
              durationMs: null,
            })
          click(round, { kind: 'store', request, durable: true })
        } else if (coordination.phase === 'store' && coordination.acks.length === acks) return { round, request }
      }
    }
  }
  throw new Error('no write got that many acknowledgements')
}

const violationSentences = ({ facts }: Round): string[] =>
  facts.flatMap(fact =>
    fact.kind === 'violated' && fact.invariant === 'quorum-before-ack'
      ? [store.scoring.invariants[fact.invariant]?.sentence(fact.values) ?? '']
      : [],
  )

describe('quorum-before-ack', () => {
  test('accepts a reply that meets the W of its request, even if W is raised before the reply is sent', () => {
    const { round, request } = playUntilAcks(INITIAL_QUORUM)
    const { sim, facts } = round
    click(round, { kind: 'reply-ok', request })
    click(round, { kind: 'set-quorum-sizes', readQuorum: INITIAL_QUORUM, writeQuorum: RAISED_QUORUM })
    sim.runUntil(sim.world.nowMs + 1_000)
    expect(facts.some(fact => fact.kind === 'replied' && fact.request === request)).toBe(true)
    expect(violationSentences(round)).toEqual([])
  })

  test('reports an early reply, even if W is lowered before the reply is sent', () => {
    const { round, request } = playUntilAcks(2)
    const { sim } = round
    click(round, { kind: 'reply-ok', request })
    click(round, { kind: 'set-quorum-sizes', readQuorum: INITIAL_QUORUM, writeQuorum: 1 })
    sim.runUntil(sim.world.nowMs + 1_000)
    expect(violationSentences(round).join()).toMatch(/W was 3\.$/)
  })
})

/** Returns the facts of a run with random faults, in which R and W change after 90 s. */
function runWithQuorumChange(seed: number, sizes: { first: [number, number]; then: [number, number] }): Fact[] {
  const facts: Fact[] = []
  const { sim, inputs } = playHeadlessRound(
    store,
    { seed, nodes: 5, durationMs: 240_000, rules: 'good', chaos: 'random', level: 'L3' },
    () => {},
  )
  const settings: Settings = {
    ...sim.world.settings,
    chosen: { readQuorum: sizes.first[0], writeQuorum: sizes.first[1] },
  }
  const rerun = startSimulation({ mission: store, faults, sink: fact => facts.push(fact) }, seed, settings)
  const [readQuorum, writeQuorum] = sizes.then
  let isSet = false
  for (const input of inputs) {
    if (!isSet && input.atMs > 90_000) {
      rerun.submit({
        kind: 'act',
        atMs: 90_000,
        seat: 0,
        action: { kind: 'set-quorum-sizes', readQuorum, writeQuorum },
      })
      isSet = true
    }
    rerun.submit(input)
  }
  return facts
}

describe('changing R and W', tierOf('quorum-store'), () => {
  test('applies to all nodes at once, and moves the clients to new keys', () => {
    const facts = runWithQuorumChange(3, { first: [3, 3], then: [1, 5] })
    const at = facts.findIndex(({ kind }) => kind === 'chosen')
    const operationsIn = (range: readonly Fact[]) =>
      new Set(
        range.flatMap(fact => (fact.kind === 'requested' && fact.hop === 0 ? [JSON.stringify(fact.operation)] : [])),
      )
    expect(facts.filter(({ kind }) => kind === 'chosen').length).toBeGreaterThan(2)
    for (const operation of operationsIn(facts.slice(0, at)))
      expect(operation).toMatch(/"key":"[xy]".*"readQuorum":3,"writeQuorum":3/)
    for (const operation of operationsIn(facts.slice(at)))
      expect(operation).toMatch(/"key":"[xy]2".*"readQuorum":1,"writeQuorum":5|"key":"[xy]"/)
  })

  test('causes no severe violation if the quorums overlap before and after', () => {
    for (const seed of seedsUpTo(sampleSize({ test: 12, soak: 100 })))
      for (const [first, then] of [
        [
          [5, 1],
          [1, 5],
        ],
        [
          [1, 5],
          [5, 1],
        ],
      ] as const)
        expect(
          runWithQuorumChange(seed, { first: [...first], then: [...then] }).filter(
            fact => fact.kind === 'violated' && fact.severity === 'severe',
          ),
          `seed ${seed}`,
        ).toEqual([])
  })
})
