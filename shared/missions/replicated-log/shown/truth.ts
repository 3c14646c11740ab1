import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { termAt } from '../log.ts'
import { isLeader } from '../state.ts'
import type { ReplicatedLog, Self, Spot } from '../types.ts'

/** What was the case in a cluster, for bets and for the reveal. Of a crashed node only the disk is read. */

export type Cluster = GlobalState<ReplicatedLog>

export const awake = ({ nodes }: Cluster): Self[] =>
  nodes.flatMap(({ self, state }) => (state === 'crashed' ? [] : self))

export const spotIn = ({ disk }: Self, index: number): Spot => ({ index, term: termAt(disk.log, index) ?? 0 })
export const has = ({ disk }: Self, { index, term }: Spot): boolean => termAt(disk.log, index) === term

/** How many logs have an entry. */
export const copiesIn = ({ nodes }: Cluster, spot: Spot): number => nodes.filter(({ self }) => has(self, spot)).length

/** The leader of the highest term that has one. */
export const leaderIn = (truth: Cluster): Self | undefined =>
  awake(truth)
    .filter(isLeader)
    .toSorted((a, b) => b.disk.term - a.disk.term)[0]

/** The last entry that any node knows to be committed. */
export function committedIn(truth: Cluster): Spot {
  const [first] = awake(truth).toSorted((a, b) => b.memory.commit - a.memory.commit)
  return first === undefined ? { index: 0, term: 0 } : spotIn(first, first.memory.commit)
}

/** How many entries at the end of a log another log lacks. */
export function lackedBy(other: Self, self: Self): number {
  let same = self.disk.log.length
  while (!has(other, spotIn(self, same))) same--
  return self.disk.log.length - same
}
