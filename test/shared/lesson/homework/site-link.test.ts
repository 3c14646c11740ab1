import { describe, expect, test } from 'vitest'
import { formatSiteLink, gameVersionOf, parseSiteLink, parseSiteUrl } from '#shared/lesson/homework/site-link.ts'
import { taskOf } from './solved.ts'

describe('parseSiteUrl', () => {
  test.each([
    [' https://example.org/netsplit/ ', 'https://example.org/netsplit'],
    ['https://example.org/netsplit/index.html?lang=es', 'https://example.org/netsplit'],
    ['http://localhost:8000', 'http://localhost:8000'],
    ['example.org', null],
    ['javascript:alert(1)', null],
    ['https://ana:secret@example.org', null],
    [`https://example.org/${'a'.repeat(200)}`, null],
  ])('reads %s as %s', (text, url) => expect(parseSiteUrl(text)).toBe(url))
})

describe('a link to homework on a static site', () => {
  const task = taskOf('heartbeat', { sheets: ['detector', 'reflection'] })
  const title = 'Sistemas & redes, día 1'
  const { search } = new URL(formatSiteLink('https://example.org', task, title))

  test('carries the exercise, also with an added parameter', () =>
    expect(parseSiteLink(`${search}&utm_source=mail`)).toEqual({
      title,
      exercise: task.exercise,
      version: gameVersionOf(task.mission),
    }))

  test('is refused if it is truncated or altered', () => {
    expect(parseSiteLink(search.slice(0, -1))).toBeNull()
    expect(parseSiteLink(search.replace('nodes=', 'nodes=1'))).toBeNull()
  })
})

test("a link carries the class's own grading scale", () => {
  const scale = { points: { 'not-yet': 0, minimum: 1, target: 1.5, excellent: 2 }, thresholds: null }
  const { search } = new URL(formatSiteLink('https://example.org', taskOf('heartbeat'), '', scale))
  expect(parseSiteLink(search)?.scale).toEqual(scale)
  expect(parseSiteLink(search.replace('_1.5_', '_9_'))).toBeNull()
})

test("a link carries the student's role and the thresholds of the scale", () => {
  const points = { 'not-yet': 0, minimum: 1, target: 2, excellent: 3 }
  const scale = { points, thresholds: { minimum: 40, target: 60, excellent: 80 } }
  const { search } = new URL(formatSiteLink('https://example.org', taskOf('lease', { role: 'lock' }), '', scale))
  expect(parseSiteLink(search)).toMatchObject({ scale, exercise: { role: 'lock' } })
})
