import { faults } from '../faults/index.ts'
import { inputsOf } from './format.ts'
import { assertCurrentVersion } from './header.ts'
import type { Checkpoint, ReplayResult } from './replay.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Input } from '../sim/model/inputs.ts'
import { createWorld } from '../sim/create-world.ts'
import { fail } from '../sim/model/assert.ts'
import { resumeSimulation } from '../sim/simulation.ts'
import type { SimulationDeps } from '../sim/assemble.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { SimMs } from '../sim/model/types.ts'
import type { World } from '../sim/model/world.ts'
import { partitionPoint } from '../util/collections.ts'

/** A recording with its mission. Without checkpoints, every seek backward starts at time 0. */
export type SeekableRound = Pick<ReplayResult, 'mission' | 'recording' | 'endMs'> &
  Partial<Pick<ReplayResult, 'checkpoints'>>

/** Returns the checkpoint before a round's first event. */
export function initialCheckpoint({ mission, recording }: Pick<SeekableRound, 'mission' | 'recording'>): Checkpoint {
  const { seed, settings } = recording.header
  return { atMs: 0, inputs: 0, world: JSON.stringify(createWorld(mission, seed, settings)) }
}

/** Returns a simulation that continues from a checkpoint. */
export const resumeAt = (deps: SimulationDeps, { world }: Checkpoint): Simulation =>
  resumeSimulation(deps, JSON.parse(world) as World)

/** Simulated time between yields. */
const SLICE_MS = 1_000

interface SeekPosition {
  sim: Simulation
  inputs: number
}

/**
 * Moves the simulation of a replayed round to any time. Moving forward continues the simulation. Moving backward or
 * far ahead restarts from the nearest checkpoint, so a seek costs about a thousand facts at most. Throws for an
 * earlier round.
 */
export class ReplaySeeker {
  readonly #replayed: SeekableRound
  readonly #checkpoints: readonly Checkpoint[]
  readonly #inputs: readonly Input[]
  #position: SeekPosition | null = null
  #onFact: ((fact: Fact) => void) | null = null

  constructor(replayed: SeekableRound) {
    assertCurrentVersion(replayed.mission, replayed.recording.header)
    this.#checkpoints = replayed.checkpoints ?? [initialCheckpoint(replayed)]
    this.#replayed = replayed
    this.#inputs = inputsOf(replayed.recording)
  }

  /** Seeks to `ms`, clamped to the round. The returned simulation is valid only until the next call. */
  seek(ms: SimMs): Simulation {
    const atMs = this.#clamp(ms)
    const checkpoint = findCheckpoint(this.#checkpoints, atMs)
    if (
      this.#position === null ||
      this.#position.sim.world.nowMs > atMs ||
      // Simulating a short way is cheaper than restoring a world.
      this.#position.sim.world.nowMs < checkpoint.atMs - SLICE_MS
    )
      this.#position = this.#restore(checkpoint)
    return this.#advance(this.#position, atMs)
  }

  /** Seeks to `atMs`, at most a simulated second per `next()`, and returns the state there. */
  *checkpointInSteps(atMs: SimMs): Generator<void, Checkpoint, void> {
    const nowMs = this.#position?.sim.world.nowMs ?? 0
    const startMs = Math.max(findCheckpoint(this.#checkpoints, atMs).atMs, nowMs <= atMs ? nowMs : 0)
    for (let ms = startMs + SLICE_MS; ms < atMs; ms += SLICE_MS) {
      this.seek(ms)
      yield
    }
    const world = JSON.stringify(this.seek(atMs).world)
    return { atMs, inputs: this.#position?.inputs ?? 0, world }
  }

  /**
   * Calls `read` at the instant at which a fact is emitted, before the step that it begins, and returns the result.
   * `read` must copy what it wants to retain. Throws if the round has no such fact.
   */
  readAt<T>({ n, atMs }: Pick<Fact, 'n' | 'atMs'>, read: (sim: Simulation) => T): T {
    const checkpoint = findCheckpoint(this.#checkpoints, Math.max(0, atMs - 1))
    const world = this.#position?.sim.world
    if (this.#position === null || world === undefined || world.factCount > n || world.nowMs < checkpoint.atMs)
      this.#position = this.#restore(checkpoint)
    const { sim } = this.#position
    const results: { value: T }[] = []
    this.#onFact = fact => void (fact.n === n && results.push({ value: read(sim) }))
    try {
      // Several inputs can have the same time. Stopping between them lets the next of them be read without a rewind.
      this.#advance(this.#position, this.#clamp(atMs), () => results.length > 0)
    } finally {
      this.#onFact = null
    }
    return (results[0] ?? fail(`the round has no fact ${n} at ${atMs} ms`)).value
  }

  /** Seeks to just before an input, given by its index among the recording's inputs. Throws if there is none. */
  seekBeforeInput(index: number): Simulation {
    const { atMs } = this.#inputs[index] ?? fail(`the round has no input ${index}`)
    const checkpoint = findCheckpoint(this.#checkpoints, Math.max(0, atMs - 1))
    const position = this.#position
    const isUsable = position !== null && position.inputs <= index && position.sim.world.nowMs >= checkpoint.atMs
    this.#position = isUsable ? position : this.#restore(checkpoint)
    const { sim } = this.#position
    for (const input of this.#inputs.slice(this.#position.inputs, index)) sim.submit(input)
    this.#position.inputs = index
    sim.runUntil(atMs)
    return sim
  }

  #clamp(ms: SimMs): SimMs {
    return Math.round(Math.max(0, Math.min(ms, this.#replayed.endMs)))
  }

  #restore(checkpoint: Checkpoint): SeekPosition {
    // Seeking verifies nothing, so skip computing the digest.
    const deps = {
      mission: this.#replayed.mission,
      faults,
      skipDigest: true as const,
      sink: (fact: Fact) => this.#onFact?.(fact),
    }
    return { sim: resumeAt(deps, checkpoint), inputs: checkpoint.inputs }
  }

  #advance(position: SeekPosition, atMs: SimMs, isDone = (): boolean => false): Simulation {
    const { sim } = position
    for (
      let next = this.#inputs[position.inputs];
      next !== undefined && next.atMs <= atMs;
      next = this.#inputs[position.inputs]
    ) {
      sim.submit(next)
      position.inputs++
      if (isDone()) return sim
    }
    sim.runUntil(Math.max(atMs, sim.world.nowMs))
    return sim
  }
}

/** Returns the last checkpoint at or before `atMs`. There is always one at time 0. */
function findCheckpoint(checkpoints: readonly Checkpoint[], atMs: SimMs): Checkpoint {
  const checkpoint = checkpoints[partitionPoint(checkpoints, other => other.atMs <= atMs) - 1]
  if (checkpoint === undefined) throw new Error('the replay has no checkpoint at 0')
  return checkpoint
}
