import type { ReadonlySignal } from '@preact/signals'
import type { Field } from '#shared/sim/model/fields.ts'
import type { StudentView, Told } from '#shared/sim/model/shown/screen.ts'
import type { Json, Letter, NodeId, OpenRequest, Shape } from '#shared/sim/model/types.ts'
import type { Did } from './known.ts'

/** A number of the node's own, with its slider. */
export interface Dial {
  /** Its action, whom that is about, and its field. */
  id: string
  /** Numbers of the same action are set together. */
  group: string
  name: string
  label: string
  note: string | null
  least: number
  /** As far as physics lets it go. */
  most: number
  step: number
  unit: string
  now: number
  /** What sends it: all numbers of the action as they are now. */
  action: Action
  /** What hands it back to the rule that sets it too; nothing while that rule has it, null where there is none. */
  handBack: readonly Action[] | null
}

/** What a student holds: which things are in hand, which key is half pressed, which form is open. Page times in ms. */
export interface Hands {
  readonly picked: ReadonlySignal<Picked>
  readonly target: ReadonlySignal<NodeId | null>
  readonly warned: ReadonlySignal<string | null>
  readonly editing: ReadonlySignal<string | null>
  readonly sending: ReadonlySignal<ReadonlySet<string>>
  /** Keys that were pressed and whose action the node has not done yet: a node that is slow takes its time. */
  readonly underWay: ReadonlySignal<ReadonlySet<string>>
  /** The actions of those keys, oldest first. */
  waiting(): readonly Action[]
  /** Whether a key was pressed while the node stands still: it stays down, and is not pressed twice. */
  isDown(choice: Choice): boolean
  take(column: 'letter' | 'request', n: number): void
  aim(peer: NodeId): void
  /** `isDoubleClick`: the second click of two, which may meet a key that the first has moved under the pointer. */
  press(choice: Choice, isDoubleClick?: boolean): void
  /** A number key. Says nothing when no such key is on the screen. */
  pressNumber(desk: Desk, number: number): void
  /** Fills in what a choice still asked for, and does it. */
  fill(choice: Choice, values: { readonly [name: string]: Json }): void
  /** Does an action that no key stands for, such as that of a slider; `id` names it in `sending` and `underWay`. */
  set(id: string, action: Action): void
  cancel(): void
  /** The node did what was asked of it, or will not. */
  did(what: Did): void
  /**
   * The desk as it is now shown: what is hot stays hot. `question`: one that has taken the numbers for its answers.
   */
  see(desk: Desk, question?: string | null): void
  /** Whether a number has meant nothing else just now. If it has, the student is told to look again. */
  isSteady(number: number): boolean
}
/** What lies before a student: letters, requests, and the keys that can be pressed. */

export type Asked = { name: string; field: Extract<Field, { type: 'integer' | 'choice' | 'peer' | 'stamp' }> }

export type Action = Shape['action'] & { [field: string]: Json }

/** One key: what pressing it does. */
export interface Choice {
  /** The verb, and the letter or request that it is about. */
  id: string
  label: string
  consequence: string | null
  action: Action
  /**
   * Fields of it that the machine fills in: shown here, and left open in what is sent, since the node may know more
   * when it comes to it.
   */
  fills: readonly string[]
  /** What the student must still say before it can be done, and the numbers as they are now. */
  asks: Asked[]
  now: { readonly [field: string]: number }
  refusal: string | null
  warning: string | null
  /** One of the answers to the same question, which stand in one row. */
  inRow: boolean
  /** 1 to 9, as the mission names it; null while its card or ticket is not hot. */
  number: number | null
}

/** `times`: how often the sender has said this very thing. */
export interface LetterCard {
  letter: Letter
  times: number
  told: Told
  state: 'hot' | 'new' | 'done' | 'old'
  choices: Choice[]
}

export interface Ticket {
  request: OpenRequest
  command: string
  hold: string
  /** Nothing should be done about it yet. */
  early?: boolean
  /** Told in the place of the time until the deadline. */
  countdown?: string
  hot: boolean
  choices: Choice[]
}

/**
 * What is in the student's hands. `taken`: the letter they took themselves, which stays hot however old it is. `last`:
 * the column they touched last, which keeps its keys when there are too many.
 */
export interface Picked {
  letter: number | null
  request: number | null
  taken: number | null
  /** The ticket that they took themselves: it stays hot though it is early. */
  takenRequest?: number | undefined
  last: 'letter' | 'request' | null
}

export interface Desk {
  view: StudentView
  cards: LetterCard[]
  tickets: Ticket[]
  dock: Choice[]
  /** Keys of the dock for chores whose time has come, where they are done by hand. */
  due: Choice[]
  /** Where all rules run by themselves: the numbers that are left to the hand, and nothing else is. */
  dials: Dial[]
  picked: Picked
}
