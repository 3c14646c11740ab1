// A worker that counts the safe futures of a round's forks. It sends one response for each sample, in order.

import { countSafeFutures } from '#shared/review/story/safe-futures.ts'
import type { FutureSample } from '#shared/review/story/safe-futures.ts'
import { forkOriginOf } from '#shared/recording/fork/run.ts'
import type { PlayedRound } from '#shared/recording/fork/run.ts'
import { loadRecordedMission } from '#shared/puzzles/recorded-mission.ts'
import { fail } from '#shared/sim/model/assert.ts'

export interface FuturesRequest {
  round: PlayedRound
  samples: readonly FutureSample[]
}

export interface FuturesResponse {
  safeCount: number
}

export async function receive({ data: { round, samples } }: MessageEvent<FuturesRequest>): Promise<void> {
  const { missionId } = round.recording.header
  const mission = (await loadRecordedMission(missionId)) ?? fail(`there is no mission ${missionId}`)
  for (const sample of samples) {
    const safeCount = countSafeFutures(forkOriginOf(mission, round, sample.plan.atMs), sample)
    postMessage({ safeCount } satisfies FuturesResponse)
  }
}
