import type {
  Seed,
  FactNo,
  Json,
  Level,
  MessageId,
  NodeId,
  PlayedBy,
  RequestId,
  Self,
  Settings,
  MissionTypes,
  SimMs,
} from './types.ts'
import type { Complaint, FinishedRequest } from './clients.ts'
import type { FaultParams } from './fault.ts'
import type { RecordedAction } from './inputs.ts'

/** The complete state of one simulated cluster, as plain JSON. A clone serves as a checkpoint or a fork. */
export interface World {
  missionId: string
  seed: Seed
  settings: Settings
  nowMs: SimMs
  /** The next sequence number for the event queue. */
  nextSequence: number
  factCount: FactNo
  /** The running digest of all facts so far: two unsigned 32-bit words. */
  digest: [number, number]
  nodes: NodeWorld[]
  queue: QueueEntry[]
  faults: ActiveFault[]
  /** Messages that faults are holding on links, in the order in which they were held. */
  heldMessages: HeldMessage[]
  /** The state of each rate-limited directed link, keyed by `from>to` seat numbers. */
  rateLimiters: { [link: string]: RateLimiter }
  clients: SimulatedClient[]
  /** The state of each invariant, by id. */
  invariants: { [invariant: string]: Json }
  /** The keys of the reported violations, by invariant id. */
  violations: { [invariant: string]: string[] }
  ended: boolean
}

/** The complete state of one node, including what the node itself cannot observe. */
export interface NodeWorld {
  /** What the node may know. All other fields are hidden from it. */
  self: Self
  clock: Clock
  playedBy: PlayedBy
  level: Level
  /** The id of the misconception that its rules follow, or null. */
  misconception: string | null
  /** The ids of the messages and requests that its bot must leave to future inputs. Absent if there are none. */
  reservedIds?: readonly string[]
  /** Set once the node has had a secret role in this round. */
  hadSecretRole?: true
  isUp: boolean
  /** The fact of the fault that crashed the node, while the node is down. */
  crashedBy: FactNo | null
  /** The start of the current pause, or null. During a pause, `self.clockMs` keeps its reading from that time. */
  pausedAtMs: SimMs | null
  /** The time of the node's last start or resume. */
  runningSinceMs: SimMs
  /** The disk contents that survive a power failure. A process crash also preserves unsynced writes. */
  syncedDisk: MissionTypes['disk']
  /**
   * The disk as of the node's last `stored` fact, if that differs from `syncedDisk`. It is empty before the first such
   * fact, and is also set after a crash that preserved unsynced writes.
   */
  lastReportedDisk?: object
  /** Pending fsyncs, oldest first, each with the output that is held until it completes. */
  pendingSyncs: PendingSync[]
  /** The processing time per item while the node is slow. Otherwise 0. */
  processingMs: number
  /** The time at which a slow node finishes the first item of its backlog, or null if it is not processing. */
  processedAtMs: SimMs | null
  /** The backlog of a paused or slow node, in arrival order. */
  backlog: BacklogItem[]
  /** The rules enabled during the current pause. On resume, they are run on the pending events. */
  newlyEnabledRules: string[]
  /**
   * The due times for which each timer has fired, ascending. A timer fires once per due time, unless the clock is set
   * back to before that time.
   */
  firedTimers: { [timer: string]: number[] }
  lastFact: FactNo
  /** Send counts per message subject, which supply the attempt number in a message id. */
  attempts: AttemptCounters
  messageCount: number
  requestCount: number
  /** The origin of each inbox message, in inbox order. */
  origins: MessageOrigin[]
  requestIds: { [n: string]: RequestId }
  /** The number of restarts. Prevents an fsync that began before a crash from completing after it. */
  restartCount: number
}

interface PendingSync {
  disk: MissionTypes['disk']
  out: OutgoingMessage[]
}
export type OutgoingMessage =
  | { kind: 'send'; to: number; body: MissionTypes['message'] }
  | { kind: 'reply'; localNumber: number; request: RequestId; reply: MissionTypes['reply'] }
  | { kind: 'redirect'; localNumber: number; request: RequestId; to: number }

/** An item in the backlog of a paused or slow node. */
export type BacklogItem =
  | { kind: 'deliver'; packet: Packet }
  /** `decidedAtMs` is the node's clock as the student saw it when pressing the button. */
  | { kind: 'act'; action: RecordedAction; decidedAtMs: number; isAutomatic?: true }
  | { kind: 'request'; client: number; n: number }
  | { kind: 'synced'; restartCount: number }
  | { kind: 'start'; restarted: boolean }

/** One copy of a message in transit. `from` and `to` are seats, and `copy` is 0 for the original. */
export interface Packet {
  message: MessageId
  from: number
  to: number
  body: MissionTypes['message']
  sentFact: FactNo
  copy: number
  /** Set if the copy is corrupted, with the fault's fact. */
  corrupted?: { because: FactNo }
  /** Set if the copy was duplicated manually. */
  isDuplicated?: true
  /** Set once the adversary has decided on the copy, so that it does not hold it again after releasing it. */
  hasMetAdversary?: true
  /** Set if the copy is to be reordered. Removed once that takes effect. */
  reorder?: Reordering
}

/** A reordering by `fault`: on arrival, the copy waits until `gap` messages sent after it have overtaken it. */
export interface Reordering {
  fault: string
  gap: number
  because: FactNo
}

/**
 * A message that is held on a link, and why. `hold` lasts while a hold fault affects the link, `rate` until the rate
 * limit admits the message, and `overtaken` until `gap` messages have passed it. `overtakenBy` lists the `sentFact` of
 * each message that has passed it so far. `adversary` lasts until the adversary decides otherwise or its fault ends.
 */
export type HeldMessage = { packet: Packet } & (
  | { why: 'hold' }
  | { why: 'adversary'; sinceMs: SimMs }
  | { why: 'rate'; latencyMs: number }
  | { why: 'overtaken'; fault: string; gap: number; overtakenBy: FactNo[] }
)
export type HoldReason = HeldMessage['why']

/** The state of one rate-limited directed link. */
export interface RateLimiter {
  /** The time of the last departure, or null if there was none. */
  lastDepartureMs: SimMs | null
  /** The time of the next departure, or null if the queue is empty. */
  nextDepartureMs: SimMs | null
}

/**
 * An entry of the event queue, ordered by `atMs` and then `sequence`. The event is nested so that all entries have the
 * same object shape, which keeps comparisons fast.
 */
export interface QueueEntry {
  atMs: SimMs
  sequence: number
  event: ScheduledEvent
}
export type ScheduledEvent =
  | { kind: 'deliver'; packet: Packet }
  | { kind: 'start'; seat: number }
  | { kind: 'synced'; seat: number; restartCount: number }
  /** A scripted client chooses a request: its first, or one that it had put off. */
  | { kind: 'run-script'; client: number }
  /** A complaint is due to reach a node. `fact` is its `complained` fact. */
  | { kind: 'complain'; seat: number; complaint: Complaint; wasServedHere: boolean; fact: FactNo }
  /** The adversary decides again on a message that it holds. */
  | { kind: 'reconsider'; sentFact: FactNo; copy: number }
  /** A client sends its next request, which is `scripted` or else drawn now. */
  | { kind: 'ask'; client: number; scripted?: NextRequest }
  | { kind: 'arrive'; client: number; n: number; seat: number }
  | { kind: 'expire'; client: number; n: number }
  /** Faults are due to end or toggle. */
  | { kind: 'faults' }
  /** A slow node finishes the next item of its backlog. */
  | { kind: 'work'; seat: number }
  /** The next message leaves a rate limit's queue. */
  | { kind: 'depart'; from: number; to: number }
  /** A message that waits to be overtaken times out. */
  | { kind: 'overdue'; message: MessageId; copy: number }
  /** A period of secret roles begins. */
  | { kind: 'secret-roles'; period: number }
  | { kind: 'check'; invariant: string; key: string }

export interface NextRequest {
  node: NodeId
  operation: MissionTypes['operation']
}

export interface ActiveFault {
  id: string
  type: string
  params: FaultParams
  startedMs: SimMs
  endsAtMs: SimMs | null
  fact: FactNo
  /** The number of times that an intermittent fault has toggled. */
  phase: number
  /** The clock shift that this fault has applied, in ms, by seat. */
  clockShiftsMs: { [seat: string]: number }
}

/** The state of a simulated client. `pending` is its outstanding request. */
export interface SimulatedClient {
  /** The number of requests so far. */
  n: number
  /** The last fact of its session, which happens before its next request, or -1 if there is none. */
  lastFact: FactNo
  /** The round-robin counter. Modulo the number of nodes that clients contact, it selects the next node. */
  roundRobinIndex: number
  /** Its latest requests that have ended, oldest first. */
  history: FinishedRequest[]
  /** State retained from earlier replies. Only present if the workload defines `sessionFrom`. */
  session?: Json
  pending: null | {
    n: number
    operation: MissionTypes['operation']
    startedMs: SimMs
    deadlineMs: SimMs
    hop: number
    fact: FactNo
    queuedFact: FactNo | null
    /** The node that the client contacted last, whether it was reachable or not. */
    contacted: NodeId
    seat: number | null
    localNumber: number | null
  }
}

/** A node's physical clock: true time plus an offset and a drift. The node sees only the resulting reading. */
export interface Clock {
  offsetMs: number
  /** The drift in ppm of true time. Negative for a slow clock. */
  driftPpm: number
  /** The true time at which the current drift began. */
  sinceMs: SimMs
}

/**
 * How often a node has sent each message, as a hash table keyed by the hash of the message's link, kind and subject.
 * Each bucket is a flat list of (hash, count) pairs, in order of first use. Arrays of numbers avoid string keys, which
 * the JavaScript engine would have to intern on every send.
 */
export type AttemptCounters = number[][]

/** The message id and copy number of an inbox message. */
export interface MessageOrigin {
  message: MessageId
  copy: number
}
