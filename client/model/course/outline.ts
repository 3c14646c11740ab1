// All items of the course, in order. This module loads all puzzles, so a round imports it on demand.

import { topics } from '#shared/lesson/topics.ts'
import type { Topic } from '#shared/lesson/topics.ts'
import type { Puzzle, Series } from '#shared/puzzles/puzzle.ts'
import { findSeries, harder, seriesByTopic, topicIdOfPuzzle } from '#shared/puzzles/registry.ts'
import { fail } from '#shared/sim/model/assert.ts'
import { texts } from '#text/course'
import type { Progress } from '../../storage/progress.ts'
import { challengeOf, isFinished, isPostponed, listRounds } from './items.ts'
import type { CourseItem } from './items.ts'

function itemsOfSeries(series: Series): CourseItem[] {
  const { puzzles, fixed } = series
  const flags = harder.series.includes(series) && ({ isPostponed: true } as const)
  const last = puzzles.at(-1) ?? fail('a series has no puzzle')
  const topicId = topicIdOfPuzzle(last.id) ?? fail(`${last.id} has no topic`)
  return [
    ...puzzles.map((puzzle): CourseItem => ({ kind: 'puzzle', id: puzzle.id, topicId, puzzle, ...flags })),
    { kind: 'ending', id: `${last.id}:ending`, topicId, puzzle: fixed.find(({ id }) => id === last.id) ?? last },
  ]
}

const itemsAt = ({ id, hasMission, hasTwoRounds, hasChallenge }: Topic): CourseItem[] => [
  ...(seriesByTopic[id] ?? []).filter(series => !harder.series.includes(series)).flatMap(itemsOfSeries),
  ...(hasMission ? listRounds(id, hasTwoRounds ? ['guided', 'unguided'] : ['unguided']) : []),
  ...(hasChallenge ? [challengeOf(id)] : []),
  ...(id === harder.afterTopic ? harder.series.flatMap(itemsOfSeries) : []),
]

/** The items in the order of Continue. Optional rounds are not among them. */
export const courseItems: readonly CourseItem[] = topics.flatMap(itemsAt)

/** Returns the item that ends a puzzle's series. */
export const endingOf = ({ id }: Puzzle): CourseItem =>
  courseItems.find(item => item.kind === 'ending' && findSeries(item.puzzle.id) === findSeries(id)) ??
  fail(`the course has no puzzle ${id}`)

export interface Step {
  kind: 'break' | 'play' | 'challenge'
  items: readonly CourseItem[]
}

/** Returns the steps that a topic has. */
export function stepsOf(topicId: string): Step[] {
  const items = courseItems.filter(item => item.topicId === topicId)
  const steps: Step[] = [
    { kind: 'break', items: items.filter(({ kind }) => kind === 'puzzle') },
    { kind: 'play', items: items.filter(({ kind }) => kind === 'round') },
    { kind: 'challenge', items: items.filter(({ kind }) => kind === 'challenge') },
  ]
  return steps.filter(step => step.items.length > 0)
}

/** Returns the sentence that a topic is finished, or null if more than its postponed puzzles is left. */
export function describeTopicEnd(topicId: string, progress: Progress): string | null {
  const open = stepsOf(topicId).flatMap(({ items }) => items.filter(item => !isFinished(item, progress)))
  if (open.length === 0) return texts.end.topic
  return open.every(isPostponed) ? texts.end.topicButHarder : null
}
