import { expect, test } from 'vitest'
import type { Self } from '#shared/missions/logical-clocks/state.ts'
import { missions } from '#shared/missions/index.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { playWithStudents } from '../../review/debrief/students.ts'

test('a compare request keeps its two operations while the log grows', tierOf('logical-clocks'), () => {
  const mission = missions['logical-clocks']!
  const byRequest = new Map<number, { commands: Set<string>; logLengths: Set<number> }>()
  playWithStudents(mission, {
    seed: 1,
    seats: [0],
    mistakePercent: 'idle',
    onFact({ atMs }, sim) {
      const self = sim.self(0)
      const request = self.requests.find(({ operation }) => operation.kind === 'compare')
      if (request === undefined || atMs < 30_000 || sim.world.nodes[0]?.isUp !== true) return
      const seen = byRequest.get(request.n) ?? { commands: new Set(), logLengths: new Set() }
      seen.commands.add(mission.view.describeRequest(self, request))
      seen.logLengths.add((self as Self).disk.log.length)
      byRequest.set(request.n, seen)
    },
  })
  expect([...byRequest.values()].some(({ logLengths }) => logLengths.size > 1)).toBe(true)
  expect([...byRequest.values()].filter(({ commands }) => commands.size > 1)).toEqual([])
})
