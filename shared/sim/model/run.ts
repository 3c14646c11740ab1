import type { World } from './world.ts'
import type { RuleModel, MissionModel, Effects } from './mission-model.ts'
import type { Fact } from './facts.ts'
import type { InvariantCheck, InvariantReporter, ClusterInfo } from './invariant.ts'
import type { BurstLoss, RateLimit, FaultRegistry } from './fault.ts'
import type { FactNo, LatencyDistribution, MissionTypes, NodeId, Rng, Seed, Self, SimMs } from './types.ts'

/**
 * The parameters of the random draws that a fault makes once a second on one link, for burst loss or correlated
 * latency: the run's seed, a hashed purpose that identifies the fault, the link's index, and the fault's start time.
 */
export interface Channel {
  seed: Seed
  purpose: number
  link: number
  sinceMs: SimMs
}

/**
 * The effects of the active faults on one directed link, in the order that `LinkEffect` documents. Each `purpose` is
 * hashed in advance for the random draws.
 */
export interface LinkFaultEffects {
  partition: FactNo | null
  losses: { ppm: number; purpose: number; fact: FactNo }[]
  bursts: { burst: BurstLoss; channel: Channel; purpose: number; fact: FactNo }[]
  duplicates: { ppm: number; purpose: number; fact: FactNo }[]
  corruptions: { ppm: number; purpose: number; fact: FactNo }[]
  rate: (RateLimit & { fact: FactNo }) | null
  latencies: {
    shape: LatencyDistribution
    ppm: number
    purpose: number
    selectionPurpose: number
    correlationPpm: number
    channel: Channel
  }[]
  hold: FactNo | null
  adversary: { rng: Rng; fact: FactNo } | null
  reorderings: { ppm: number; gap: number; purpose: number; fault: string; fact: FactNo }[]
}

/** Links indexed by `from * nodes + to`. Null for a link without faults. */
export type LinkTable = readonly (LinkFaultEffects | null)[]

/** The common prefix of the ids of all messages of one kind on one directed link, with its hash. */
export interface MessageIdPrefix {
  text: string
  hash: number
}

/** A cache of message id prefixes by message kind, for each link at `from * nodes + to`. Not part of the state. */
export type MessageIdPrefixCache = Map<string, MessageIdPrefix>[]

/** An invariant with the interface through which it reports violations. */
export interface BoundInvariant {
  invariant: InvariantCheck
  checker: InvariantReporter
}

/** An invariant's handler for one kind of fact, with the state that it updates. */
export interface BoundFactHandler {
  fold(state: unknown, fact: Fact, checker: InvariantReporter, cluster: ClusterInfo): void
  state: unknown
  checker: InvariantReporter
}

type RuleEntries = readonly { id: string; rule: RuleModel<never> }[]

/** The active rules of one node, indexed by trigger. */
export interface RuleIndex {
  message: ReadonlyMap<string, RuleEntries>
  timer: ReadonlyMap<string, RuleEntries>
  request: RuleEntries
  start: RuleEntries
}

/**
 * A world and the data derived from it. Only `world` is state. Everything else can be rebuilt from it, so a run made
 * from a cloned world continues exactly like the original.
 */
export interface Run {
  readonly world: World
  readonly mission: MissionModel
  readonly faults: FaultRegistry
  readonly ids: readonly NodeId[]
  readonly seatById: ReadonlyMap<NodeId, number>
  readonly sink: (fact: Fact) => void
  readonly onInstantEnd: (() => void) | undefined
  readonly computesDigest: boolean
  /** The handlers of all invariants, by kind of fact. */
  readonly folds: ReadonlyMap<string, readonly BoundFactHandler[]>
  readonly cluster: ClusterInfo
  readonly invariants: ReadonlyMap<string, BoundInvariant>
  /** The effects of the active faults on each link, or null while no fault is active. */
  links: LinkTable | null
  /** The true time at which each node's next timer fires, or Infinity if none is running. */
  readonly timerAtMs: number[]
  readonly rules: (RuleIndex | null)[]
  /** The interface through which each seat's actions send, reply and sync. */
  readonly effects: Effects<MissionTypes>[]
  readonly nodeRngs: Rng[]
  readonly clientRngs: Rng[]
  readonly idPrefixes: MessageIdPrefixCache
  readonly snapshots: readonly SnapshotCache[]
}

/** The latest snapshot of one node. See `engine/snapshot.ts`. */
export interface SnapshotCache {
  latest: Self | null
  /** Whether the node's disk or memory may have changed since. */
  isStale: boolean
  /** The number of changes that have begun and not ended. */
  openChanges: number
}
