import type { LastHeard } from '../last-heard.ts'
import type { ClockMs, NodeId, PendingRequest, Self as AnySelf } from '../../sim/model/types.ts'

/** What every page is made of, from top to bottom. */
export const PARTS = ['picture', 'text', 'prices'] as const
export type Part = (typeof PARTS)[number]

export interface LatencyBudget {
  /** Pages are only read: nothing has to outlive a crash. */
  disk: Record<string, never>
  memory: {
    /** Pages that this node puts together, by the number of their request here. */
    pages: { [request: string]: Page }
    /** Who waits at the own desk. The first one is being served, and is done at `readyAtMs`. */
    line: Errand[]
    readyAtMs: ClockMs
    /** How long the last few of each part took, in ms, the oldest first. */
    earlierMs: { [P in Part]: number[] }
    /** The last answer to a customer, with the parts that it really lacked. */
    answered: { page: number; said: Reply['kind']; missing: Part[]; atMs: ClockMs } | null
    heardAtMs: LastHeard
  }
  message: Message
  action: Action
  operation: Operation
  reply: Reply
  refusal: Refusal
}

export type Page = { [P in Part]: Fetch }

/** How one part of a page is being fetched. */
export interface Fetch {
  /** Every time that a holder was asked, in order. `isBusy`: it has turned the question away. */
  asks: { to: NodeId; atMs: ClockMs; isBusy: boolean }[]
  got: { from: NodeId; atMs: ClockMs } | null
}

/** One part of one page. `request` is the number of the page's request at the node that asks. */
export interface Wanted {
  request: number
  page: number
  part: Part
}
type Errand = Wanted & { from: NodeId }

export type Message = ({ kind: 'get' } & Wanted) | ({ kind: 'part' } & Wanted) | ({ kind: 'busy' } & Wanted)

export type Action =
  | { kind: 'ask'; request: number }
  | { kind: 'ask-both'; request: number }
  | { kind: 'hedge'; request: number }
  | { kind: 'whole'; request: number }
  | { kind: 'degrade'; request: number }
  | { kind: 'take'; letter: number }
  | { kind: 'busy'; letter: number }
  | { kind: 'fail-over'; letter: number }
  | { kind: 'serve' }
  | { kind: 'set-hedge'; hedgeMs: number }
  | { kind: 'set-give-up'; giveUpMs: number }
  | { kind: 'set-line'; places: number }

/** A customer wants a page. It keeps the waits that its cluster had set when it was asked for. */
export interface Operation {
  kind: 'page'
  page: number
  hedgeMs: number
  giveUpMs: number
}
export type Reply = { kind: 'whole'; page: number } | { kind: 'degraded'; page: number; missing: Part[] }

export type Self = AnySelf<LatencyBudget>
export type Request = PendingRequest<Operation>

/** Why an action cannot be done. */
export type Refusal =
  | { code: 'asked-already' }
  | { code: 'nobody-left' }
  | { code: 'nothing-missing' }
  | { code: 'nothing-ready' }
