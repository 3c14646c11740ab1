import type { JsonObject } from '#shared/consistency/json.ts'
import type { Lane } from '#shared/sim/model/view/sequence.ts'
import type { ClientRequest, ReplyRules } from '../client.ts'
import type { Message } from '../network.ts'
import type { Body } from '../protocol.ts'
import type { AppliedFault } from '../schedule.ts'

/** Values count up from here, far from message ids, so that a value can be recognised in any message. */
export const FIRST_VALUE = 7_000_001

/** What happened in a run. Each list is in the order of its items' beginnings. */
export interface RunHistory {
  /** With the final reads, and without `init` and `topology`. */
  requests: readonly ClientRequest[]
  /** The final reads that were served. */
  finalReads: readonly ClientRequest[]
  /** The messages among nodes and services. */
  messages: readonly Message[]
  faults: readonly AppliedFault[]
}

/** A request with its labels in the diagram. */
export interface LabelledRequest {
  request: ClientRequest
  label: string
  /** What it returned, if it was served. The default is "ok". */
  result?: string
}

/** What shows a violation. The most important items of each list come first, because a report has room for few. */
export interface Evidence {
  /** States what was observed. It never guesses at the program's bug. */
  sentence: string
  messages?: readonly Message[]
  /** Faults to draw, besides those that affected the messages. */
  faults?: readonly AppliedFault[]
  /** Returns the changes of a node's state, in time order. */
  statesOf?(node: string): Lane['states']
}

export interface Violation extends Evidence {
  code: 'wrong-echo' | 'duplicate-id' | 'missing-value' | 'unexpected-value' | 'wrong-sum' | 'not-linearizable'
  /** Completes "Violated: ". */
  invariant: string
  /** The first is the one whose reply shows the violation. */
  requests: readonly [LabelledRequest, ...LabelledRequest[]]
}

/** What the clients request, and how the replies are checked. The messages are those of Maelstrom's workloads. */
export interface Workload extends ReplyRules {
  /** Each request with its reply, for the help. */
  synopsis: readonly string[]
  /** Of all clients together, if replies are immediate. */
  requestsPerSecond: number
  /** The default is 1. */
  clientsPerNode?: number
  /** Replaces `Timing.requestTimeoutMs` during the load. */
  timeoutMs?: number
  /** Returns the neighbours of each node, for a workload that sends `topology` after `init`. */
  topology?(ids: readonly string[]): JsonObject
  /** Creates the generator of one run's requests. `draw` returns a random integer, with inclusive bounds. */
  createLoad(draw: (min: number, max: number) => number): (nowMs: number) => Body
  finalReads?: {
    list(requests: readonly ClientRequest[]): Body[]
    /** Who must serve each of them for the run to pass. */
    servedBy: 'every node' | 'any node'
  }
  /** Returns the earliest violation, or null. Throws `RunFailure` if it cannot decide. */
  check(history: RunHistory): Violation | null
}

/** The final reads of a workload whose replicas must converge. */
export const READ_EVERY_NODE = { list: () => [{ type: 'read' }], servedBy: 'every node' } as const

/** Returns the crashes that began in a period. */
export const crashesBetween = ({ faults }: RunHistory, fromMs: number, toMs: number): AppliedFault[] =>
  faults.filter(fault => fault.type === 'crash' && fault.fromMs >= fromMs && fault.fromMs <= toMs)

/** Returns the node or service that answered a request, or else the node that was asked. */
export const responderOf = ({ node, reply }: ClientRequest): string => reply?.from ?? node
