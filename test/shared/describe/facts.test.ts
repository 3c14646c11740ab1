import { expect, test } from 'vitest'
import { describeFact } from '#shared/describe/facts.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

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
    'Node C handles the request of client 1: request 1004.',
  ])
})
