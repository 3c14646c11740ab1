import type { Json, LatencyDistribution, NodeId } from './types.ts'

/**
 * The effect of an active fault on one directed link. Effects compose in a fixed order, regardless of when the faults
 * began. On sending: partition, loss, duplication, corruption, rate limit, latency. On arrival: partition again, hold,
 * adversary, reordering. Effects of the same kind apply in the order of their fault ids.
 */
export interface LinkEffect {
  /** Drops all messages. A message already in flight is lost if the partition is in place when it arrives. */
  partitioned?: boolean
  /** The probability of losing each message, in ppm. Each fault draws independently. */
  lossPpm?: number
  /** Bursty loss, modelled as a Gilbert-Elliott channel. */
  burst?: BurstLoss
  /** The probability of duplicating each message, in ppm. The copies travel independently. */
  duplicatePpm?: number
  /** The probability of corrupting each copy, in ppm. A checksum detects that on arrival, and the copy is discarded. */
  corruptionPpm?: number
  /** A rate limit. Of several on one link, the slowest applies. */
  rate?: RateLimit
  /** Extra latency, added to the base latency and to that of other faults. */
  latency?: LatencyDistribution
  /** The share of messages that get the extra latency, in ppm. Default: all. */
  latencyPpm?: number
  /**
   * The probability that the extra latency stays the same from one second to the next, in ppm. Default: uncorrelated.
   */
  correlationPpm?: number
  /** Holds arriving messages until no hold affects the link, then delivers them all at once, in order. */
  hold?: boolean
  /** Lets the mission's adversary deliver, hold or drop each arriving message. */
  adversarial?: boolean
  /** Reordering: with probability `ppm`, a message waits on arrival until `gap` later messages have overtaken it. */
  reorder?: { ppm: number; gap: number }
}

/**
 * A channel with a good and a bad state (Gilbert, "Capacity of a burst-noise channel", 1960; Elliott, 1963), in the
 * notation of `tc netem`. Once a second it moves from good to bad with probability p, or back with probability r. All
 * values are in ppm.
 */
export interface BurstLoss {
  pPpm: number
  rPpm: number
  lossBadPpm: number
  lossGoodPpm: number
}
/** One message per `intervalMs`. At most `queueMax` are queued; beyond that, the newest or the oldest is dropped. */
export interface RateLimit {
  intervalMs: number
  queueMax: number
  drop: 'newest' | 'oldest'
}

/** The effect of an active fault on a node. */
export interface NodeEffect {
  /**
   * `crash` kills the process but not the machine, so unsynced writes survive. `power-cut` loses them. Both take
   * precedence over `pause`.
   */
  power?: 'crash' | 'power-cut' | 'pause'
  /** The processing time per item, with items handled one at a time. Of several faults, the longest applies. */
  workMs?: number
}

/** The effect of an active fault on a node's clock. */
export interface ClockEffect {
  /** The size of the jump. Negative sets the clock back. */
  shiftMs?: number
  /** The drift in ppm. The drifts of several faults add up, to at most `DRIFT_PPM_MAX`. */
  driftPpm?: number
  /** Whether the shift is reverted however the fault ends. Otherwise only a `heal` input reverts it. */
  revertsOnEnd?: boolean
}

/** The context of a fault's effect: the cluster's nodes, and the number of times that the fault has toggled. */
export interface FaultContext {
  ids: readonly NodeId[]
  phase: number
}

type FaultFields = { readonly [name: string]: FaultField }
export type FaultField =
  | { type: 'integer'; min: number; max: number; step: number; unit: string; defaultValue: number }
  | { type: 'choice'; options: readonly string[] }
  /** A non-empty set of nodes, which must be a proper subset of the cluster if `proper` is set. */
  | { type: 'nodes'; proper: boolean }
  | { type: 'node' }

/** Validated parameters, keyed like the fault's `fields`. */
export type FaultParams = { readonly [name: string]: Json }

/**
 * A predefined set of parameters. Nodes may be selectors such as `leader` or `minority`, which
 * `shared/chaos/selectors.ts` resolves when the fault starts.
 */
export interface FaultPreset {
  /** The key of its title in the catalogue. */
  id: string
  params: { readonly [name: string]: Json }
  durationMs?: number | null
}

/** A type of fault. Each is defined in its own file and listed in the registry. Its text is in `faults.json`. */
export interface Fault {
  fields: FaultFields
  /** Computes the arguments of the fault's sentence that are not parameters. */
  sentenceValues?(params: FaultParams): { readonly [name: string]: number | boolean }
  /** The presets of its form. A fault without them has no form, and "More faults" does not offer it. */
  presets?: readonly FaultPreset[]
  /** The parameters that its form does not offer, with the values that it uses. Presets and plans may set others. */
  fixedInForm?: { readonly [name: string]: number | string }
  defaultDurationMs: number
  /** The maximum duration. If `canLastUntilHealed` is set, the fault may instead have no end time. */
  durationMsMax: number
  canLastUntilHealed: boolean
  /**
   * Checks what the fields cannot express, e.g. that two nodes must differ. Returns a key of `invalid` in the
   * catalogue, or null if the parameters are valid.
   */
  validate?(params: FaultParams, ids: readonly NodeId[]): string | null
  /** Returns what the mission must allow: clock faults, or loss of unsynced writes. */
  needs?(params: FaultParams): 'bent-clocks' | 'lost-writes' | null
  /** Returns the interval at which an intermittent fault toggles. Null or absent for a constant fault. */
  phaseMs?(params: FaultParams): number | null
  link?(params: FaultParams, from: NodeId, to: NodeId, context: FaultContext): LinkEffect | null
  node?(params: FaultParams, node: NodeId, context: FaultContext): NodeEffect | null
  clock?(params: FaultParams, node: NodeId, context: FaultContext): ClockEffect | null
}

export type FaultRegistry = { readonly [type: string]: Fault }
