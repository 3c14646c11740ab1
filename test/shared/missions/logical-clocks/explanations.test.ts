import { expect, test } from 'vitest'
import { describeFact } from '#shared/describe/facts.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { entry } from './fixtures.ts'

const mission = missions['logical-clocks'] as Mission
const A1 = entry('A1', [1, 1, 0, 0])
const B1 = entry('B1', [4, 0, 4, 0])

test('the steps of a witness name the operation, its whole timestamp and what the disk holds', () => {
  const steps = [
    { kind: 'acted', action: { kind: 'create-operation', id: 'A1', timestamp: A1.timestamp }, message: null },
    { kind: 'acted', action: { kind: 'apply', message: 1, timestamp: [5, 2, 4, 0] }, message: 'B>A op B1 #1' },
    { kind: 'stored', disk: { log: [] } },
    { kind: 'stored', disk: { log: [A1, B1] } },
  ]
  expect(steps.map(step => describeFact({ node: 'A', ...step } as never, mission))).toEqual([
    'Node A creates A1 with timestamp 1 [1 0 0].',
    'Node A applies B1 with timestamp 5 [2 4 0].',
    "Node A's log on disk is empty.",
    "Node A's log on disk has 2 operations and ends with B1.",
  ])
})
