import { faults } from '../faults/index.ts'
import { inputsOf } from './format.ts'
import { missionOf } from './replay.ts'
import type { Checkpoint, Replayed } from './replay.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Input } from '../sim/model/inputs.ts'
import { resumeSimulation } from '../sim/simulation.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { SimMs } from '../sim/model/types.ts'
import type { World } from '../sim/model/world.ts'

interface Place {
  sim: Simulation
  inputs: number
}

/**
 * Moves the simulation of a replayed round to any time. Moving forward continues the simulation. Moving backward or
 * past a checkpoint restarts from the nearest checkpoint, so a seek costs about a thousand facts at most. Does not work
 * for a replay built from cached facts.
 */
export class Runner {
  readonly #replayed: Replayed
  readonly #inputs: readonly Input[]
  readonly #sink: (fact: Fact) => void
  #place: Place | null = null
  #isForwarding = false

  /** `sink` receives facts only during `advanceTo`. */
  constructor(replayed: Replayed, sink: (fact: Fact) => void = () => undefined) {
    this.#replayed = replayed
    this.#inputs = inputsOf(replayed.recording)
    this.#sink = sink
  }

  /** Seeks to `ms`, clamped to the round. The returned simulation is valid only until the next call. */
  to(ms: SimMs): Simulation {
    const atMs = this.#within(ms)
    const checkpoint = latestAt(this.#replayed.checkpoints, atMs)
    if (this.#place === null || this.#place.sim.world.nowMs > atMs || this.#place.sim.world.nowMs < checkpoint.atMs)
      this.#place = this.#from(checkpoint)
    return this.#on(this.#place, atMs)
  }

  /** Advances from the current position to `ms` without skipping, and passes each fact to the sink. */
  through(ms: SimMs): Simulation {
    if (this.#place === null) this.rewind()
    this.#isForwarding = true
    try {
      return this.#on(this.#place as Place, this.#within(ms))
    } finally {
      this.#isForwarding = false
    }
  }

  /** Resets the simulation to its initial state. */
  rewind(): Simulation {
    this.#place = this.#from(latestAt(this.#replayed.checkpoints, 0))
    return this.#place.sim
  }

  #within(ms: SimMs): SimMs {
    return Math.round(Math.max(0, Math.min(ms, this.#replayed.endMs)))
  }

  #from(checkpoint: Checkpoint): Place {
    // Seeking verifies nothing, so skip computing the digest.
    const parts = {
      mission: missionOf(this.#replayed.recording.header),
      faults,
      skipDigest: true as const,
      sink: (fact: Fact) => {
        if (this.#isForwarding) this.#sink(fact)
      },
    }
    return { sim: resumeSimulation(parts, JSON.parse(checkpoint.world) as World), inputs: checkpoint.inputs }
  }

  #on(place: Place, atMs: SimMs): Simulation {
    const { sim } = place
    for (
      let next = this.#inputs[place.inputs];
      next !== undefined && next.atMs <= atMs;
      next = this.#inputs[place.inputs]
    ) {
      sim.submit(next)
      place.inputs++
    }
    sim.runUntil(Math.max(atMs, sim.world.nowMs))
    return sim
  }
}

/** Returns the last checkpoint at or before `atMs`. There is always one at time 0. */
function latestAt(checkpoints: readonly Checkpoint[], atMs: SimMs): Checkpoint {
  let low = 0
  let high = checkpoints.length - 1
  while (low < high) {
    const middle = (low + high + 1) >> 1
    if ((checkpoints[middle]?.atMs ?? Infinity) <= atMs) low = middle
    else high = middle - 1
  }
  const found = checkpoints[low]
  if (found === undefined) throw new Error('a replay has a checkpoint at 0')
  return found
}
