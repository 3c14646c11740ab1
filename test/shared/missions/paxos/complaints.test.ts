import { describe, expect, test } from 'vitest'
import type { Gate } from '#shared/missions/paxos/state.ts'
import { workload } from '#shared/missions/paxos/workload.ts'

/** Returns a request for north that got `value`. */
const got = (flight: number, value: Gate, claim: 'first' | 'only' = 'first') =>
  ({
    n: 1,
    node: 'A',
    operation: { kind: 'assign-gate', flight, requestedValue: 'north', claim },
    reply: { kind: 'gate-assigned', flight, value },
    startedMs: 0,
    endedMs: 0,
  }) as const

describe('a client of paxos', () => {
  test.each([
    ['complains about two gates for one flight', [got(1, 'south'), got(1, 'north')], 'twoGates'],
    ['accepts two gates for two flights', [got(1, 'south'), got(2, 'north')], undefined],
    ['accepts a gate that a rival may have wanted', [got(1, 'west')], undefined],
    ['complains about another gate if it alone has asked', [got(1, 'west', 'only')], 'unwantedGate'],
  ])('%s', (_name, history, code) => expect(workload.findAnomaly?.(history)?.code).toBe(code))
})
