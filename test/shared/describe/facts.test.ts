import { describe, expect, test } from 'vitest'
import { formatBody, describeFact } from '#shared/describe/facts.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { possibleFactKinds } from '../missions/fact-kinds.ts'
import { sampledMissions, thresholds } from '../../missions.ts'
import { sampleSize } from '../../sample-sizes.ts'

/** Returns facts from runs with random faults, grouped by kind. */
function factsByKind(id: string): Map<string, Fact[]> {
  const mission = missions[id]
  if (mission === undefined) throw new Error(`no mission ${id}`)
  const kinds = new Map<string, Fact[]>()
  for (const rules of ['good', ...Object.keys(mission.protocol.misconceptions)]) {
    for (let seed = 1; seed <= sampleSize({ test: 2, soak: 6 }); seed++) {
      playHeadlessRound(
        mission,
        { seed, nodes: mission.setup.nodes.defaultCount, durationMs: 300_000, rules, chaos: 'random' },
        fact => {
          const list = kinds.get(fact.kind) ?? []
          if (list.length < 400) list.push(fact)
          kinds.set(fact.kind, list)
        },
      )
    }
  }
  return kinds
}

describe.each(Object.keys(sampledMissions))('mission %s', id => {
  const kinds = factsByKind(id)
  const mission = missions[id]
  if (mission === undefined) throw new Error(`no mission ${id}`)

  test('runs with random faults produce facts of nearly every kind', () => {
    expect([...kinds.keys()]).toEqual(
      expect.arrayContaining(
        possibleFactKinds(mission, [
          'requested',
          'sent',
          'delivered',
          'lost',
          'acted',
          'stored',
          'timer',
          'replied',
          'crashed',
          'restarted',
          'paused',
          'resumed',
          'fault-started',
          'fault-ended',
          'violated',
          'ended',
        ]).filter(kind => !thresholds.factKindsAbsent(id).includes(kind)),
      ),
    )
  })

  const described = [...kinds.values()].flat().map(fact => ({ fact, sentence: describeFact(fact, mission) }))

  test('describes every fact as a capitalised sentence with a full stop and no raw data', () => {
    expect(
      described.filter(
        ({ sentence }) => !/^"?[A-Z].*\.$/.test(sentence) || /undefined|null|\[object|[{}]|NaN/.test(sentence),
      ),
    ).toEqual([])
  })

  test('names the node at which the fact happened', () => {
    const ofNodes = described.filter(({ fact }) => fact.node !== null && fact.kind !== 'violated')
    expect(ofNodes.length).toBeGreaterThan(100)
    expect(ofNodes.filter(({ fact, sentence }) => !new RegExp(`\\b${fact.node}\\b`).test(sentence))).toEqual([])
  })
})

test('describes direct, redirected, queued and dequeued requests with their node and operation', () => {
  const election = missions['election'] as Mission
  const fact = (kind: 'asked' | 'requested', because: number[], hop = 0): Fact =>
    ({
      n: 9,
      atMs: 1,
      kind,
      node: kind === 'asked' ? null : 'C',
      to: 'C',
      request: 'c0/1',
      client: 0,
      local: 1,
      hop,
      operation: { kind: 'request', id: 1_004 },
      deadlineAtMs: 9,
      before: [],
      because,
    }) as unknown as Fact
  expect(
    [fact('requested', []), fact('requested', [], 1), fact('asked', []), fact('requested', [8])].map(item =>
      describeFact(item, election),
    ),
  ).toEqual([
    'Client 1 asks C: request 1004.',
    'Client 1, redirected, asks C: request 1004.',
    'Client 1 asks C: request 1004. It has to wait.',
    'C handles the request of client 1: request 1004.',
  ])
})

test('formats a body as its kind followed by its fields', () => {
  expect(formatBody({ kind: 'request', id: 1_004 } as { kind: string })).toBe('request id 1004')
})
