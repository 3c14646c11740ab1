// All puzzles, in the order in which they are played.

import type { Puzzle, Series } from './puzzle.ts'
import { brokenPromise } from './series/broken-promise.ts'
import { causalOrder } from './series/causal-order.ts'
import { doubleCharge } from './series/double-charge.ts'
import { doubleVote } from './series/double-vote.ts'
import { earlyAck } from './series/early-ack.ts'
import { falseSuspicion } from './series/false-suspicion.ts'
import { fanOut } from './series/fan-out.ts'
import { figure8 } from './series/figure-8.ts'
import { futureWrite } from './series/future-write.ts'
import { gcPause } from './series/gc-pause.ts'
import { lastWriteWins } from './series/last-write-wins.ts'
import { localRead } from './series/local-read.ts'
import { lostAdd } from './series/lost-add.ts'
import { movingShard } from './series/moving-shard.ts'
import { noForgiveness } from './series/no-forgiveness.ts'
import { noFsync } from './series/no-fsync.ts'
import { noWriteBack } from './series/no-write-back.ts'
import { oldLeader } from './series/old-leader.ts'
import { overdraft } from './series/overdraft.ts'
import { staleRead } from './series/stale-read.ts'
import { twoOrders } from './series/two-orders.ts'
import { halfTransfer, inDoubt } from './series/two-phase-commit.ts'

/** The series of each topic of `lesson/topics.ts`. That table is in a higher layer, so a test compares the orders. */
export const seriesByTopic: { readonly [topicId: string]: readonly Series[] } = {
  'quorum-store': [staleRead, noWriteBack, noFsync],
  heartbeat: [falseSuspicion, noForgiveness],
  'logical-clocks': [lastWriteWins, causalOrder],
  cap: [overdraft],
  election: [oldLeader, doubleVote],
  lease: [gcPause],
  'exactly-once': [doubleCharge],
  sharding: [movingShard],
  'latency-budget': [fanOut],
  'replicated-log': [earlyAck, localRead, figure8],
  paxos: [brokenPromise],
  'two-phase-commit': [halfTransfer, inDoubt],
  crdt: [lostAdd],
  truetime: [futureWrite],
  byzantine: [twoOrders],
}

/** The series that are too hard for their topic's place in the course, and the topic after which they are offered. */
export const harder: { series: readonly Series[]; afterTopic: string } = {
  series: [noFsync],
  afterTopic: 'latency-budget',
}

/** All series, in the order in which they are offered. */
export const allSeries: readonly Series[] = Object.entries(seriesByTopic).flatMap(([topicId, series]) => [
  ...series.filter(one => !harder.series.includes(one)),
  ...(topicId === harder.afterTopic ? harder.series : []),
])

/** All puzzles in order, without their fixed versions. */
export const puzzles: readonly Puzzle[] = allSeries.flatMap(series => series.puzzles)

export const findPuzzle = (id: string): Puzzle | undefined => puzzles.find(puzzle => puzzle.id === id)

export const findSeries = (puzzleId: string): Series | undefined =>
  allSeries.find(series => series.puzzles.some(({ id }) => id === puzzleId))

/** Returns the id of a puzzle's topic, which may differ from the mission whose protocol the puzzle runs. */
export const topicIdOfPuzzle = (puzzleId: string): string | undefined =>
  Object.entries(seriesByTopic).find(([, series]) => series.some(one => one === findSeries(puzzleId)))?.[0]
