import { expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { createHarness } from '../sim/probe.ts'

/** Starts a fault of 10 s at time 0, extends it after 5 s, and returns when it ended within five minutes. */
function endTimesAfter(type: 'partition' | 'crash', byMs: number | null): number[] {
  const { sim, factsOfKind } = createHarness({ registry: faults, nodes: 3 })
  const params = type === 'crash' ? { nodes: ['A'] } : { side: ['A'] }
  sim.submit({ kind: 'fault', atMs: 0, id: 'f', type, params, durationMs: 10_000 })
  sim.submit({ kind: 'extend-fault', atMs: 5_000, id: 'f', byMs })
  sim.runUntil(300_000)
  return factsOfKind('fault-ended').map(({ atMs }) => atMs)
}

test.each([
  ['partition', 60_000, [70_000]],
  ['partition', null, []],
  ['crash', 60_000, [faults.crash.durationMsMax]],
  ['crash', null, [faults.crash.durationMsMax]],
] as const)('a %s that is extended by %s ms ends at %j', (type, byMs, endTimes) => {
  expect(endTimesAfter(type, byMs)).toEqual(endTimes)
})
