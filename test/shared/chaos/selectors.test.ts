import { expect, test } from 'vitest'
import { toFaultInput } from '#shared/chaos/plan-runner.ts'
import { resolveSelectors } from '#shared/chaos/selectors.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import { oneWay } from '#shared/faults/network/one-way.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import { missions } from '#shared/missions/index.ts'

const ids = ['A', 'B', 'C', 'D', 'E']
const list = (value: unknown): string[] => value as string[]

test('removes the only node at one end of a link fault from the other end, selecting the same links', () => {
  let overlapped = 0
  for (let seed = 1; seed <= 100; seed++) {
    const pick = (purpose: string, min: number, max: number): number => drawBetween(seed, purpose, 0, 0, min, max)
    for (const [from, to] of [
      ['any', 'half'],
      ['half', 'any'],
    ] as const) {
      const context = { ids, leader: 'A', pick }
      const raw = [from, to].map(selector =>
        list(resolveSelectors(oneWay, { from: [selector], to: ['all'] }, context)['from']),
      )
      const resolved = resolveSelectors(oneWay, { from: [from], to: [to] }, context)
      const links = (ends: readonly unknown[]): string[] =>
        list(ends[0]).flatMap(node => list(ends[1]).flatMap(other => (node === other ? [] : [`${node}${other}`])))
      expect(links([resolved['from'], resolved['to']])).toEqual(links(raw))
      if (list(raw[0]).some(node => list(raw[1]).includes(node))) overlapped++
      expect(list(resolved['from']).filter(node => list(resolved['to']).includes(node))).toEqual([])
    }
  }
  expect(overlapped).toBeGreaterThan(20)
})

test('resolves a role selector to its nodes, and accepts it only in a mission with that role', () => {
  const roles = { A: 'till', B: 'till', C: 'bank', D: 'till', E: 'till' }
  const pick = (_purpose: string, _min: number, max: number): number => max
  expect(resolveSelectors(oneWay, { from: ['bank'], to: ['any-till'] }, { ids, leader: 'A', roles, pick })).toEqual({
    from: ['C'],
    to: ['E'],
  })
  const steps = [{ do: 'fault', atMs: 0, type: 'crash', params: { nodes: ['bank'] }, durationMs: 5_000 }]
  const fits = (missionId: string): boolean =>
    parsePlan(missions, JSON.stringify({ format: 'netsplit-plan/1', title: 'The bank', missionId, seed: null, steps }))
      .ok
  expect(['exactly-once', 'election'].map(fits)).toEqual([true, false])
})

test('`in-turn` names one node for 50 s, every node once before any node twice, and never A first', () => {
  const nodes = ['A', 'B', 'C', 'D', 'E']
  const nodeAt = (seed: number, atMs: number): string => {
    const step = { do: 'fault', atMs, type: 'crash', params: { nodes: ['in-turn'] }, durationMs: 1_000 } as const
    const world = { nowMs: atMs, faults: [], violations: {}, seed }
    return JSON.stringify(toFaultInput(step, `step${atMs}`, { world, ids: nodes, leader: 'A' }).params)
  }
  expect(nodeAt(1, 99_000)).toBe(nodeAt(1, 50_000))
  expect(new Set(nodes.map((_, turn) => nodeAt(1, turn * 50_000))).size).toBe(5)
  const firstNodes = new Set(Array.from({ length: 40 }, (_, seed) => nodeAt(seed, 0)))
  expect(firstNodes).toEqual(new Set(nodes.slice(1).map(node => JSON.stringify({ nodes: [node] }))))
})
