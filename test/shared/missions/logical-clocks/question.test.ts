import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { playWithStudents } from '../../debrief/students.ts'

test('"which came first?" keeps its two operations while the book grows', () => {
  const mission = missions['logical-clocks']!
  const asked = new Map<number, { commands: Set<string>; books: Set<string> }>()
  playWithStudents(mission, {
    seed: 1,
    seats: [0],
    mistakePercent: 'idle',
    onFact({ atMs }, sim) {
      const self = sim.self(0)
      const request = self.requests.find(({ operation }) => operation.kind === 'compare')
      if (request === undefined || atMs < 30_000 || sim.world.nodes[0]?.isUp !== true) return
      const seen = asked.get(request.n) ?? { commands: new Set(), books: new Set() }
      seen.commands.add(mission.describeRequest(self, request).command)
      seen.books.add(mission.view(self).role)
      asked.set(request.n, seen)
    },
  })
  expect([...asked.values()].some(({ books }) => books.size > 1)).toBe(true)
  expect([...asked.values()].filter(({ commands }) => commands.size > 1)).toEqual([])
})
