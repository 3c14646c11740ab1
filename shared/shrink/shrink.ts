import { ddmin } from './ddmin.ts'
import { cutAt, shownIn } from './failure.ts'
import type { Failure, Round } from './failure.ts'
import { withoutSeats } from './fewer-nodes.ts'
import { recordInputs } from '../recording/play-headless.ts'
import { encodeRecording, inputsOf } from '../recording/format.ts'
import { readRecording, replay } from '../recording/replay.ts'
import { assert } from '../sim/model/assert.ts'
import { nodeIds } from '../sim/create.ts'
import type { Input } from '../sim/model/inputs.ts'
import { DURATION_MS_MIN } from '../sim/model/limits.ts'
import type { Mission } from '../sim/model/scenario.ts'
import { shorter, simpler, simplicityOf } from './simpler-faults.ts'

/** The size of a run. `ms` is the simulated time at which it ends. */
export interface Size {
  inputs: number
  nodes: number
  ms: number
  facts: number
}

export interface Shrunk {
  round: Round
  /** The encoded recording, verified by parsing and replaying it to reproduce the failure. */
  text: string
  before: Size
  after: Size
  /** The number of simulation runs used. */
  runs: number
  /** True if no further reduction was found; false if the budget ran out first. */
  smallest: boolean
}

/**
 * `runsMax` is the budget of simulation runs; the initial run happens even if it exceeds the budget. `shouldStop` is
 * called before each attempt, and stops the search with the best result so far if it returns true.
 */
export interface ShrinkOptions {
  runsMax: number
  enough?: () => boolean
}

/** The standard budget of simulation runs. Shrinking a five-minute run with random faults takes 10 to 150. */
export const SHRINK_RUNS_MAX = 1_000

/**
 * Minimizes a run while preserving a failure. It truncates the run after the failure, and then repeatedly removes
 * inputs (by delta debugging) and nodes, and reduces the duration, targets and randomness of the remaining faults,
 * until nothing changes. The result is no larger than the original in any dimension of `RunSize`. Returns null if the
 * original does not show the failure. Throws `AssertionFailed` if the result's recording does not reproduce it.
 */
export function shrink(mission: Mission, round: Round, failure: Failure, options: ShrinkOptions): Shrunk | null {
  const before = sizeOf(recordInputs(mission, round.seed, round.settings, round.inputs))
  const search = new Search(mission, failure, before, options)
  if (!search.begin(round)) return null
  do search.changed = false
  while (pass(search) && search.changed)
  const recording = recordInputs(mission, round.seed, search.round.settings, search.round.inputs)
  const text = encodeRecording(recording)
  const wrong = wrongWith(mission, text, failure)
  assert(wrong === null, `a round shrunk for ${failure.id}, seed ${round.seed}, ${wrong ?? ''}`)
  return { round: search.round, text, before, after: sizeOf(recording), runs: search.runs, smallest: !search.spent }
}

function sizeOf({ header, entries }: ReturnType<typeof recordInputs>): Size {
  const closed = entries.find(entry => entry.t === 'closed')
  assert(closed !== undefined, 'a recorded round has an end')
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
export function wrongWith(mission: Mission, text: string, failure: Failure): string | null {
  const read = readRecording(text)
  if (!read.ok) return `cannot be read: ${read.error}`
  const { header } = read.recording
  const again = replay(read.recording, read.damage)
  if (again.damage !== null) return `is damaged: ${again.damage}`
  if (!again.digestOk) return `replays to another digest from fact ${again.divergedAtFact} on`
  const inputs = inputsOf(read.recording)
  const shown =
    failure.kind === 'claim'
      ? again.violations.some(one => one.claim === failure.id)
      : shownIn(mission, { seed: header.seed, settings: header.settings, inputs }, failure) !== null
  return shown ? null : `does not show it`
}

/** The state of the search: the smallest failing run so far, the rejected candidates and the budget used. */
class Search {
  readonly mission: Mission
  readonly #failure: Failure
  readonly #maxSize: Size
  readonly #options: ShrinkOptions
  readonly #failed = new Set<string>()
  #round: Round | null = null
  runs = 0
  changed = false
  spent = false

  constructor(mission: Mission, failure: Failure, maxSize: Size, options: ShrinkOptions) {
    this.mission = mission
    this.#failure = failure
    this.#maxSize = maxSize
    this.#options = options
  }

  get round(): Round {
    assert(this.#round !== null, 'a search begins with a round that fails')
    return this.#round
  }

  /** Starts from `round`, truncated after its failure. Returns false if it does not fail. */
  begin(round: Round): boolean {
    this.#round = this.#played(round)
    return this.#round !== null
  }

  /** Adopts `candidate` if it is smaller and shows the same failure. Returns whether it was adopted. */
  attempt(candidate: Round): boolean {
    const key = JSON.stringify([candidate.settings, candidate.inputs])
    if (this.#failed.has(key)) return false
    if (this.spent || this.runs + this.#runsOfOne > this.#options.runsMax || this.#options.enough?.() === true) {
      this.spent = true
      return false
    }
    const cut = this.#played(candidate)
    if (cut === null || !isLess(weightOf(cut), weightOf(this.round))) {
      this.#failed.add(key)
      return false
    }
    this.#round = cut
    this.changed = true
    return true
  }

  /** The cost of one attempt. A metric needs a second run, without misconceptions, for comparison. */
  get #runsOfOne(): number {
    return this.#failure.kind === 'claim' ? 1 : 2
  }

  #played(candidate: Round): Round | null {
    this.runs += this.#runsOfOne
    const shown = shownIn(this.mission, candidate, this.#failure)
    // With fewer faults the failure may come later. Reject a candidate that takes longer or has more facts than the
    // original. The `+ 1` is for the fact that ends the run.
    if (shown === null || shown.atMs > this.#maxSize.ms || shown.facts + 1 > this.#maxSize.facts) return null
    return cutAt(candidate, shown, DURATION_MS_MIN)
  }
}

/** Returns a run's size as a tuple to compare lexicographically. Each step must reduce it, so the search terminates. */
function weightOf({ settings, inputs }: Round): number[] {
  const simplicities = inputs.flatMap(input => (input.kind === 'fault' ? [simplicityOf(input)] : []))
  const sum = (of: (one: (typeof simplicities)[number]) => number): number =>
    simplicities.reduce((total, one) => total + of(one), 0)
  return [
    inputs.length,
    settings.nodes,
    sum(one => one.durationMs),
    sum(one => one.named),
    sum(one => one.byChance),
    inputs.at(-1)?.atMs ?? 0,
  ]
}

function isLess(one: readonly number[], other: readonly number[]): boolean {
  const at = one.findIndex((value, place) => value !== other[place])
  return at >= 0 && (one[at] ?? 0) < (other[at] ?? 0)
}

/** Tries each kind of reduction once. Returns false if the budget is exhausted. */
function pass(search: Search): boolean {
  fewerInputs(search)
  fewerNodes(search)
  simplerFaults(search)
  return !search.spent
}

const endless = (inputs: readonly Input[]): Input[] => inputs.filter(input => input.kind !== 'end')

function fewerInputs(search: Search): void {
  const { round } = search
  const ends = round.inputs.filter(input => input.kind === 'end')
  ddmin(endless(round.inputs), some => search.attempt({ ...round, inputs: [...some, ...ends] }))
}

/** Removes nodes singly and then in pairs, because removing one node may leave the quorum size unchanged. */
function fewerNodes(search: Search): void {
  const { mission } = search
  // A start position has a fixed cluster size.
  if (search.round.settings.position !== undefined) return
  for (const count of [1, 2]) {
    while (search.round.settings.nodes - count >= mission.nodes.min) {
      const seats = Array.from({ length: search.round.settings.nodes }, (_, seat) => seat).toReversed()
      const sets =
        count === 1
          ? seats.map(seat => [seat])
          : seats.flatMap(one => seats.filter(other => other < one).map(other => [one, other]))
      if (!sets.some(dropped => search.attempt(withoutSeats(mission, search.round, dropped)))) break
    }
  }
}

/** Simplifies each fault, one change at a time, for as long as the failure persists. */
function simplerFaults(search: Search): void {
  for (let at = 0; at < search.round.inputs.length; at++) {
    for (let again = true; again;) {
      const { round } = search
      const input = round.inputs[at]
      if (input?.kind !== 'fault') break
      const choices = [
        ...shorter(input, round.inputs.at(-1)?.atMs ?? 0),
        ...simpler(input, nodeIds(round.settings.nodes)),
      ]
      again = choices.some(choice => search.attempt({ ...round, inputs: round.inputs.with(at, choice) }))
    }
  }
}
