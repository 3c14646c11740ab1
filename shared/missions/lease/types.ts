import type { LastHeard } from '../last-heard.ts'
import type { ClockMs, NodeId, Self as AnySelf } from '../../sim/model/types.ts'

export type Role = 'worker' | 'lock' | 'file'

export interface Lease {
  disk: {
    /** The lock's: its latest grant, and how long the next lease will last. */
    grant: Grant | null
    leaseMs: number
    /** The file's: what it holds, and under which token that was written. */
    count: number
    writtenUnder: number
    /** The file's: the last write that it has stored of each worker. */
    lastOf: { [worker: NodeId]: Written }
    /** The file's: the highest token that it has seen, and how far below it a token still passes. */
    fence: number
    slack: number
    /** A worker's: it begins only with so much of its lease left. */
    marginMs: number
  }
  memory: {
    heardAtMs: LastHeard
    /** A worker's: the name of its open ask, and the place in line that it was told. */
    ask: number | null
    place: number | null
    held: Held | null
    /** A worker's: when it last sent what it waits on, and when it last became idle or ready. */
    sentMs: ClockMs
    sinceMs: ClockMs
    /** A worker's: what became of its last lease. */
    ended: { token: number; start: Start; refusedBy: number | null } | null
    /** A worker's: a write that had no answer when it left the lock. It may have been stored. */
    unsure: (Written & Pick<Job, 'requests'>) | null
    /** A worker's: its last write that left after its lease, and the file's answer. */
    late: { token: number; byMs: number; answer: 'stored' | 'too-old' | null } | null
    /** The lock's: who waits, the first in front. */
    line: Asker[]
    /** The lock's: its latest grants. */
    granted: Granted[]
    /** The file's: the latest reads and writes that it has answered. */
    visits: Visit[]
  }
  message: Message
  action: Action
  operation: Operation
  reply: { kind: 'added'; count: number }
  refusal: Refusal
}

/** A worker's wish for the lock. `ask` names it, and stays the same when it is sent again; `askedMs` does not. */
interface Ask {
  ask: number
  /** When this copy left, by the worker's clock. The grant brings it back, and the lease counts from it. */
  askedMs: ClockMs
}

/** `heardMs`: when its latest ask came, by the lock's clock. */
export interface Asker extends Ask {
  node: NodeId
  heardMs: ClockMs
}

/** A lease as the lock sees it, by its own clock. One that is given back ends there and then. */
export interface Grant extends Asker {
  token: number
  fromMs: ClockMs
  leaseMs: number
  backMs: ClockMs | null
}

/** `cut`: whose lease still ran, and for how long. */
interface Granted {
  token: number
  node: NodeId
  cut: { node: NodeId; leftMs: number } | null
}

/** A lease as its holder sees it, by its own clock. */
export interface Held {
  token: number
  start: Start
  endsMs: ClockMs
  leaseMs: number
  /** When the grant came. The lock's own count began no later. */
  cameMs: ClockMs
  /** What the file holds, as far as the holder knows; null until it has read. */
  copy: number | null
  hasWritten: boolean
  job: Job | null
}

/** One write, which adds one for each of `requests`. */
export interface Job {
  requests: number[]
  count: number
  beganMs: ClockMs
  /** When the worker saw that it was done. Long after the work's time, it has slept. */
  doneMs: ClockMs | null
  isSent: boolean
}

/** What names a write: under one token counts only rise. */
export interface Written {
  token: number
  count: number
}

export interface Visit {
  n: number
  from: NodeId
  token: number
  /** Null for a read. */
  count: number | null
  isServed: boolean
  /** The highest token, and what the file held, before it came. */
  fence: number
  before: number
}

export type Message =
  | ({ kind: 'ask' } & Ask)
  | { kind: 'wait'; ask: number; place: number }
  /** `fromMs`: by the lock's clock, which says nothing to a worker. */
  | ({ kind: 'granted'; token: number; leaseMs: number; fromMs: ClockMs; isRepeated: boolean } & Ask)
  | { kind: 'free'; token: number }
  | { kind: 'read'; token: number }
  /** `yours`: the reader's last write that was stored. */
  | { kind: 'copy'; token: number; count: number; yours: Written | null }
  | { kind: 'write'; token: number; count: number }
  | { kind: 'stored'; token: number; count: number }
  | { kind: 'too-old'; token: number; fence: number }
export type MessageOf<K extends Message['kind']> = Extract<Message, { kind: K }>

/** From when a worker may count its lease: its own ask, the grant's arrival, or the time that the lock names. */
export const STARTS = ['ask', 'answer', 'lock'] as const
export type Start = (typeof STARTS)[number]

export type WorkerAction =
  | { kind: 'ask' }
  | { kind: 'begin' }
  | { kind: 'finish' }
  | { kind: 'write' }
  | { kind: 'release' }
  | { kind: 'repeat' }
  | { kind: 'set-margin'; marginMs: number }
export type NewsAction =
  | { kind: 'take'; letter: number; start: Start }
  | { kind: 'decline'; letter: number }
  | { kind: 'note'; letter: number }
  | { kind: 'answer'; letter: number }
  | { kind: 'lose'; letter: number }
export type LockAction =
  | { kind: 'grant'; letter: number }
  | { kind: 'queue'; letter: number }
  | { kind: 'next'; to: NodeId }
  | { kind: 'grant-again'; letter: number }
  | { kind: 'take-back'; letter: number }
  | { kind: 'set-lease'; leaseMs: number }
export type FileAction =
  | { kind: 'show'; letter: number }
  | { kind: 'accept'; letter: number }
  | { kind: 'refuse'; letter: number }
  | { kind: 'answer-again'; letter: number }
  | { kind: 'set-slack'; slack: number }
export type Action = WorkerAction | NewsAction | LockAction | FileAction

/** A customer wants the count one higher. `needs`: the lock and the file. */
export interface Operation {
  kind: 'add'
  needs: NodeId[]
}

export type Self = AnySelf<Lease>

/** Why an action cannot be done. */
export type Refusal = { code: 'not-now' } | { code: 'old-letter' } | { code: 'not-first' } | { code: 'other-role' }
