// A worker that simulates what-if continuations of a round. A fork branches off the round at some instant, and each of
// its futures is one numbered run from there. The worker receives the round once, then requests for batches of futures.

import { createFutureRunner } from '#shared/fork/futures.ts'
import { forkOriginOf } from '#shared/fork/run.ts'
import type { PlayedRound } from '#shared/fork/run.ts'
import type { ForkPlan } from '#shared/fork/change.ts'
import { missionRegistry } from '#shared/missions/registry.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

export type FuturesRequest =
  | { kind: 'round'; round: PlayedRound }
  | { kind: 'run'; id: number; plan: ForkPlan; futures: readonly number[] }
/**
 * `violated` lists, for each requested future in order, the invariants that it violates. `error` says why the batch
 * failed.
 */
export type FuturesResponse =
  | { id: number; violated: string[][]; error: null }
  | { id: number; violated: null; error: string }

/** Requests for a few forks arrive interleaved and in small batches, so their runners are cached. */
const CACHED_RUNNERS_MAX = 8

let round: { round: PlayedRound; mission: Promise<Mission> } | null = null
const runners = new Map<string, (n: number) => string[]>()

async function loadMission(id: string): Promise<Mission> {
  const mission = missionRegistry[id]
  if (mission === undefined) throw new Error(`there is no mission ${id}`)
  return mission.load()
}

async function getRunner(plan: ForkPlan): Promise<(n: number) => string[]> {
  const key = JSON.stringify(plan)
  const cached = runners.get(key)
  if (cached !== undefined) return cached
  if (round === null) throw new Error('a round comes first')
  const runner = createFutureRunner(forkOriginOf(await round.mission, round.round, plan.atMs), plan)
  if (runners.size >= CACHED_RUNNERS_MAX) runners.clear()
  runners.set(key, runner)
  return runner
}

async function handleRun(request: Extract<FuturesRequest, { kind: 'run' }>): Promise<FuturesResponse> {
  try {
    return { id: request.id, violated: request.futures.map(await getRunner(request.plan)), error: null }
  } catch (error) {
    return { id: request.id, violated: null, error: error instanceof Error ? error.message : String(error) }
  }
}

export function receive({ data }: MessageEvent<FuturesRequest>): void {
  if (data.kind === 'run') {
    void handleRun(data).then(response => postMessage(response))
    return
  }
  round = { round: data.round, mission: loadMission(data.round.recording.header.missionId) }
  runners.clear()
}
