import { describe, expect, test } from 'vitest'
import { SHEET_IDS } from '#shared/lesson/sheets/ids.ts'
import { readings } from '#shared/lesson/reading/list.ts'
import { missionTopics, topics } from '#shared/lesson/topics.ts'
import { missionRegistry } from '#shared/missions/registry.ts'
import { allSeries, harder, seriesByTopic, topicIdOfPuzzle } from '#shared/puzzles/registry.ts'
import { texts as cardIndex } from '#text/lesson/card-index'
import { texts as headings } from '#text/lesson/topics'

const ids = topics.map(({ id }) => id)

describe('the table of topics', () => {
  test('has the ids of the catalogue of names', () => expect(ids.toSorted()).toEqual(Object.keys(headings).toSorted()))

  test('has the missions of their registry, in the same order', () =>
    expect(Object.keys(missionRegistry)).toEqual(missionTopics.map(({ id }) => id)))

  test("has the topics of the puzzles' registry, in the same order", () =>
    expect(Object.keys(seriesByTopic)).toEqual(ids))

  test('has every concept card once', () =>
    expect(topics.flatMap(({ cards }) => cards).toSorted()).toEqual(Object.keys(cardIndex).toSorted()))

  test('has every worksheet once', () =>
    expect(topics.flatMap(({ sheet }) => sheet ?? []).toSorted()).toEqual(SHEET_IDS.toSorted()))

  test('gives every mission a concept card', () =>
    expect(missionTopics.filter(({ cards }) => cards.length === 0)).toEqual([]))

  test('has the topics of the reading list, in the same order', () =>
    expect([...new Set(readings.map(({ topicId }) => topicId))]).toEqual(ids))

  test('begins each lesson with a puzzle of its own topic', () =>
    expect(topics.filter(({ id, lessonPuzzle }) => topicIdOfPuzzle(lessonPuzzle) !== id)).toEqual([]))
})

describe('the series of puzzles', () => {
  test('are each in one topic, and offered once', () => {
    const listed = Object.values(seriesByTopic).flat()
    expect(listed.map(series => allSeries.filter(other => other === series).length)).toEqual(allSeries.map(() => 1))
  })

  test('are offered with the harder ones of Quorums just before Raft', () => {
    const offered = allSeries
      .slice(allSeries.indexOf(harder.series[0]!))
      .map(({ puzzles }) => topicIdOfPuzzle(puzzles[0]!.id))
    expect(offered.slice(0, 2)).toEqual(['quorum-store', 'replicated-log'])
  })
})
