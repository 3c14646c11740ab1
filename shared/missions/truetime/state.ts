// The types of the protocol, the layout of the cluster, and a node's initial state.

import type { NodeStart } from '../../sim/model/mission-model.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import type { ClockMs, Level, NodeId, PendingRequest, Self as NodeSelf } from '../../sim/model/types.ts'
import type { MessageRef } from '../kit/protocol.ts'
import { INITIAL_UNCERTAINTY_MS, initialBounds } from './clock.ts'
import type { Bounds, Interval, Timestamp } from './clock.ts'

export interface TrueTimeTypes {
  disk: Disk
  memory: Memory
  message: Message
  action: Action
  operation: Operation
  reply: Reply
  refusal: Refusal
  timings: ReturnType<typeof timings>
}

export type Self = NodeSelf<TrueTimeTypes>
export type Request = PendingRequest<Operation>
export type Key = string

/** One value of a key. No two versions of a key have the same value. */
export interface Version {
  value: number
  timestamp: Timestamp
  /** For the invariants: the owner's `earliest` when the version committed. */
  earliestAtCommit?: Timestamp
}

/** The state that survives a crash. */
interface Disk {
  /** The latest committed versions of the node's key, in timestamp order. */
  versions: Version[]
  /** The highest timestamp that the node has given to a write, or at which it has answered a read. */
  lastUsed: Timestamp
  /** The answered read with the highest timestamp, and its answer. Only the screens use it. */
  lastRead: { timestamp: Timestamp; value: number } | null
  /** The drift that the node allows for, in place of `DRIFT_PERCENT_MAX`. Only puzzles set it. */
  driftPercentMax?: number
}

/** The state that a crash erases. */
interface Memory {
  /** Null at a time master, and after a restart until a time master has replied. */
  bounds: Bounds | null
  /** The latest polls of the time masters, oldest first. */
  polls: Poll[]
  /** Null at a time master. */
  nextPollAtMs: ClockMs | null
  /** By request number. An entry outlives its request until the node starts another. */
  started: { [request: string]: Progress }
  /** The latest answers to other nodes' reads, which a retransmission gets again. */
  answers: { readId: string; version: Version }[]
  /** When the node last committed a write. */
  committedAtMs: ClockMs
  /** That write's timestamp, and how long its client had waited. Only the board uses it. */
  lastCommit: { timestamp: Timestamp; tookMs: number } | null
}

export interface Poll {
  sentAtMs: ClockMs
  /** When the first reply took effect, and by how much the replies narrowed the interval. Null without a reply. */
  result: { atMs: ClockMs; narrowedByMs: number } | null
}

/** A node's progress with a client's request. */
export interface Progress {
  /** The node's interval when it read its clock for the request. */
  interval: Interval
  /** A read's timestamp, or a write's commit timestamp. Null until a write has one. */
  timestamp: Timestamp | null
  /** When the node read its clock or, for a read of another node's key, last sent it to the owner. */
  atMs: ClockMs
}

export type Message =
  /** `sentAtMs` is on the sender's clock, and the reply repeats it. */
  | { kind: 'time-request'; sentAtMs: ClockMs }
  | { kind: 'time-reply'; sentAtMs: ClockMs; timeMs: number }
  | { kind: 'read'; readId: string; key: Key; timestamp: Timestamp }
  | { kind: 'read-reply'; readId: string; key: Key; version: Version }

/** The ways to choose a commit timestamp. `after-last` is one more than `lastUsed`. */
export const TIMESTAMP_SOURCES = ['middle', 'latest', 'after-last'] as const
export type TimestampSource = (typeof TIMESTAMP_SOURCES)[number]

export type Action =
  | { kind: 'poll' }
  | { kind: 'send-time'; message: MessageRef<'time-request'> }
  | { kind: 'synchronize'; message: MessageRef<'time-reply'> }
  | { kind: 'read-clock'; request: number }
  | { kind: 'assign'; request: number; source: TimestampSource }
  | { kind: 'commit'; request: number }
  /** Answers the read of a client of this node, or of another node, with the version that has this value. */
  | { kind: 'answer-client'; request: number; value: number }
  | { kind: 'answer-peer'; message: MessageRef<'read'>; value: number }
  | { kind: 'repeat-answer'; message: MessageRef<'read'> }
  | { kind: 'relay-answer'; message: MessageRef<'read-reply'> }
  | { kind: 'retransmit' }

export type AssignDetails = { key: Key; timestamp: Timestamp; latest: Timestamp; lastUsed: Timestamp }
export type CommitDetails = { key: Key; timestamp: Timestamp; earliest: Timestamp }
/** `timestamp` is the read's, and `visible` the value of the newest version at or before it. */
export type AnswerDetails = { key: Key; timestamp: Timestamp; value: number; visible: number }

/** The mission's types as they appear in facts, where actions have their `extraFactFields`. */
export interface TrueTimeFactTypes extends TrueTimeTypes {
  action:
    | Exclude<Action, { kind: 'assign' | 'commit' | 'answer-client' | 'answer-peer' }>
    | (Extract<Action, { kind: 'assign' }> & AssignDetails)
    | (Extract<Action, { kind: 'commit' }> & CommitDetails)
    | (Extract<Action, { kind: 'answer-client' | 'answer-peer' }> & AnswerDetails)
}

/** A write goes to the owner of its key. A `read` asks for the current value, and a `read-at` for an earlier one. */
type Operation =
  | { kind: 'write'; key: Key; value: number }
  | { kind: 'read'; key: Key }
  | { kind: 'read-at'; key: Key; timestamp: Timestamp }

export type Reply =
  /** `latestOnArrival` is for the invariants. */
  | { kind: 'committed'; key: Key; version: Version; latestOnArrival: Timestamp }
  /** `isCurrent` is false if the client chose the read's timestamp. */
  | { kind: 'value'; key: Key; version: Version; timestamp: Timestamp; isCurrent: boolean }

export type Refusal =
  | { code: 'clock-unknown' }
  | { code: 'already-started' }
  | { code: 'not-this-step' }
  | { code: 'no-such-version' }

/** Returns the protocol's durations. Nodes retry less often at help level L0, where students do everything. */
export const timings = (level: Level) => ({
  pollIntervalMs: 30_000,
  retryMs: level === 'L0' ? 24_000 : 12_000,
  clockErrorMs: INITIAL_UNCERTAINTY_MS,
})

// The cluster: its last two nodes are the time masters, and each of the others owns one key.

export const MASTER_COUNT = 2

/** The key of each owner, by seat. */
const KEYS: readonly Key[] = ['x', 'w', 'v', 's', 'r', 'q', 'p']

export const keyOf = (owner: NodeId): Key => KEYS[NODE_IDS.indexOf(owner)] ?? '?'
export const ownerOf = (key: Key): NodeId => NODE_IDS[KEYS.indexOf(key)] ?? '?'

/** A puzzle's cluster of three keeps two owners, and so has a single time master. */
const ownerCountOf = (nodes: readonly NodeId[]): number => Math.max(2, nodes.length - MASTER_COUNT)

export const ownersAmong = (nodes: readonly NodeId[]): NodeId[] => nodes.slice(0, ownerCountOf(nodes))
export const mastersAmong = (nodes: readonly NodeId[]): NodeId[] => nodes.slice(ownerCountOf(nodes))

export const nodesOf = ({ peers }: { peers: readonly NodeId[] }): NodeId[] => NODE_IDS.slice(0, peers.length + 1)
export const isMaster = (self: { id: NodeId; peers: readonly NodeId[] }): boolean =>
  mastersAmong(nodesOf(self)).includes(self.id)

/**
 * Every key begins with two versions, so that even the first read has a choice. Values count up from here, which keeps
 * them apart from the numbers of a card's keys and from timestamps.
 */
export const INITIAL_VERSIONS = [
  { value: 25, timestamp: 0 },
  { value: 26, timestamp: 88 },
] as const satisfies Version[]

export function initialState(start: NodeStart<TrueTimeTypes>): { disk: Disk; memory: Memory } {
  const { id, peers, clockMs, restarted, rng } = start
  const isOwner = !isMaster({ id, peers })
  const firstPollAtMs = restarted ? clockMs : clockMs + rng.between('first poll', '', 2_000, 12_000)
  return {
    disk: { versions: isOwner ? [...INITIAL_VERSIONS] : [], lastUsed: INITIAL_VERSIONS[1].timestamp, lastRead: null },
    memory: {
      bounds: isOwner && !restarted ? initialBounds(clockMs) : null,
      polls: [],
      nextPollAtMs: isOwner ? firstPollAtMs : null,
      started: {},
      answers: [],
      committedAtMs: 0,
      lastCommit: null,
    },
  }
}
