// What a lieutenant can conclude from the messages of a battle: its votes, its decision, and who may have lied.

import { majorityOf } from '../../sim/model/types.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { clockAtStep, commanderOf, lieutenantsOf, movesOf, notesOf, recipientsOf, usesSignatures } from './state.ts'
import type { HeldOrder, Order, Self, Tally } from './state.ts'

/**
 * What one general is known to have said. A vote is `due` until its deadline and `missing` after it, even if it
 * arrives later. Where signatures are used, one without the commander's is `unsigned`.
 */
export type Vote = { from: NodeId } & (
  | { status: 'counted' | 'unsigned'; order: Order }
  | { status: 'missing'; order: Order | null }
  | { status: 'due'; order: null }
)

/** Returns the order or relay of another general. */
export function voteFrom(self: Self, from: NodeId): Vote {
  const received = notesOf(self).received[from]
  if (received?.isTimely === true)
    return { from, status: usesSignatures(self) && !received.isSigned ? 'unsigned' : 'counted', order: received.order }
  const deadlineMs = clockAtStep(self, from === commanderOf(self) ? 'orderDeadlineMs' : 'relayDeadlineMs')
  return self.clockMs < deadlineMs
    ? { from, status: 'due', order: null }
    : { from, status: 'missing', order: received?.order ?? null }
}

export function heldOrderOf(self: Self): HeldOrder {
  const { status, order } = voteFrom(self, commanderOf(self))
  return status === 'due' || status === 'missing' ? status : order
}

/** Returns what a loyal lieutenant relays, or null while it must wait for the order. */
export function orderToRelay(self: Self): Order | null {
  const held = heldOrderOf(self)
  if (held === 'due') return null
  return held === 'missing' ? 'retreat' : held
}

/** A lieutenant's own vote is the order that it received. If it has relayed something else, it counts that. */
function ownVote(self: Self): Vote {
  const { sent } = movesOf(self)
  if (sent === null || sent === orderToRelay(self) || usesSignatures(self))
    return { ...voteFrom(self, commanderOf(self)), from: self.id }
  return { from: self.id, status: 'counted', order: sent }
}

/** Returns one vote for each lieutenant, in the order of their names. */
export const votesOf = (self: Self): Vote[] =>
  lieutenantsOf(self).map(id => (id === self.id ? ownVote(self) : voteFrom(self, id)))

export const majoritySizeOf = ({ peers }: Self): number => majorityOf(peers.length)

export const attackThresholdOf = (self: Self): number => self.disk.attackThreshold ?? majoritySizeOf(self)

const countOf = (votes: readonly Vote[], order: Order): number =>
  votes.filter(vote => vote.status === 'counted' && vote.order === order).length

export const tallyOf = (self: Self, votes = votesOf(self)): Tally => ({
  attacks: countOf(votes, 'attack'),
  due: votes.filter(({ status }) => status === 'due').length,
  total: votes.length,
  needed: attackThresholdOf(self),
})

/** The function `majority` of OM(m), with retreat for a tie. Returns null while the due votes could change it. */
export function majorityDecision({ attacks, due, needed }: Tally): Order | null {
  if (attacks >= needed) return 'attack'
  return attacks + due < needed ? 'retreat' : null
}

/** Returns the decision that follows from the votes, or null while the due votes could change it. */
export function decisionFrom(self: Self, votes = votesOf(self)): Order | null {
  const tally = tallyOf(self, votes)
  if (!usesSignatures(self)) return majorityDecision(tally)
  // The function `choice` of SM(m): obey a single signed order, and retreat with none or both.
  if (countOf(votes, 'retreat') > 0) return 'retreat'
  if (tally.due > 0) return null
  return tally.attacks > 0 ? 'attack' : 'retreat'
}

/** Returns whether a lieutenant would hold its messages if `suspect` were the only traitor. */
export function couldBeTraitor(self: Self, suspect: NodeId): boolean {
  const commander = commanderOf(self)
  const held = heldOrderOf(self)
  const isHonest = ({ status, order }: Vote): boolean => {
    if (status === 'due' || status === 'missing') return status === 'due'
    // A loyal lieutenant relays an unsigned retreat if a traitorous commander sent it nothing.
    if (status === 'unsigned') return suspect === commander && order === 'retreat'
    return suspect === commander || held === 'due' || order === held
  }
  const relays = recipientsOf(self).map(id => voteFrom(self, id))
  if (suspect === commander) return relays.every(isHonest)
  const hasOtherSignedOrder = usesSignatures(self) && relays.some(vote => vote.status === 'counted' && !isHonest(vote))
  return held !== 'missing' && !hasOtherSignedOrder && relays.every(vote => vote.from === suspect || isHonest(vote))
}

/** Returns the general whom a lieutenant's messages prove to be the traitor, if there is one. */
export function provenTraitorOf(self: Self): NodeId | undefined {
  const suspects = self.peers.filter(peer => couldBeTraitor(self, peer))
  return suspects.length === 1 ? suspects[0] : undefined
}
