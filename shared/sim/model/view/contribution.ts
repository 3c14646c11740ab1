// A contribution is something that a student's node did for a peer, such as a vote that helped to elect it. A mission
// finds them, and `shared/review/debrief/contributions.ts` chooses those that the student reads after the round.

import type { Fact, FactOf } from '../facts.ts'
import type { MissionTypes, NodeId, SimMs } from '../types.ts'

export interface Contribution {
  /** Contributions of one kind have the same sentence, with other values. */
  kind: string
  /** When it took effect at the peer. */
  atMs: SimMs
  /** The nodes that needed it. */
  peers: readonly NodeId[]
  /**
   * The facts that prove it, in order. They include every action of the student's node that it credits: if one of
   * those was a mistake or somebody else's, the student does not read it.
   */
  witness: readonly Fact[]
  /** Of contributions that are otherwise equal, the one with the highest priority is chosen. */
  priority: number
  /** Formats its sentence. A page calls it within `withPlayerNames`. */
  describe(this: void): string
}

/** What a mission reads of a finished round's `RoundTrace`. */
export interface MissionTrace<S extends MissionTypes = MissionTypes> {
  nodes: readonly NodeId[]
  /** A fact's number is its index. */
  facts: readonly Fact<S>[]
  /** Returns the message that a fact is about or responds to, with the action that sent it. */
  messageOf(fact: Fact<S>): { sent: FactOf<'sent', S>; action: Fact<S> } | undefined
}

/** Returns whether a fact is a student's own press. Neither a rule's action nor an answer given for them is. */
export const isPress = (fact: Fact): boolean => fact.kind === 'acted' && fact.rule === null && !fact.isAutomatic
