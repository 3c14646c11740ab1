// The things that a student alone plays, when each is finished, and where Continue leads.

import { findTopic } from '#shared/lesson/topics.ts'
import type { Puzzle } from '#shared/puzzles/puzzle.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { RoundStage } from '#shared/sim/model/types.ts'
import { roundId } from '../../storage/progress.ts'
import type { Progress } from '../../storage/progress.ts'
import { formatAddress } from '../puzzle/address.ts'

interface PuzzleItem {
  /** An `ending` is what follows the last win of a series: its fix, if it has one, and the name of its anomaly. */
  kind: 'puzzle' | 'ending'
  id: string
  topicId: string
  puzzle: Puzzle
  /** Set if Continue offers the puzzle later than the rest of its topic. */
  isPostponed?: true
}

export interface RoundItem {
  kind: 'round'
  id: string
  topicId: string
  stage: RoundStage
  /** The start position of a topic's final round. */
  position?: string
  /** Whether no other round comes before it in its topic. */
  isFirst: boolean
}

interface ChallengeItem {
  kind: 'challenge'
  id: string
  topicId: string
}

export type CourseItem = PuzzleItem | RoundItem | ChallengeItem

/** Returns a topic's rounds: one for each of the `selfPaced` stages, and then its final round if it has one. */
export function listRounds(topicId: string, selfPaced: readonly RoundStage[]): RoundItem[] {
  const position = findTopic(topicId)?.finalPosition
  const rounds: Pick<RoundItem, 'stage' | 'position'>[] = selfPaced.map(stage => ({ stage }))
  if (position !== undefined) rounds.push({ stage: 'unguided', position })
  return rounds.map((round, index) => ({
    kind: 'round',
    id: roundId(topicId, round.position ?? round.stage),
    topicId,
    ...round,
    isFirst: index === 0,
  }))
}

/** Returns the item of a topic's challenge. Progress of version 2.0 may have its id for any topic with a mission. */
export const challengeOf = (topicId: string): ChallengeItem => ({
  kind: 'challenge',
  id: roundId(topicId, 'challenge'),
  topicId,
})

/** Returns a mission's optional rounds: all start positions but that of its topic's final round. */
export const listOptionalRounds = ({ id, setup }: Mission): { position: string; title: string }[] =>
  Object.entries(setup.positions ?? {})
    .filter(([position]) => position !== findTopic(id)?.finalPosition)
    .map(([position, { title }]) => ({ position, title }))

/**
 * Returns an item's id, and the id of what it has replaced: a topic's only round has replaced the guided stage, and a
 * final round the challenge.
 */
function storedIdsOf(item: CourseItem): string[] {
  if (item.kind !== 'round') return [item.id]
  if (item.position !== undefined) return [item.id, challengeOf(item.topicId).id]
  return item.isFirst ? [item.id, roundId(item.topicId, 'guided')] : [item.id]
}

/** Returns the most stars in an item. */
export const starsOf = (item: CourseItem, { puzzles, rounds }: Progress): number =>
  'puzzle' in item ? (puzzles[item.puzzle.id]?.stars ?? 0) : Math.max(...storedIdsOf(item).map(id => rounds[id] ?? 0))

const STARS_TO_FINISH = { puzzle: 1, ending: 1, round: 2, challenge: 3 }

/** Returns how many more stars finish an item: a puzzle needs one, a round two, and a challenge three. */
export const countMissingStars = (item: CourseItem, progress: Progress): number =>
  Math.max(0, STARS_TO_FINISH[item.kind] - starsOf(item, progress))

export const isFinished = (item: CourseItem, progress: Progress): boolean => countMissingStars(item, progress) === 0

/** Returns how far an item is finished, from 0 to 1. */
export const finishedShareOf = (item: CourseItem, progress: Progress): number =>
  1 - countMissingStars(item, progress) / STARS_TO_FINISH[item.kind]

/** Tests whether Continue offers an item later than the rest of its topic. */
export const isPostponed = (item: CourseItem): boolean => item.kind === 'puzzle' && item.isPostponed === true

/** Returns the index of an item, or -1. A challenge that no longer exists has the place of its topic's last round. */
function placeOf(items: readonly CourseItem[], id: string): number {
  const index = items.findIndex(item => storedIdsOf(item).includes(id))
  if (index >= 0) return index
  return items.findLastIndex(({ kind, topicId }) => kind === 'round' && id === challengeOf(topicId).id)
}

/**
 * Returns where Continue leads: the first unfinished item after the one with `afterId`, or null at the end. It never
 * leads back, so that a student with few stars also reaches the end.
 *
 * Without `afterId` it goes on from the item that was played last, and returns to that item if it was left midway.
 */
export function findNext(items: readonly CourseItem[], progress: Progress, afterId?: string): CourseItem | null {
  const lastId = afterId ?? progress.lastPlayed ?? ''
  const index = placeOf(items, lastId)
  const last = items[index]
  const isOpen = (item: CourseItem): boolean => item.kind !== 'ending' && !isFinished(item, progress)
  const wasLeftMidway = afterId === undefined && !(lastId in progress.rounds)
  if (wasLeftMidway && last !== undefined && storedIdsOf(last).includes(lastId) && isOpen(last)) return last
  const rest = items.slice(index + 1)
  return rest[0]?.kind === 'ending' ? rest[0] : (rest.find(isOpen) ?? null)
}

/** Returns where Continue leads within a topic that the student has selected, or null if nothing in it is left. */
export function findNextInTopic(items: readonly CourseItem[], progress: Progress, topicId: string): CourseItem | null {
  const ahead = findNext(items, progress)
  const own = items.filter(item => item.topicId === topicId)
  return ahead?.topicId === topicId ? ahead : findNext(own, { ...progress, lastPlayed: null })
}

/** Returns the application path that opens an item. */
export function pathOf(item: CourseItem): string {
  if (item.kind === 'challenge') return `/challenge?mission=${item.topicId}`
  if (item.kind !== 'round') return `/puzzles${formatAddress(item.puzzle)}`
  const { topicId, stage, position } = item
  return `/solo?mission=${topicId}&${position === undefined ? `stage=${stage}` : `position=${position}`}`
}
