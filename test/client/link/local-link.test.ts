import { expect, test } from 'vitest'
import { createLocalConnection } from '#client/link/room/local-connection.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import { LEVELS } from '#shared/sim/model/types.ts'

test.each(LEVELS)('solo practice at %s sends metrics at the end, and earlier only at L3', async level => {
  const mission = missions['election']!
  const settings = createSettings(mission, 7, 3, 6_000_000, level, ['student', 'bot', 'bot'])
  const updates: string[] = []
  const link = createLocalConnection(
    { mission, seed: 7, settings, steps: [], seat: 0, name: 'Ann', cluster: 'Practice' },
    {
      metrics: () => {
        updates.push(link.sim.world.ended ? 'at the end' : 'before')
      },
    },
    () => undefined,
  )
  await Promise.resolve()
  link.end()
  link.close()
  expect(updates).toEqual(level === 'L3' ? ['before', 'at the end'] : ['at the end'])
})
