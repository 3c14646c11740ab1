// The types of the Byzantine generals' protocol, the schedule of a battle, and a node's initial state.

import { CLOCK_START_MS } from '../../sim/model/limits.ts'
import type { ClockMs, NodeId, Self as NodeSelf } from '../../sim/model/types.ts'

export interface ByzantineTypes {
  disk: Disk
  memory: Memory
  message: Message
  action: Action
  operation: Operation
  reply: Reply | Report
  refusal: Refusal
  timings: ReturnType<typeof timings>
}

export type Self = NodeSelf<ByzantineTypes>

/** The value on which the generals must agree. Retreat is the default for a message that is missing. */
export const ORDERS = ['attack', 'retreat'] as const
export type Order = (typeof ORDERS)[number]

export const opposite = (order: Order): Order => (order === 'attack' ? 'retreat' : 'attack')

/** What a traitor can do to one recipient. */
export const LIES = ['attack', 'retreat', 'late-attack', 'silence'] as const
export type Lie = (typeof LIES)[number]

/** One lie for each recipient, as the digits of a number in base 4. See `lies.ts`. */
export type Plan = number

/** The only secret role. */
export const TRAITOR = 'traitor'

/** The accusation of a general who cannot tell who lied. */
export const NOBODY = 'nobody'

/** `attack-only` is OM(1) with a loyal commander who always orders attack. `signed` is SM(1). */
export type Variant = 'oral' | 'attack-only' | 'signed'

/** What a general has done in one battle. */
interface Moves {
  battle: number
  /** The order or relay of a loyal general. */
  sent: Order | null
  /** The lies of a traitor. */
  plan: Plan | null
  hasSentLate: boolean
  decision: Order | null
  /** A node, or `NOBODY`. */
  accused: string | null
}

/** The state that survives a crash, so that a restarted general does not contradict itself. */
interface Disk {
  variant: Variant
  /** The number of votes with which this general attacks. Null means a majority. */
  attackThreshold: number | null
  moves: Moves
}

/** The first message of one sender in a battle. */
interface Received {
  order: Order
  isSigned: boolean
  isTimely: boolean
}

/** What a general has received and planned in one battle. */
interface Notes {
  battle: number
  received: { [sender: NodeId]: Received }
  /** The lies that a traitor is about to send. Null until it changes the suggested ones. */
  draft: Plan | null
}

/** How a battle ended for a general. */
interface PastBattle {
  battle: number
  decision: Order
  wasTraitor: boolean
}

/** The number of decided battles that a general remembers, for its board. */
export const PAST_BATTLES_MAX = 5

/** The state that a crash erases. */
interface Memory {
  past: PastBattle[]
  /** Shifts the lies that are suggested to a traitor, so that they hit others than in the last round. */
  suggestionShift?: number
  /** The lieutenant whom a bot misleads when it commands as the traitor. */
  target?: NodeId
  notes: Notes
}

/** `isSigned` says whether the message bears the commander's signature, which nobody else can produce. */
export type Message =
  | { kind: 'order'; battle: number; order: Order; isSigned: boolean }
  | { kind: 'relay'; battle: number; order: Order; isSigned: boolean }

export type Action =
  | { kind: 'order'; order: Order }
  | { kind: 'relay'; order: Order }
  | { kind: 'decide'; request: number; order: Order }
  | { kind: 'report'; request: number }
  | { kind: 'accuse'; suspect: string }
  | { kind: 'draft'; plan: Plan }
  | { kind: 'betray'; plan: Plan }
  | { kind: 'send-late' }
  | { kind: 'set-threshold'; votes: number }

/** The votes of a lieutenant. `needed` is the number with which it attacks. */
export type Tally = { attacks: number; due: number; total: number; needed: number }

/** What a lieutenant held when it relayed: an order, nothing yet, or nothing after the deadline. */
export type HeldOrder = Order | 'due' | 'missing'

/** What a general's decision should follow from. */
export type Basis = 'own-order' | 'majority' | 'signatures'

type WithFacts<Kind extends Action['kind'], Fields> = Extract<Action, { kind: Kind }> & { battle: number } & Fields

/** The mission's types as they appear in facts, where actions have their `extraFactFields`. */
export interface ByzantineFactTypes extends ByzantineTypes {
  action:
    | Extract<Action, { kind: 'report' | 'draft' | 'send-late' | 'set-threshold' }>
    | WithFacts<'order' | 'accuse', unknown>
    | WithFacts<'relay', { held: HeldOrder }>
    | WithFacts<'decide', Tally & { basis: Basis }>
    | WithFacts<'betray', { lies: { [recipient: NodeId]: Lie } }>
}

/** A general's army, which is the client, asks what to do. Its scout asks another general what that one has done. */
type Operation = { kind: 'decide' | 'scout'; battle: number }

/** `missed` lists the generals whose message did not arrive by its deadline. */
export type Reply = { kind: 'decision'; battle: number; order: Order; missed: NodeId[]; isSigned: boolean }

/** What a general tells a scout. `order` is null unless it has decided that battle, and still remembers. */
type Report = { kind: 'report'; battle: number; order: Order | null }

export type Refusal =
  | { code: 'wrong-asker' }
  | { code: 'not-commander' }
  | { code: 'not-lieutenant' }
  | { code: 'not-traitor' }
  | { code: 'already-sent' }
  | { code: 'order-first' }
  | { code: 'must-deceive' }
  | { code: 'cannot-accuse' }

/**
 * The schedule of a battle, in ms from its start. Each phase leaves a person 11 s to act, and the message 3 s to
 * arrive. It is the same at every help level.
 */
export const SCHEDULE = {
  armyAsksMs: 10_000,
  sendOrderByMs: 11_000,
  orderDeadlineMs: 14_000,
  sendRelayByMs: 25_000,
  relayDeadlineMs: 28_000,
  decideByMs: 39_000,
  battleMs: 40_000,
}

/** All clocks are exact, because the algorithm assumes synchronous rounds. */
export const timings = () => ({ ...SCHEDULE, clockErrorMs: 0 })

type HasClock = Pick<Self, 'clockMs'>

/** Returns the number of the current battle, from 1. */
export const battleOf = ({ clockMs }: HasClock): number =>
  1 + Math.max(0, Math.floor((clockMs - CLOCK_START_MS) / SCHEDULE.battleMs))

export const battleStartMs = (self: HasClock): ClockMs => CLOCK_START_MS + (battleOf(self) - 1) * SCHEDULE.battleMs

/** Returns the clock reading at a point of the current battle. */
export const clockAtStep = (self: HasClock, step: keyof typeof SCHEDULE): ClockMs =>
  battleStartMs(self) + SCHEDULE[step]

/**
 * Returns the commander of a battle, which is public. Command rotates backwards from B, so that A, which a student
 * plays in solo practice, is a lieutenant first and the commander next.
 */
export function commanderIn(nodes: readonly NodeId[], battle: number): NodeId {
  const seat = (((2 - battle) % nodes.length) + nodes.length) % nodes.length
  return nodes[seat] ?? ''
}

const generalsOf = ({ id, peers }: Self): NodeId[] => [id, ...peers].toSorted()

export const commanderOf = (self: Self): NodeId => commanderIn(generalsOf(self), battleOf(self))

export function lieutenantsOf(self: Self): NodeId[] {
  const commander = commanderOf(self)
  return generalsOf(self).filter(id => id !== commander)
}

/** Returns the generals to which this one sends: all lieutenants other than itself. */
export const recipientsOf = (self: Self): NodeId[] => lieutenantsOf(self).filter(id => id !== self.id)

export const isCommander = (self: Self): boolean => commanderOf(self) === self.id

export const isTraitor = ({ secretRole }: Self): boolean => secretRole === TRAITOR

export const usesSignatures = ({ disk }: Self): boolean => disk.variant === 'signed'

/** Returns whether one traitor can defeat generals who follow the rules: there are only three, without signatures. */
export const hasTooFewGenerals = (self: Self): boolean => self.peers.length < 3 && !usesSignatures(self)

const noMoves = (battle: number): Moves => ({
  battle,
  sent: null,
  plan: null,
  hasSentLate: false,
  decision: null,
  accused: null,
})

const noNotes = (battle: number): Notes => ({ battle, received: {}, draft: null })

/** Returns the moves of the current battle. The disk holds those of an earlier one until the general acts. */
export const movesOf = (self: Self): Moves =>
  self.disk.moves.battle === battleOf(self) ? self.disk.moves : noMoves(battleOf(self))

/** Returns the notes of the current battle. A crashed node, which the debrief may show, has none. */
export function notesOf(self: Self): Notes {
  const { notes }: Partial<Memory> = self.memory
  return notes?.battle === battleOf(self) ? notes : noNotes(battleOf(self))
}

/** Returns the latest battles that the general has decided, oldest first. A crashed node has none. */
export function pastBattlesOf(self: Self): readonly PastBattle[] {
  const { past }: Partial<Memory> = self.memory
  return past ?? []
}

/** Returns the question of the general's own army, while it awaits a decision. */
export const armyRequestOf = ({ requests }: Self) => requests.find(({ operation }) => operation.kind === 'decide')

export const hasSent = (self: Self): boolean => movesOf(self).sent !== null || movesOf(self).plan !== null

export const initialState = (): { disk: Disk; memory: Memory } => ({
  disk: { variant: 'oral', attackThreshold: null, moves: noMoves(1) },
  memory: { past: [], notes: noNotes(1) },
})
