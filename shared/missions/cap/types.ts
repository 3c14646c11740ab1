import type { LastHeard } from '../last-heard.ts'
import type { ClockMs, NodeId, PendingRequest, Self as AnySelf } from '../../sim/model/types.ts'

/** For each node, how many entries of its list are known. */
export interface Counts {
  [node: NodeId]: number
}

/**
 * The list of what one node did, added up. Only that node makes entries, and they are copied in order: of two copies
 * the one with more entries has all that the other has.
 */
export interface List {
  entries: number
  deposited: number
  paid: number
  /** All that it ever lent, by borrower. */
  lent: { [to: NodeId]: number }
}
export interface Lists {
  [node: NodeId]: List
}

/** What a customer writes in the chat. `topic` and `depth` choose its words. */
export interface Post {
  id: string
  author: number
  /** The post that it answers, and the first one of its thread. */
  parent: string | null
  thread: string
  topic: number
  depth: number
}
/** A post as an entry of the list of the node that took it. */
interface Posted extends Post {
  node: NodeId
  entry: number
}

/** Whom a node asked for a customer, and who has answered. */
export interface Inquiry {
  asked: NodeId[]
  answered: NodeId[]
  askedAtMs: ClockMs
}

export interface Cap {
  disk: {
    lists: Lists
    /** In the order in which they came here. */
    posts: Posted[]
    /** Money that was lent, and is still counted as the node's own. */
    kept: number
    policy: Policy
  }
  memory: {
    /** By the number of the request. */
    inquiries: { [request: string]: Inquiry }
    /** What each peer is known to have on its disk: those posts need not be sent. */
    peerHas: { [peer: NodeId]: Counts }
    heardAtMs: LastHeard
    startedAtMs: ClockMs
    toldAtMs: ClockMs
  }
  message: Message
  action: Action
  operation: Operation
  reply: Reply
  refusal: Refusal
}

/** How long a balance waits to be sure, and how much is paid beyond the own part when no loan can be had. */
interface Policy {
  patienceMs: number
  credit: number
}

/** All lists that the sender knows, with the posts that the receiver may lack. */
export interface Copies {
  lists: Lists
  posts: readonly Posted[]
}

/** `request`: the number of the customer's request at the node that asks. */
export type Message =
  | ({ kind: 'news' } & Copies)
  | { kind: 'ask-lists'; request: number }
  | ({ kind: 'lists'; request: number } & Copies)
  /** `total`: of all loans to the asker, this one included. So a second copy borrows nothing more. */
  | { kind: 'ask-loan'; request: number; amount: number; total: number }
  | ({ kind: 'loan'; request: number } & Copies)

export type Action =
  | { kind: 'pay'; request: number }
  | { kind: 'borrow'; request: number; from: NodeId }
  | { kind: 'refuse'; request: number }
  | { kind: 'deposit'; request: number }
  | { kind: 'ask-all'; request: number }
  | { kind: 'say-sure'; request: number }
  | { kind: 'say-so-far'; request: number }
  | { kind: 'post'; request: number }
  | { kind: 'show'; request: number }
  | { kind: 'hold-back'; request: number }
  | { kind: 'show-all'; request: number }
  | { kind: 'lend'; letter: number }
  | { kind: 'lend-and-keep'; letter: number }
  | { kind: 'tell'; letter: number }
  | { kind: 'merge'; letter: number }
  | { kind: 'news' }
  | ({ kind: 'set-policy' } & Policy)

export type Operation =
  | { kind: 'withdraw'; amount: number }
  | { kind: 'deposit'; amount: number }
  | { kind: 'balance' }
  | { kind: 'post'; post: Post }
  | { kind: 'read' }

/** `entry`: the place that it has in the list of the node that answers. */
export type Reply =
  | { kind: 'paid'; amount: number; entry: number }
  | { kind: 'deposited'; amount: number; entry: number }
  | { kind: 'posted'; entry: number }
  /** `counts`: the entries of which it is the sum. */
  | { kind: 'balance'; amount: number; isSure: boolean; counts: Counts }
  /** `held`: how many posts of the thread were not shown. */
  | { kind: 'thread'; posts: readonly Post[]; held: number }
  | { kind: 'refused' }

export type Self = AnySelf<Cap>
export type Request = PendingRequest<Operation>

/** Why an action cannot be done. */
export type Refusal = { code: 'wants-another-thing' } | { code: 'has-enough' }
