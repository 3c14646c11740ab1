import { ddmin } from './ddmin.ts'
import { truncateAtFailure, findFailure } from './failure.ts'
import type { Failure, RunSpec } from './failure.ts'
import { withoutSeats } from './fewer-nodes.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { encodeRecording, inputsOf } from '#shared/recording/format.ts'
import { parseRecording, replay } from '#shared/recording/replay.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { nodeIds, seatCountOf } from '#shared/sim/create-world.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { DURATION_MS_MIN } from '#shared/sim/model/limits.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { shorterVariants, simplerVariants, faultComplexity } from './simpler-faults.ts'

/** The size of a run. `ms` is the simulated time at which it ends. */
export interface RunSize {
  inputs: number
  nodes: number
  ms: number
  facts: number
}

export interface ShrinkResult {
  round: RunSpec
  /** The encoded recording, verified by parsing and replaying it to reproduce the failure. */
  text: string
  before: RunSize
  after: RunSize
  /** The number of simulation runs used. */
  runs: number
  /** True if no further reduction was found; false if the budget ran out first. */
  isMinimal: boolean
}

/**
 * `runsMax` is the budget of simulation runs; the initial run happens even if it exceeds the budget. `shouldStop` is
 * called before each attempt, and stops the search with the best result so far if it returns true.
 */
export interface ShrinkOptions {
  runsMax: number
  shouldStop?: () => boolean
}

/** The standard budget of simulation runs. Shrinking a five-minute run with random faults takes 10 to 150. */
export const SHRINK_RUNS_MAX = 1_000

/**
 * Minimizes a run while preserving a failure. It truncates the run after the failure, and then repeatedly removes
 * inputs (by delta debugging) and nodes, and reduces the duration, targets and randomness of the remaining faults,
 * until nothing changes. The result is no larger than the original in any dimension of `RunSize`. Returns null if the
 * original does not show the failure. Throws `AssertionFailed` if the result's recording does not reproduce it.
 */
export function shrink(
  mission: Mission,
  round: RunSpec,
  failure: Failure,
  options: ShrinkOptions,
): ShrinkResult | null {
  const before = sizeOf(recordInputs(mission, round.seed, round.settings, round.inputs))
  const search = new Search(mission, failure, before, options)
  if (!search.begin(round)) return null
  do search.changed = false
  while (reduceOnce(search) && search.changed)
  const recording = recordInputs(mission, round.seed, search.round.settings, search.round.inputs)
  const text = encodeRecording(recording)
  const error = validateReproduction(mission, text, failure)
  assert(error === null, `a round shrunk for ${failure.id}, seed ${round.seed}, ${error ?? ''}`)
  return {
    round: search.round,
    text,
    before,
    after: sizeOf(recording),
    runs: search.runs,
    isMinimal: !search.isExhausted,
  }
}

function sizeOf({ header, entries }: ReturnType<typeof recordInputs>): RunSize {
  const closed = entries.find(entry => entry.t === 'closed')
  assert(closed !== undefined, 'the recorded round has no end')
  return {
    inputs: entries.filter(entry => entry.t === 'input').length,
    nodes: header.settings.nodes,
    ms: closed.atMs,
    facts: closed.facts,
  }
}

/**
 * Parses and replays a recording. Returns null if it reproduces the failure, and otherwise the reason why it does not.
 */
export function validateReproduction(mission: Mission, text: string, failure: Failure): string | null {
  const parsed = parseRecording({ [mission.id]: mission }, text)
  if (!parsed.ok) return `cannot be read: ${parsed.error}`
  const { header } = parsed.recording
  const replayed = replay(mission, parsed.recording, parsed.damage)
  if (replayed.damage !== null) return `is damaged: ${replayed.damage}`
  if (!replayed.digestOk) return `replays to another digest from fact ${replayed.divergedAtFact} on`
  const inputs = inputsOf(parsed.recording)
  const reproduces =
    failure.kind === 'invariant'
      ? replayed.violations.some(item => item.invariant === failure.id)
      : findFailure(mission, { seed: header.seed, settings: header.settings, inputs }, failure) !== null
  return reproduces ? null : `does not reproduce the failure`
}

/** The state of the search: the smallest failing run so far, the rejected candidates and the budget used. */
class Search {
  readonly mission: Mission
  readonly #failure: Failure
  readonly #maxSize: RunSize
  readonly #options: ShrinkOptions
  readonly #rejected = new Set<string>()
  #round: RunSpec | null = null
  runs = 0
  changed = false
  isExhausted = false

  constructor(mission: Mission, failure: Failure, maxSize: RunSize, options: ShrinkOptions) {
    this.mission = mission
    this.#failure = failure
    this.#maxSize = maxSize
    this.#options = options
  }

  get round(): RunSpec {
    assert(this.#round !== null, 'shrinking must start from a failing round')
    return this.#round
  }

  /** Starts from `round`, truncated after its failure. Returns false if it does not fail. */
  begin(round: RunSpec): boolean {
    this.#round = this.#runCandidate(round)
    return this.#round !== null
  }

  /** Adopts `candidate` if it is smaller and shows the same failure. Returns whether it was adopted. */
  attempt(candidate: RunSpec): boolean {
    const key = JSON.stringify([candidate.settings, candidate.inputs])
    if (this.#rejected.has(key)) return false
    if (
      this.isExhausted ||
      this.runs + this.#runsPerAttempt > this.#options.runsMax ||
      this.#options.shouldStop?.() === true
    ) {
      this.isExhausted = true
      return false
    }
    const truncated = this.#runCandidate(candidate)
    if (truncated === null || !isLexicographicallyLess(weightOf(truncated), weightOf(this.round))) {
      this.#rejected.add(key)
      return false
    }
    this.#round = truncated
    this.changed = true
    return true
  }

  /** The cost of one attempt. A metric needs a second run, without misconceptions, for comparison. */
  get #runsPerAttempt(): number {
    return this.#failure.kind === 'invariant' ? 1 : 2
  }

  #runCandidate(candidate: RunSpec): RunSpec | null {
    this.runs += this.#runsPerAttempt
    const occurrence = findFailure(this.mission, candidate, this.#failure)
    // With fewer faults the failure may come later. Reject a candidate that takes longer or has more facts than the
    // original. The `+ 1` is for the fact that ends the run.
    if (occurrence === null || occurrence.atMs > this.#maxSize.ms || occurrence.facts + 1 > this.#maxSize.facts)
      return null
    return truncateAtFailure(candidate, occurrence, DURATION_MS_MIN)
  }
}

/** Returns a run's size as a tuple to compare lexicographically. Each step must reduce it, so the search terminates. */
function weightOf({ settings, inputs }: RunSpec): number[] {
  const complexities = inputs.flatMap(input => (input.kind === 'fault' ? [faultComplexity(input)] : []))
  const sum = (of: (item: (typeof complexities)[number]) => number): number =>
    complexities.reduce((total, item) => total + of(item), 0)
  return [
    inputs.length,
    settings.nodes,
    sum(item => item.durationMs),
    sum(item => item.nodeCount),
    sum(item => item.randomParamCount),
    inputs.at(-1)?.atMs ?? 0,
  ]
}

function isLexicographicallyLess(item: readonly number[], other: readonly number[]): boolean {
  const index = item.findIndex((value, position) => value !== other[position])
  return index >= 0 && (item[index] ?? 0) < (other[index] ?? 0)
}

/** Tries each kind of reduction once. Returns false if the budget is exhausted. */
function reduceOnce(search: Search): boolean {
  removeInputs(search)
  removeNodes(search)
  simplifyFaults(search)
  return !search.isExhausted
}

const withoutEnd = (inputs: readonly Input[]): Input[] => inputs.filter(input => input.kind !== 'end')

function removeInputs(search: Search): void {
  const { round } = search
  const ends = round.inputs.filter(input => input.kind === 'end')
  ddmin(withoutEnd(round.inputs), subset => search.attempt({ ...round, inputs: [...subset, ...ends] }))
}

/** Removes nodes singly and then in pairs, because removing one node may leave the quorum size unchanged. */
function removeNodes(search: Search): void {
  const { mission } = search
  // A start position has a fixed cluster size.
  if (search.round.settings.position !== undefined) return
  for (const count of [1, 2]) {
    while (search.round.settings.nodes - count >= mission.setup.nodes.min) {
      const seatCount = seatCountOf(mission, search.round.settings.nodes)
      const seats = Array.from({ length: seatCount }, (_, seat) => seat).toReversed()
      const sets =
        count === 1
          ? seats.map(seat => [seat])
          : seats.flatMap(item => seats.filter(other => other < item).map(other => [item, other]))
      if (!sets.some(dropped => search.attempt(withoutSeats(mission, search.round, dropped)))) break
    }
  }
}

/** Simplifies each fault, one change at a time, for as long as the failure persists. */
function simplifyFaults(search: Search): void {
  for (let index = 0; index < search.round.inputs.length; index++) {
    for (let improved = true; improved;) {
      const { round } = search
      const input = round.inputs[index]
      if (input?.kind !== 'fault') break
      const choices = [
        ...shorterVariants(input, round.inputs.at(-1)?.atMs ?? 0),
        ...simplerVariants(input, nodeIds(round.settings.nodes)),
      ]
      improved = choices.some(choice => search.attempt({ ...round, inputs: round.inputs.with(index, choice) }))
    }
  }
}
