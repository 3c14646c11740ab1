import type { LastHeard } from '../last-heard.ts'
import type { ClockMs, NodeId, Self as AnySelf } from '../../sim/model/types.ts'

/** What the shop sells, with its price. */
export const PRICES = { tea: 4, cake: 8, book: 12, hat: 22, lamp: 30, coat: 40 } as const
export type Item = keyof typeof PRICES

export interface ExactlyOnce {
  disk: {
    /** The bank's: every time that money moved, the oldest first. */
    book: Charge[]
    /** The bank's: how many letters may wait behind the one at its desk. */
    places: number
    /** A till's backoff: its first wait, and how many times as long each next one is. */
    firstWaitMs: number
    growth: number
  }
  memory: {
    heardAtMs: LastHeard
    /** A till's: what it has tried, by the number of the request. */
    tries: { [request: string]: Tries }
    /** A till's: how long the bank took to say “booked”, of the latest payments that needed one try. */
    tookMs: number[]
    /** A till's: its latest answers, each with the keys that it had sent for the purchase. */
    told: (Reply & Pick<Tries, 'keys'>)[]
    /** The bank's: the first letter is at the desk, which has read it at `readAtMs`. */
    line: Charge[]
    readAtMs: ClockMs
    /** The bank's: how many of the last entries of its book it has written since it started. */
    bookedSinceStart: number
    /** The bank's: what became of its latest letters. */
    handled: Handled[]
  }
  message: Message
  action: Action
  operation: Operation
  reply: Reply
  refusal: Refusal
}

/**
 * An order to move money. `key` is its idempotency key. `purchase` is there for the judge: no rule and no screen of the
 * bank reads it, since a bank cannot know what was bought.
 */
export interface Charge {
  key: string
  till: NodeId
  customer: number
  amount: number
  purchase: string
}

export interface Tries {
  /** The key of each charge that was sent. */
  keys: string[]
  firstAtMs: ClockMs
  /** When the wait began that lasts now: with the last charge, or with “busy”. */
  sinceMs: ClockMs
  isBusy: boolean
  /** The key of which the bank has said “booked”. */
  booked: string | null
}

export interface Handled {
  n: number
  key: string
  till: NodeId
  how: 'book' | 'repeat' | 'busy'
}

export type Message = ({ kind: 'charge' } & Charge) | { kind: 'booked'; key: string } | { kind: 'busy'; key: string }

export type TillAction =
  | { kind: 'charge'; request: number }
  | { kind: 'again'; request: number }
  | { kind: 'new-key'; request: number }
  | { kind: 'paid'; request: number }
  | { kind: 'unpaid'; request: number }
  | { kind: 'set-backoff'; firstWaitMs: number; growth: number }
export type BankAction =
  | { kind: 'take'; letter: number }
  | { kind: 'busy'; letter: number }
  | { kind: 'book' }
  | { kind: 'repeat' }
  | { kind: 'set-places'; places: number }
export type Action = TillAction | BankAction

/** A customer's `number`-th purchase. It is asked for at one till after the other, until one of them answers. */
export interface Operation {
  kind: 'pay'
  /** Counted from 1. */
  customer: number
  number: number
  item: Item
  bank: NodeId
}

/** `booked`: the key of which the till had heard “booked”, if it had. */
export interface Reply {
  kind: 'paid' | 'unpaid'
  customer: number
  number: number
  booked: string | null
}

export type Self = AnySelf<ExactlyOnce>

/** Why an action cannot be done. */
export type Refusal =
  | { code: 'charged-already' }
  | { code: 'charge-first' }
  | { code: 'answered-already' }
  | { code: 'desk-empty' }
  | { code: 'still-reading' }
  | { code: 'other-role' }
