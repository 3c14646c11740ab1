import { expect, test } from 'vitest'
import { classMinutes, nextStop, stopsIn } from '#client/model/course/ready-courses.ts'
import type { Course } from '#client/model/course/ready-courses.ts'
import { eight, fourteen } from './planned.ts'

test('an hour is the first lesson, three weeks are nine classes, and a term is all', () => {
  expect(stopsIn(fourteen, 'hour').map(classMinutes)).toEqual([60])
  expect(stopsIn(fourteen, 'weeks').map(classMinutes)).toEqual([60, 50, 50, 50, 50, 50, 50, 50, 50])
  expect(stopsIn(fourteen, 'term')).toEqual(fourteen)
})

test('a class whose mission does not exist is left out, and no later one moves up', () => {
  const stops = fourteen.filter(({ id }) => id !== 'lease')
  expect(stopsIn(stops, 'weeks')).toEqual(eight)
})

test.each<[Course, string[], string | undefined]>([
  ['term', [], 'quorum-store'],
  ['term', ['quorum-store', 'heartbeat'], 'logical-clocks'],
  ['term', ['election', 'no-longer-here'], 'quorum-store'],
  ['weeks', ['quorum-store'], 'heartbeat'],
  ['hour', ['quorum-store'], undefined],
])('in the course %s, after %j, the next is %s', (course, played, next) => {
  expect(nextStop(fourteen, { course, played: new Set(played) })?.id).toBe(next)
})
