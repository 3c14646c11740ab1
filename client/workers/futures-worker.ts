import '../boot/polyfills.ts'
import { createFutureRunner } from '#shared/fork/futures.ts'
import { forkOriginOf } from '#shared/fork/run.ts'
import type { PlayedRound } from '#shared/fork/run.ts'
import type { ForkPlan } from '#shared/fork/change.ts'
import { missionRegistry } from '#shared/missions/registry.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'

/** A worker that simulates the futures of forks. It receives a round once, then requests for batches of futures. */

export type ToWorker =
  | { kind: 'round'; round: PlayedRound }
  | { kind: 'run'; id: number; plan: ForkPlan; futures: readonly number[] }
/**
 * `violated` lists, for each requested future in order, the invariants that it violates. `error` says why the batch
 * failed.
 */
export type FromWorker = { id: number; broken: string[][]; error: null } | { id: number; broken: null; error: string }

/** Requests for a few forks arrive interleaved and in small batches, so their runners are cached. */
const READY_MAX = 8

let round: { round: PlayedRound; mission: Promise<Mission> } | null = null
const ready = new Map<string, (n: number) => string[]>()

async function missionNamed(id: string): Promise<Mission> {
  const mission = missionRegistry[id]
  if (mission === undefined) throw new Error(`there is no mission ${id}`)
  return mission.en()
}

async function readyFor(plan: ForkPlan): Promise<(n: number) => string[]> {
  const key = JSON.stringify(plan)
  const known = ready.get(key)
  if (known !== undefined) return known
  if (round === null) throw new Error('a round comes first')
  const made = createFutureRunner(forkOriginOf(await round.mission, round.round, plan.atMs), plan)
  if (ready.size >= READY_MAX) ready.clear()
  ready.set(key, made)
  return made
}

async function answer(request: Extract<ToWorker, { kind: 'run' }>): Promise<FromWorker> {
  try {
    return { id: request.id, broken: request.futures.map(await readyFor(request.plan)), error: null }
  } catch (error) {
    return { id: request.id, broken: null, error: error instanceof Error ? error.message : String(error) }
  }
}

addEventListener('message', ({ data }: MessageEvent<ToWorker>) => {
  if (data.kind === 'run') {
    void answer(data).then(response => postMessage(response))
    return
  }
  round = { round: data.round, mission: missionNamed(data.round.recording.header.scenario) }
  ready.clear()
})
