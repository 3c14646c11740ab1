import { expect, test } from 'vitest'
import { nextMission } from '#client/model/course/progress.ts'
import { fourteenStops } from './stop-fixtures.ts'

test.each<[string[], string | undefined]>([
  [[], 'quorum-store'],
  [['quorum-store', 'heartbeat'], 'logical-clocks'],
  [['election', 'no-longer-here'], 'quorum-store'],
  [fourteenStops.map(({ id }) => id), undefined],
])('after %j, the next mission is %s', (played, next) => {
  expect(nextMission(fourteenStops, { played: new Set(played) })?.id).toBe(next)
})
