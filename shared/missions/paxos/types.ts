import type { LastHeard } from '../last-heard.ts'
import type { ClockMs, NodeId, Self as AnySelf } from '../../sim/model/types.ts'

export const GATES = ['north', 'south', 'west'] as const
export type Gate = (typeof GATES)[number]

/** A gate under a number. A number is ten times a round and the seat, so no two nodes ever use the same. */
export type Proposal = { number: number; gate: Gate }

/** What a promise reports: the last proposal that its sender accepted, or null. */
export type Report = Proposal | null

/** What an acceptor must not forget of one flight. `promised` is 0 before its first promise. */
export type Slot = { flight: number; promised: number; accepted: Report }

export type Disk = {
  /** In the order in which the node first wrote of them. A proposer promises its own number, so that is here too. */
  slots: Slot[]
  /** A proposer rests so long before it asks again, and up to `jitterMs` longer. */
  restMs: number
  jitterMs: number
}

/** One try of a proposer, under one number. */
export type Ballot = {
  number: number
  /** By who promised, the proposer included. Nothing is added once a gate is proposed. */
  reports: { [node: NodeId]: Report }
  /** Null until it is proposed. */
  gate: Gate | null
  acceptedBy: NodeId[]
  /** The promise of each node that said no. */
  refusals: { [node: NodeId]: number }
  /** When the last letters left, and when the rest after them is over. */
  sentAtMs: ClockMs
  dueMs: ClockMs
}

/** What a node remembers of one flight. Nothing that is safe rests on it. */
export type Notes = {
  ballot: Ballot | null
  chosen: Proposal | null
  /** Who has asked for promises, and was not told since what is chosen. */
  rivals: NodeId[]
  /** The highest number in any letter. */
  highest: number
  /** For hindsight: what it accepted below a promise, and a gate that it said before it knew. */
  broken: { number: number; promised: number } | null
  guessed: Gate | null
}

type Memory = {
  /** Of the latest flights. */
  notes: { [flight: number]: Notes }
  /** Drawn at each start. The jitter of every rest is made from it, whether a rule or a student began the rest. */
  luck: number
  heardAtMs: LastHeard
}

type About = { flight: number; number: number }

/** What a proposer asks of acceptors: phases 1a and 2a. */
export type Ask = (About & { kind: 'prepare' }) | (About & { kind: 'accept'; gate: Gate })

export type Message =
  | Ask
  | (About & { kind: 'promise'; accepted: Report })
  | (About & { kind: 'accepted'; gate: Gate })
  | (About & { kind: 'no'; to: Ask['kind']; promised: number })
  | (About & { kind: 'chosen'; gate: Gate })

export type AcceptorAction =
  | { kind: 'promise'; letter: number; durable: boolean }
  | { kind: 'accept'; letter: number; durable: boolean }
  | { kind: 'no'; letter: number }

export type ProposerAction =
  | { kind: 'prepare'; request: number }
  | { kind: 'propose'; request: number; gate: Gate }
  | { kind: 'answer'; request: number }
  | { kind: 'again' }
  | { kind: 'tell'; letter: number }
  | { kind: 'set-rest'; restMs: number; jitterMs: number }

export type Action = AcceptorAction | ProposerAction

/** An action that took thought, with what the node knew just before it. */
export type Deed = { flight: number } & (
  | { kind: 'promise' | 'accept' | 'no'; number: number; promised: number }
  | { kind: 'propose'; gate: Gate; wish: Gate; promises: number; highest: Report }
  | { kind: 'answer'; gate: Gate; accepted: number; isTold: boolean }
  | { kind: 'again'; waitedMs: number }
)

/** A customer asks for the gate of a flight, and would like `wish`. Any gate serves, if it is the chosen one. */
export type Operation = { kind: 'gate'; flight: number; wish: Gate }
export type Reply = { kind: 'gate'; flight: number; gate: Gate }

export type Refusal = {
  code:
    | 'answered-already'
    | 'asked-already'
    | 'ask-first'
    | 'proposed-already'
    | 'propose-first'
    | 'nothing-open'
    | 'nothing-to-tell'
}

export interface Paxos {
  disk: Disk
  memory: Memory
  message: Message
  action: Action
  operation: Operation
  reply: Reply
  refusal: Refusal
}

export type Self = AnySelf<Paxos>
