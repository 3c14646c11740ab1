import type { ClockMs, NodeId, Self as AnySelf } from '../../sim/model/types.ts'
import type { AskVote, Role, Vote } from '../voting/ballots.ts'

export interface Election {
  disk: {
    /** The highest term this node has taken part in. */
    term: number
    /** For whom it voted in that term. */
    votedFor: NodeId | null
    /** How long it waits for a leader, if that was set by hand; then no rule draws it. */
    waitsMs: number | null
  }
  memory: {
    role: Role
    /** When this node last woke up with an empty memory; null at the start of a round, when no term has ever been. */
    wokeAtMs: ClockMs | null
    /** The leader it last heard from, by a beat of at least its own term. */
    leader: { id: NodeId; term: number; atMs: ClockMs } | null
    /** What was last heard of each peer. */
    heard: { [peer: NodeId]: { atMs: ClockMs; term: number; says: Message['kind'] } }
    /** How long it waits for a leader before it stands, as it was drawn. */
    timeoutMs: number
    /** A shorter one until the first term of a round: nobody has led, so no lease can be hurt. Null after a crash. */
    firstTimeoutMs: number | null
    /** Since when it waits. */
    waitsSinceMs: ClockMs
    /** Candidate: votes counted in this term, its own included, and when it last asked. */
    votes: NodeId[]
    askedAtMs: ClockMs | null
    /**
     * Leader: since when, number and time of its latest beat, send times of recent beats, and for each peer the send
     * time of the latest beat it acknowledged.
     */
    ledAtMs: ClockMs | null
    beat: number
    beatAtMs: ClockMs | null
    beats: { beat: number; atMs: ClockMs }[]
    acks: { [peer: NodeId]: ClockMs }
  }
  message: Message
  action: Action
  operation: { kind: 'stamp'; parcel: number }
  reply: { kind: 'stamped'; parcel: number; term: number }
  refusal: { code: 'not-standing' }
}

export type Message =
  | AskVote
  | Vote
  | { kind: 'beat'; term: number; beat: number }
  /**
   * `of`: the term of the heartbeat, where that is over. Numbers come again once a leader has crashed: one of a reign
   * before proves nothing for this one.
   */
  | { kind: 'beat-ack'; term: number; beat: number; of?: number }

export type Action =
  | { kind: 'stand'; durable: boolean }
  | { kind: 'ask-again' }
  | { kind: 'grant'; letter: number; durable: boolean }
  | { kind: 'deny'; letter: number }
  | { kind: 'count-vote'; letter: number }
  | { kind: 'lead' }
  | { kind: 'beat' }
  | { kind: 'ack'; letter: number }
  | { kind: 'note-ack'; letter: number }
  | { kind: 'adopt-term'; letter: number; durable: boolean }
  | { kind: 'step-down' }
  | { kind: 'set-timeout'; timeoutMs: number }
  /** A timeout that was drawn, as those to come will be. */
  | { kind: 'draw-timeout'; timeoutMs: number }
  | { kind: 'serve'; request: number }
  | { kind: 'redirect'; request: number; to: NodeId }

export type Self = AnySelf<Election>

/** Send times of beats that a leader keeps: an acknowledgement of an older one is worth nothing any more. */
export const BEATS_KEPT = 8
