import { expect, test } from 'vitest'
import type { ClusterInfo } from '#shared/sim/model/invariant.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { mission } from './node.ts'

test('recovery time counts from the heal, and only while a request is pending', () => {
  const recovery = mission.scoring.metrics['recovery']!
  const state = recovery.init({} as ClusterInfo)
  for (const fact of [
    { kind: 'fault-started', fault: 'f', atMs: 0 },
    { kind: 'requested', client: 0, atMs: 1_000 },
    { kind: 'fault-ended', fault: 'f', atMs: 10_000 },
    { kind: 'expired', client: 0, atMs: 12_000 },
    { kind: 'requested', client: 1, atMs: 50_000 },
    { kind: 'replied', client: 1, atMs: 55_000 },
    { kind: 'requested', client: 0, atMs: 60_000 },
  ])
    recovery.fold(state, fact as unknown as Fact)
  expect(recovery.value(state, 90_000)).toBe(7_000)
})
