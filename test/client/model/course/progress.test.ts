import { expect, test } from 'vitest'
import { classMinutes, nextMission, missionsInCourse } from '#client/model/course/progress.ts'
import type { Course } from '#client/model/course/progress.ts'
import { eightStops, fourteenStops } from './stop-fixtures.ts'

test('an hour has one class, three weeks have nine, and a term has all', () => {
  expect(missionsInCourse(fourteenStops, 'hour').map(classMinutes)).toEqual([60])
  expect(missionsInCourse(fourteenStops, 'weeks').map(classMinutes)).toEqual([60, 50, 50, 50, 50, 50, 50, 50, 50])
  expect(missionsInCourse(fourteenStops, 'term')).toEqual(fourteenStops)
})

test('omits a class without a mission and does not move later ones up', () => {
  const stops = fourteenStops.filter(({ id }) => id !== 'lease')
  expect(missionsInCourse(stops, 'weeks')).toEqual(eightStops)
})

test.each<[Course, string[], string | undefined]>([
  ['term', [], 'quorum-store'],
  ['term', ['quorum-store', 'heartbeat'], 'logical-clocks'],
  ['term', ['election', 'no-longer-here'], 'quorum-store'],
  ['weeks', ['quorum-store'], 'heartbeat'],
  ['hour', ['quorum-store'], undefined],
])('in the course %s, after %j, the next stop is %s', (course, played, next) => {
  expect(nextMission(fourteenStops, { course, played: new Set(played) })?.id).toBe(next)
})
