// All puzzles, in the order in which they are played.

import type { Puzzle, Series } from './puzzle.ts'
import { brokenPromise } from './series/broken-promise.ts'
import { causalOrder } from './series/causal-order.ts'
import { doubleCharge } from './series/double-charge.ts'
import { doubleVote } from './series/double-vote.ts'
import { earlyAck } from './series/early-ack.ts'
import { falseSuspicion } from './series/false-suspicion.ts'
import { figure8 } from './series/figure-8.ts'
import { gcPause } from './series/gc-pause.ts'
import { lastWriteWins } from './series/last-write-wins.ts'
import { localRead } from './series/local-read.ts'
import { noForgiveness } from './series/no-forgiveness.ts'
import { noFsync } from './series/no-fsync.ts'
import { noWriteBack } from './series/no-write-back.ts'
import { oldLeader } from './series/old-leader.ts'
import { staleRead } from './series/stale-read.ts'

/** The series of each chapter. The catalogue `puzzles/kit` has the chapters' names. */
export const chapters = {
  quorums: [staleRead],
  heartbeats: [falseSuspicion, noForgiveness],
  clocks: [lastWriteWins, causalOrder],
  election: [oldLeader],
  retries: [doubleCharge],
  locks: [gcPause],
  votes: [doubleVote],
  durability: [noFsync, noWriteBack],
  paxos: [brokenPromise],
  raft: [earlyAck, localRead, figure8],
} satisfies { [chapter: string]: readonly Series[] }

export const allSeries: readonly Series[] = Object.values(chapters).flat()

/** All puzzles in order, without their fixed versions. */
export const puzzles: readonly Puzzle[] = allSeries.flatMap(series => series.puzzles)

export const findPuzzle = (id: string): Puzzle | undefined => puzzles.find(puzzle => puzzle.id === id)

export const findSeries = (puzzleId: string): Series | undefined =>
  allSeries.find(series => series.puzzles.some(({ id }) => id === puzzleId))
