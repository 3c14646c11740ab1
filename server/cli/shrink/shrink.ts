import { ddmin } from './ddmin.ts'
import { truncateAtFailure, findFailure } from './failure.ts'
import type { Failure, RunSpec } from './failure.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { encodeRecording, inputsOf } from '#shared/recording/format.ts'
import { parseRecording, replay } from '#shared/recording/replay.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { nodeIds, seatCountOf, specialSeatOf } from '#shared/sim/create-world.ts'
import type { Input, RecordedAction } from '#shared/sim/model/inputs.ts'
import { DURATION_MS_MIN, TIME_MS_MAX } from '#shared/sim/model/limits.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { faultRegistry } from '#shared/faults/index.ts'
import type { FaultParams } from '#shared/sim/model/fault.ts'
import type { Fields } from '#shared/sim/model/fields.ts'
import { isFaultParams, validateFaultParams } from '#shared/sim/validate-fault.ts'
import type { Json, NodeId, SimMs } from '#shared/sim/model/types.ts'
import { sumBy } from '#shared/util/arithmetic.ts'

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
  const search = new Search(mission, round, failure, before, options)
  if (!search.begin()) return null
  do {
    search.changed = false
    removeInputs(search)
    removeNodes(search)
    simplifyFaults(search)
  } while (search.changed && !search.isExhausted)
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
  round: RunSpec
  runs = 0
  changed = false
  isExhausted = false

  constructor(mission: Mission, round: RunSpec, failure: Failure, maxSize: RunSize, options: ShrinkOptions) {
    this.mission = mission
    this.round = round
    this.#failure = failure
    this.#maxSize = maxSize
    this.#options = options
  }

  /** Truncates the round after its failure. Returns false if it does not fail. */
  begin(): boolean {
    const truncated = this.#runCandidate(this.round)
    if (truncated !== null) this.round = truncated
    return truncated !== null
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
    this.round = truncated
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

type FaultInput = Extract<Input, { kind: 'fault' }>

/**
 * Measures of a fault's complexity, where lower is simpler: its duration, the number of nodes that it lists, and the
 * number of parameters that introduce randomness.
 */
interface FaultComplexity {
  durationMs: number
  nodeCount: number
  randomParamCount: number
}

/** Returns the parameters of a known fault as an object. Returns null otherwise, and they are then left unchanged. */
function paramsOf({ type, params }: FaultInput): FaultParams | null {
  return Object.hasOwn(faultRegistry, type) && isFaultParams(params) ? params : null
}

/**
 * Parameter values that remove randomness: every message is affected, latency is constant, and burst loss drops
 * everything in the bad state and nothing in the good state.
 */
const DETERMINISTIC_VALUES: { readonly [name: string]: Json } = {
  share: 100,
  spreadMs: 0,
  shape: 'constant',
  correlation: 0,
  lossBad: 100,
  lossGood: 0,
}
const isRandomParam = (name: string, value: Json): boolean =>
  Object.hasOwn(DETERMINISTIC_VALUES, name) && DETERMINISTIC_VALUES[name] !== value

export function faultComplexity(input: FaultInput): FaultComplexity {
  const values = Object.entries(paramsOf(input) ?? {})
  return {
    // Finite, so that giving one of two endless faults an end reduces the sum.
    durationMs: input.durationMs ?? TIME_MS_MAX,
    nodeCount: sumBy(values, ([, value]) => (Array.isArray(value) ? value.length : 0)),
    randomParamCount: values.filter(([name, value]) => isRandomParam(name, value)).length,
  }
}

/** Returns shorter variants of a fault: ending at `endMs`, and with half the duration. Each lasts at least 1 ms. */
export function shorterVariants(input: FaultInput, endMs: SimMs): FaultInput[] {
  const { durationMs, atMs } = input
  const max = durationMs ?? faultRegistry[input.type]?.durationMsMax ?? 1
  const lengths = [Math.min(max, endMs - atMs), Math.floor(max / 2)]
  return lengths
    .filter(ms => ms >= 1 && (durationMs === null || ms < durationMs))
    .map(ms => ({ ...input, durationMs: ms }))
}

/**
 * Returns the valid variants of a fault with one simplification each: one node removed from a list, or one parameter
 * made deterministic.
 */
export function simplerVariants(input: FaultInput, ids: readonly NodeId[]): FaultInput[] {
  const fault = faultRegistry[input.type]
  const params = paramsOf(input)
  if (fault === undefined || params === null) return []
  const changed = Object.entries(params).flatMap(([name, value]): FaultParams[] => {
    if (isRandomParam(name, value)) return [{ ...params, [name]: DETERMINISTIC_VALUES[name] ?? null }]
    return Array.isArray(value)
      ? value.map((_, index): FaultParams => ({ ...params, [name]: value.toSpliced(index, 1) as Json[] }))
      : []
  })
  return changed
    .filter(variant => validateFaultParams(fault, variant, ids) === null)
    .map(variant => ({ ...input, params: variant }))
}

/** Returns a run's size as a tuple to compare lexicographically. Each step must reduce it, so the search terminates. */
function weightOf({ settings, inputs }: RunSpec): number[] {
  const complexities = inputs.flatMap(input => (input.kind === 'fault' ? [faultComplexity(input)] : []))
  const sum = (of: (item: (typeof complexities)[number]) => number): number => sumBy(complexities, of)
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

/** The new id of each remaining node. */
type NodeRenaming = ReadonlyMap<NodeId, NodeId>

/**
 * Returns the round without the `dropped` seats. The remaining seats are renumbered and keep their clock offset,
 * player, role and misconception. Removed nodes are deleted from fault parameters, and a fault that becomes invalid is
 * removed. So are the inputs of removed seats and the actions that refer to their nodes or messages. The caller must
 * check that the mission allows the smaller cluster.
 */
export function withoutSeats(
  mission: Mission,
  { seed, settings, inputs }: RunSpec,
  dropped: readonly number[],
): RunSpec {
  const ids = nodeIds(settings.nodes)
  const remaining = ids.map((_, seat) => seat).filter(seat => !dropped.includes(seat))
  const newIds = nodeIds(remaining.length)
  const renamed: NodeRenaming = new Map(
    remaining.map((seat, newSeat): [NodeId, NodeId] => [ids[seat] ?? '', newIds[newSeat] ?? '']),
  )
  const remains = <T>(_: T, seat: number): boolean => remaining.includes(seat)
  return {
    seed,
    settings: {
      ...settings,
      nodes: remaining.length,
      clockOffsetsMs: settings.clockOffsetsMs.filter(remains),
      playedBy: settings.playedBy.filter(remains),
      ...(mission.setup.assignRoles === undefined
        ? {}
        : { turn: Math.max(0, remaining.indexOf(specialSeatOf({ seed, settings }))) }),
      beliefs: Object.fromEntries(
        remaining.flatMap((seat, newSeat) => {
          const misconception = settings.beliefs[String(seat)]
          return misconception === undefined ? [] : [[String(newSeat), misconception]]
        }),
      ),
    },
    inputs: inputs.flatMap((input): Input[] => {
      switch (input.kind) {
        case 'fault': {
          const params = renameParams(input.type, input.params, renamed, newIds)
          return params === null ? [] : [{ ...input, params }]
        }
        case 'act': {
          const action = renameAction(mission, input.action, renamed)
          return action === null || !remaining.includes(input.seat)
            ? []
            : [{ ...input, seat: remaining.indexOf(input.seat), action }]
        }
        case 'seat':
        case 'level':
        case 'prediction':
        case 'bet':
          return remaining.includes(input.seat) ? [{ ...input, seat: remaining.indexOf(input.seat) }] : []
        default:
          return [input]
      }
    }),
  }
}

function renameParams(type: string, params: Json, renamed: NodeRenaming, ids: readonly NodeId[]): Json | null {
  const fault = Object.hasOwn(faultRegistry, type) ? faultRegistry[type] : undefined
  if (fault === undefined || !isFaultParams(params)) return null
  const changed = Object.fromEntries(
    Object.entries(params).map(([name, value]): [string, Json] => {
      const field = fault.fields[name]?.type
      if (field === 'node') return [name, renamed.get(String(value)) ?? null]
      return [
        name,
        field === 'nodes' && Array.isArray(value) ? value.flatMap(node => renamed.get(String(node)) ?? []) : value,
      ]
    }),
  )
  return validateFaultParams(fault, changed, ids) === null ? changed : null
}

/** The sender and receiver at the start of a message id, as in `A>C ask-vote 3 #1`. */
const ENDPOINTS_PATTERN = /^(\w)>(\w)(?= )/

function renameAction(mission: Mission, action: RecordedAction, renamed: NodeRenaming): RecordedAction | null {
  const spec = (mission.protocol.actions as { readonly [kind: string]: { fields: Fields } | undefined })[action.kind]
  const changed: RecordedAction = { ...action }
  for (const [name, field] of Object.entries(spec?.fields ?? {})) {
    if (field.type !== 'peer') continue
    const peer = renamed.get(String(action[name]))
    if (peer === undefined) return null
    changed[name] = peer
  }
  if (action.message === undefined) return changed
  const [endpoints = '', from = '', to = ''] = ENDPOINTS_PATTERN.exec(action.message) ?? []
  const [sender, receiver] = [renamed.get(from), renamed.get(to)]
  return sender === undefined || receiver === undefined
    ? null
    : { ...changed, message: `${sender}>${receiver}${action.message.slice(endpoints.length)}` }
}
