import '../boot/polyfills.ts'
import { futuresOf } from '#shared/fork/futures.ts'
import { originOf } from '#shared/fork/run.ts'
import type { PlayedRound } from '#shared/fork/run.ts'
import type { ForkPlan } from '#shared/fork/change.ts'
import { missions } from '#shared/missions/registry.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'

/** Plays futures beside the page: it is given a round once, and then asked for some futures of a fork at a time. */

export type ToWorker =
  | { kind: 'round'; round: PlayedRound }
  | { kind: 'run'; id: number; plan: ForkPlan; futures: readonly number[] }
/** `broken`: the claims that each of those futures breaks, in their order; `error`: why it could not be played. */
export type FromWorker = { id: number; broken: string[][]; error: null } | { id: number; broken: null; error: string }

/** Forks in readiness: a fork is asked for a few futures at a time, and a few forks in turn. */
const READY_MAX = 8

let round: { round: PlayedRound; mission: Promise<Scenario> } | null = null
const ready = new Map<string, (n: number) => string[]>()

async function missionNamed(id: string): Promise<Scenario> {
  const mission = missions[id]
  if (mission === undefined) throw new Error(`there is no mission ${id}`)
  return mission.en()
}

async function readyFor(plan: ForkPlan): Promise<(n: number) => string[]> {
  const key = JSON.stringify(plan)
  const known = ready.get(key)
  if (known !== undefined) return known
  if (round === null) throw new Error('a round comes first')
  const made = futuresOf(originOf(await round.mission, round.round, plan.atMs), plan)
  if (ready.size >= READY_MAX) ready.clear()
  ready.set(key, made)
  return made
}

async function answer(asked: Extract<ToWorker, { kind: 'run' }>): Promise<FromWorker> {
  try {
    return { id: asked.id, broken: asked.futures.map(await readyFor(asked.plan)), error: null }
  } catch (error) {
    return { id: asked.id, broken: null, error: error instanceof Error ? error.message : String(error) }
  }
}

addEventListener('message', ({ data }: MessageEvent<ToWorker>) => {
  if (data.kind === 'run') {
    void answer(data).then(told => postMessage(told))
    return
  }
  round = { round: data.round, mission: missionNamed(data.round.recording.header.scenario) }
  ready.clear()
})
