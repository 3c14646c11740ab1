import type { ClockMs, InboxMessage, NodeId, Self as AnySelf } from '../../sim/model/types.ts'
import type { AskVote, Role, Vote } from '../voting/ballots.ts'

/** Customers count from 1, and so do the operations of each: the two numbers are an operation's name. */
type Named = { customer: number; number: number; key: string }
export type Operation = (Named & { kind: 'write'; value: number }) | (Named & { kind: 'read' })

/** Null: the empty entry with which a leader begins its term. */
export type Command = Operation | null

/** `written`: see `shared/invariants/consensus/disks.ts`. Its index is its place in the log, from 1. */
export type Entry = { written: number; term: number; command: Command }

/** Where an entry stands. Index 0 and term 0: before the first. */
export type Spot = { index: number; term: number }

/** `last`: the end of the candidate's log. */
export type Ask = AskVote & { last: Spot }

/**
 * Raft's AppendEntries. `commands` follow the entry `prev`, and are all of the term `of`; none in a heartbeat.
 * `commit`: the leader's commit index.
 */
export type Append = { kind: 'append'; term: number; prev: Spot; of: number; commands: Command[]; commit: number }

export type Message =
  | Ask
  | Vote
  | Append
  /** The sender's disk has the leader's log up to `match`. */
  | { kind: 'ok'; term: number; match: number }
  /** It took nothing after the entry `prev`. The leader may try again after the entry `back`. */
  | { kind: 'no'; term: number; prev: number; back: number }

export type Action =
  | { kind: 'stand' }
  | { kind: 'ask-again' }
  | { kind: 'grant'; letter: number }
  | { kind: 'deny'; letter: number }
  | { kind: 'lead' }
  | { kind: 'beat' }
  /** Keeps the own log, and adds what the letter has beyond its end. */
  | { kind: 'take'; letter: number; durable: boolean }
  /** Ends the own log as the letter does. */
  | { kind: 'cut'; letter: number; durable: boolean }
  | { kind: 'refuse'; letter: number }
  | { kind: 'catch-up'; letter: number }
  | { kind: 'append'; request: number }
  | { kind: 'commit'; index: number }
  | { kind: 'apply' }
  | { kind: 'answer'; request: number }
  | { kind: 'redirect'; request: number; to: NodeId }
  | ({ kind: 'set-timing' } & Timing)

/** An action as its fact tells it: see `ActionSpec.noted`. */
export type Acted =
  | Exclude<Action, { kind: 'lead' | 'beat' | 'commit' | 'apply' }>
  | { kind: 'lead' | 'beat'; term: number }
  | ({ kind: 'commit' } & Spot)
  /** `commands` are those of the entries that follow the entry `after`. */
  | { kind: 'apply'; after: number; commands: Command[] }

/** A node waits for a leader between `timeoutMs` and twice that, and beats every `beatMs` as leader. */
export type Timing = { timeoutMs: number; beatMs: number }

/** `index`: the entry by which it was done; null for an answer that no entry stands behind. */
export type Reply = { kind: 'done'; operation: Operation; value: number | null; index: number | null }

export interface ReplicatedLog {
  disk: {
    term: number
    votedFor: NodeId | null
    log: Entry[]
    /** How many entries were ever written here. */
    written: number
    /** Absent until it is set by hand. */
    timing?: Timing
  }
  memory: {
    role: Role
    /** Who leads the own term, as far as this node has heard. */
    leader: NodeId | null
    /** What was last heard of each peer. */
    heard: { [peer: NodeId]: { atMs: ClockMs; term: number; says: Message['kind'] } }
    /** Since when it waits for a leader. */
    waitsSinceMs: ClockMs
    /** How much longer than the least it waits, in percent: drawn at waking, one for each term in turn. */
    draws: number[]
    /** Candidate: who has answered in this term, itself included, and how. */
    votes: { [node: NodeId]: boolean }
    /** When it last spoke to all, as candidate or as leader. */
    spokeAtMs: ClockMs
    /** Up to which entry each peer's log was the same as the own, when it last told. Raft's matchIndex. */
    match: { [peer: NodeId]: number }
    /** Leader: after which entry the next letter to each peer begins. Raft's nextIndex, less one. */
    sent: { [peer: NodeId]: number }
    /** Leader: when a majority last came to have more. */
    copiedAtMs: ClockMs
    /** Up to which entry it knows the log to be committed, and up to which it has applied it. */
    commit: number
    applied: number
    /** When the commit index last rose. */
    committedAtMs: ClockMs
    /** The state machine: the value of each key, and the answer to each customer's latest operation. */
    values: { [key: string]: number }
    answers: { [client: string]: Reply }
    /** The entries that it last cut off its log: the first index, how many, and when. */
    lost: { index: number; count: number; atMs: ClockMs } | null
    /** The entries that it last cut off though it held them for committed. With good play there never are any. */
    gone: { index: number; commands: Command[]; atMs: ClockMs } | null
    /** Its latest answers, and whether the entry behind each was cut off since. */
    told: { reply: Reply; isGone: boolean }[]
    /** Its last no to a letter that did not fit, unless it took entries since: the term, and the latest letter then. */
    refused: { term: number; letter: number } | null
  }
  message: Message
  action: Action
  operation: Operation
  reply: Reply
  refusal: { code: 'not-standing' } | { code: 'not-leading' } | { code: 'no-such-entry'; count: number }
}

export type Self = AnySelf<ReplicatedLog>
export type Disk = ReplicatedLog['disk']
export type AppendMessage = InboxMessage<Append>
