import { describe, expect, test } from 'vitest'
import { newClass } from '#shared/classroom/class-record.ts'
import { missionRegistry, courseEntries } from '#shared/missions/registry.ts'

test('the course begins as the lesson does, and so does a new class', () => {
  expect(courseEntries.slice(0, 3).map(({ id }) => id)).toEqual(['quorum-store', 'heartbeat', 'logical-clocks'])
  expect(newClass('A class').setUp.scenario).toBe('quorum-store')
})

describe.each(courseEntries)('the place of $id', stop => {
  test('is a class of its own, after all that it needs', () => {
    expect(courseEntries.filter(other => other.classNumber === stop.classNumber)).toEqual([stop])
    const before = courseEntries.slice(0, courseEntries.indexOf(stop)).map(({ id }) => id)
    expect(stop.needs.filter(id => !before.includes(id))).toEqual([])
  })

  test.each(['en', 'es'] as const)('asks what its title asks, in %s', async language => {
    expect(stop[language].question).toBe((await missionRegistry[stop.id]![language]()).title)
  })
})
