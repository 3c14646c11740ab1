// The things that a student alone plays, when each is finished, and where Continue leads.

import type { Puzzle } from '#shared/puzzles/puzzle.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { STAGES } from '#shared/sim/model/types.ts'
import type { Stage } from '#shared/sim/model/types.ts'
import { roundId } from '../../storage/progress.ts'
import type { Progress } from '../../storage/progress.ts'
import { formatAddress } from '../puzzle/address.ts'

interface PuzzleItem {
  /** An `ending` is what follows the last win of a series: its fix, if it has one, and the name of its anomaly. */
  kind: 'puzzle' | 'ending'
  id: string
  topicId: string
  puzzle: Puzzle
}

export interface RoundItem {
  kind: 'round'
  id: string
  topicId: string
  stage: Stage
  /** Whether no other self-paced round comes before it in its topic. */
  isFirst: boolean
}

export type CourseItem = PuzzleItem | RoundItem

/** Returns a topic's self-paced rounds, and then its challenge. */
export const listRounds = (topicId: string, selfPaced: readonly Stage[]): RoundItem[] =>
  [...selfPaced, 'challenge' as const].map((stage, index) => ({
    kind: 'round',
    id: roundId(topicId, stage),
    topicId,
    stage,
    isFirst: index === 0,
  }))

/** Returns a mission's optional challenges: the start positions that none of its stages uses. */
export const listOptionalChallenges = ({ setup, stages }: Mission): { position: string; title: string }[] =>
  Object.entries(setup.positions ?? {})
    .filter(([position]) => STAGES.every(stage => stages[stage].position !== position))
    .map(([position, { title }]) => ({ position, title }))

/** Returns the most stars in an item. A topic's only round also has those of the guided stage, which it replaced. */
export function starsOf(item: CourseItem, { puzzles, rounds }: Progress): number {
  if (item.kind !== 'round') return puzzles[item.puzzle.id]?.stars ?? 0
  return Math.max(rounds[item.id] ?? 0, item.isFirst ? (rounds[roundId(item.topicId, 'guided')] ?? 0) : 0)
}

/** Tests for a broken puzzle, two stars in a round, or a challenge's third star, which its goal earns. */
export const isFinished = (item: CourseItem, progress: Progress): boolean =>
  starsOf(item, progress) >= (item.kind !== 'round' ? 1 : item.stage === 'challenge' ? 3 : 2)

/**
 * Returns where Continue leads: the first unfinished item after the one with `afterId`, or null at the end. It never
 * leads back, so that a student with few stars also reaches the end.
 *
 * Without `afterId` it goes on from the item that was played last, and returns to that item if it was left midway.
 */
export function findNext(items: readonly CourseItem[], progress: Progress, afterId?: string): CourseItem | null {
  const index = items.findIndex(({ id }) => id === (afterId ?? progress.lastPlayed))
  const last = items[index]
  const isOpen = (item: CourseItem): boolean => item.kind !== 'ending' && !isFinished(item, progress)
  if (afterId === undefined && last !== undefined && isOpen(last) && !(last.id in progress.rounds)) return last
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
export const pathOf = (item: CourseItem): string =>
  item.kind === 'round' ? `/solo?mission=${item.topicId}&stage=${item.stage}` : `/puzzles${formatAddress(item.puzzle)}`
