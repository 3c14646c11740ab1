import { describe, expect, test } from 'vitest'
import { newClass } from '#shared/classroom/class-record.ts'
import { missionRegistry, courseStops } from '#shared/missions/registry.ts'

test('the course begins as the lesson does, and so does a new class', () => {
  expect(courseStops.slice(0, 3).map(({ id }) => id)).toEqual(['quorum-store', 'heartbeat', 'logical-clocks'])
  expect(newClass('A class').setUp.scenario).toBe('quorum-store')
})

describe.each(courseStops)('the place of $id', stop => {
  test('is a class of its own, after all that it needs', () => {
    expect(courseStops.filter(other => other.classNumber === stop.classNumber)).toEqual([stop])
    const before = courseStops.slice(0, courseStops.indexOf(stop)).map(({ id }) => id)
    expect(stop.needs.filter(id => !before.includes(id))).toEqual([])
  })

  test.each(['en', 'es'] as const)('asks what its title asks, in %s', async language => {
    expect(stop[language].question).toBe((await missionRegistry[stop.id]![language]()).title)
  })
})
