import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { playRound } from '#shared/recording/play-headless.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import type { QuorumStore } from '#shared/missions/quorum-store/types.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Settings } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'

/**
 * R and W belong to the whole cluster. `quorum-before-ack` holds a node to the W with which its customer asked, not to
 * one that was set while the answer waited for the disk.
 */
const store = missions['quorum-store'] as Mission
const BEFORE = 3
const OTHER = 5

interface Round {
  sim: Simulation
  facts: Fact[]
}
const begin = (seed: number): Round => {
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
  // Three disks can take a write, no more.
  sim.submit({ kind: 'fault', atMs: 0, id: 'cut', type: 'partition', params: { side: ['D', 'E'] }, durationMs: null })
  return { sim, facts }
}
const click = ({ sim }: Round, action: { kind: string; [name: string]: string | number | boolean }): void =>
  sim.submit({ kind: 'act', atMs: sim.world.nowMs, seat: 0, action })

/**
 * A student's node that coordinates a write, up to when so many disks, its own among them, have told that they took it.
 */
function written(acks: number): { round: Round; request: string } {
  for (let seed = 1; seed <= 20; seed++) {
    const round = begin(seed)
    const { sim } = round
    for (let atMs = 100; atMs < 100_000; atMs += 100) {
      sim.runUntil(atMs)
      const self = sim.self(0)
      const under = (self.memory as QuorumStore['memory']).under
      const ids = sim.world.nodes[0]?.requestIds ?? {}
      for (const { n, operation } of self.requests) {
        const one = under[n]
        const request = ids[n] ?? ''
        if ((operation as QuorumStore['operation']).kind !== 'write') continue
        if (one === undefined) click(round, { kind: 'query', request, durable: true })
        else if (one.phase === 'query' && Object.keys(one.answers).length >= BEFORE) {
          // Or a third disk might have it, with its word still on the way.
          if (acks < BEFORE)
            sim.submit({
              kind: 'fault',
              atMs,
              id: 'third',
              type: 'partition',
              params: { side: ['C'] },
              durationMs: null,
            })
          click(round, { kind: 'store', request, durable: true })
        } else if (one.phase === 'store' && one.acks.length === acks) return { round, request }
      }
    }
  }
  throw new Error('no write came so far')
}

const blames = ({ facts }: Round): string[] =>
  facts.flatMap(fact =>
    fact.kind === 'breached' && fact.claim === 'quorum-before-ack'
      ? [store.invariants[fact.claim]?.sentence(fact.values) ?? '']
      : [],
  )

describe('quorum-before-ack', () => {
  test('does not blame who answered by the W with which the client asked, though a higher one is set before the answer has left', () => {
    const { round, request } = written(BEFORE)
    const { sim, facts } = round
    click(round, { kind: 'reply-ok', request })
    click(round, { kind: 'set-quorum', read: BEFORE, write: OTHER })
    sim.runUntil(sim.world.nowMs + 1_000)
    expect(facts.some(fact => fact.kind === 'replied' && fact.request === request)).toBe(true)
    expect(blames(round)).toEqual([])
  })

  test('blames who answers too soon, also if a lower W is set before the answer has left', () => {
    const { round, request } = written(2)
    const { sim } = round
    click(round, { kind: 'reply-ok', request })
    click(round, { kind: 'set-quorum', read: BEFORE, write: 1 })
    sim.runUntil(sim.world.nowMs + 1_000)
    expect(blames(round).join()).toMatch(/W was 3\.$/)
  })
})

/** What the bots of a mission leave to a student who sets numbers in the midst of a night of random faults. */
function changing(seed: number, own: { first: [number, number]; then: [number, number] }): Fact[] {
  const facts: Fact[] = []
  const { sim, inputs } = playRound(
    store,
    { seed, nodes: 5, durationMs: 240_000, rules: 'good', chaos: 'random', level: 'L3' },
    () => {},
  )
  const settings: Settings = { ...sim.world.settings, chosen: { read: own.first[0], write: own.first[1] } }
  const again = startSimulation({ mission: store, faults, sink: fact => facts.push(fact) }, seed, settings)
  const [read, write] = own.then
  let isSet = false
  for (const input of inputs) {
    if (!isSet && input.atMs > 90_000) {
      again.submit({ kind: 'act', atMs: 90_000, seat: 0, action: { kind: 'set-quorum', read, write } })
      isSet = true
    }
    again.submit(input)
  }
  return facts
}

describe('one R and W for the whole cluster', () => {
  test('what one node sets holds for all at once, and clients ask for keys that nobody has written yet', () => {
    const facts = changing(3, { first: [3, 3], then: [1, 5] })
    const at = facts.findIndex(({ kind }) => kind === 'chosen')
    const asked = (some: readonly Fact[]) =>
      new Set(
        some.flatMap(fact => (fact.kind === 'requested' && fact.hop === 0 ? [JSON.stringify(fact.operation)] : [])),
      )
    expect(facts.filter(({ kind }) => kind === 'chosen').length).toBeGreaterThan(2)
    for (const one of asked(facts.slice(0, at))) expect(one).toMatch(/"key":"[xy]".*"read":3,"write":3/)
    for (const one of asked(facts.slice(at))) expect(one).toMatch(/"key":"[xy]2".*"read":1,"write":5|"key":"[xy]"/)
  })

  test('numbers that overlap break nothing, also when they are turned round in the midst of a night', () => {
    for (const seed of seedsUpTo(sampleSize({ test: 12, soak: 500 })))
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
          changing(seed, { first: [...first], then: [...then] }).filter(
            fact => fact.kind === 'breached' && fact.severity === 'severe',
          ),
          `seed ${seed}`,
        ).toEqual([])
  })
})
