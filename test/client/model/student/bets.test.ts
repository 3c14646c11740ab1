import { expect, test } from 'vitest'
import { createBetScheduler } from '#client/model/student/bets.ts'
import { createScriptedNode } from '#shared/analysis/scripted-node.ts'
import { missions } from '#shared/missions/index.ts'

test('a student who waits on every card is offered a bet within seconds, and the next one 15 s later', () => {
  const mission = missions['heartbeat']!
  const { self } = createScriptedNode(mission)
  const scheduler = createBetScheduler(mission, 0, () => 90_000)
  const seconds = Array.from({ length: 20 }, (_, second) => second)
  expect(seconds.filter(second => scheduler.update('L2', self, 1_000 * second, true) === 'bet')).toEqual([4, 19])
})
