import { expect, test } from 'vitest'
import { resolveSelectors } from '#shared/chaos/targets.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import { oneWay } from '#shared/faults/network/one-way.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'

const ids = ['A', 'B', 'C', 'D', 'E']
const list = (value: unknown): string[] => value as string[]

test('removes the only node at one end of a link fault from the other end, selecting the same links', () => {
  let overlapped = 0
  for (let seed = 1; seed <= 100; seed++) {
    const pick = (what: string, min: number, max: number): number => drawBetween(seed, what, 0, 0, min, max)
    for (const [from, to] of [
      ['any', 'half'],
      ['half', 'any'],
    ] as const) {
      const cast = { ids, leader: 'A', pick }
      const raw = [from, to].map(word => list(resolveSelectors(oneWay, { from: [word], to: ['all'] }, cast)['from']))
      const now = resolveSelectors(oneWay, { from: [from], to: [to] }, cast)
      const links = (ends: readonly unknown[]): string[] =>
        list(ends[0]).flatMap(one => list(ends[1]).flatMap(other => (one === other ? [] : [`${one}${other}`])))
      expect(links([now['from'], now['to']])).toEqual(links(raw))
      if (list(raw[0]).some(one => list(raw[1]).includes(one))) overlapped++
      expect(list(now['from']).filter(one => list(now['to']).includes(one))).toEqual([])
    }
  }
  expect(overlapped).toBeGreaterThan(20)
})

test('resolves a role selector to its nodes, and accepts it only in a mission with that role', () => {
  const roles = { A: 'till', B: 'till', C: 'bank', D: 'till', E: 'till' }
  const pick = (_what: string, _min: number, max: number): number => max
  expect(resolveSelectors(oneWay, { from: ['bank'], to: ['any-till'] }, { ids, leader: 'A', roles, pick })).toEqual({
    from: ['C'],
    to: ['E'],
  })
  const steps = [{ do: 'fault', atMs: 0, type: 'crash', params: { nodes: ['bank'] }, durationMs: 5_000 }]
  const fits = (missionId: string): boolean =>
    parsePlan(JSON.stringify({ format: 'netsplit-plan/1', title: 'The bank', missionId, seed: null, steps })).ok
  expect(['exactly-once', 'election'].map(fits)).toEqual([true, false])
})
