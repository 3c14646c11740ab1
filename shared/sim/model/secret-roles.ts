// Secret roles, such as the traitor among the Byzantine generals. A round is divided into periods of equal length, and
// the roles are drawn from the seed at the start of each.
//
// A mission has secret roles if `setup.secretRoles` is defined. They are revealed by:
//   - the fact `secret-roles`, which belongs to no node, so no student receives it;
//   - `Self.secretRole` of the holder, and the rest of its state, its `acted` facts and its `sent` facts;
//   - whatever is computed from those: violations, root causes, counts of moves and scores;
//   - the seed.
// While a round runs, a view that students can see must show none of these for a node other than their own.

import type { Fact } from './facts.ts'
import type { NodeId, Roles, Self, Stage } from './types.ts'

/** What the roles of one period may depend on. */
export interface SecretRoleDraw {
  /** From 1. */
  period: number
  nodes: readonly NodeId[]
  /** The nodes that students play. */
  students: readonly NodeId[]
  /** The id of the round's start position, if it has one. */
  position: string | undefined
  stage: Stage | undefined
  /** Whether the round is solo play or homework. An adversary has no scored move there, and only bots to deceive. */
  isSelfPaced: boolean
  /**
   * Draws one of the candidates, with a probability in proportion to its weight. The weight is multiplied for a student
   * who has not had a secret role yet, by more in each period. `weightOf` returns a positive integer, by default 1.
   */
  pick(this: void, candidates: readonly NodeId[], weightOf?: (node: NodeId) => number): NodeId
}

/** A mission's secret roles. */
export interface SecretRoles {
  /**
   * The length of a period, in simulated ms. A new role triggers no rule and no update of the student's page, so the
   * protocol needs a timer at the start of each period, on every node.
   */
  periodMs: number
  /** Returns the roles for a period. It omits the nodes that have none. */
  assign(draw: SecretRoleDraw): Roles
  /** The roles that play against the protocol. Their moves are not graded, and are never the cause of a violation. */
  adversaries: readonly string[]
}

/** Returns whether a node currently has a secret role that plays against the protocol. */
export const isAdversary = ({ setup }: { setup: { secretRoles?: SecretRoles } }, { secretRole }: Self): boolean =>
  secretRole !== undefined && setup.secretRoles?.adversaries.includes(secretRole) === true

/** Returns the nodes that played against the protocol at the time of one of a round's facts. */
export function adversariesAt(
  { setup }: { setup: { secretRoles?: SecretRoles } },
  facts: readonly Fact[],
  { n }: Fact,
): NodeId[] {
  const { roles = {} } = facts.slice(0, n).findLast(fact => fact.kind === 'secret-roles') ?? {}
  return Object.keys(roles).filter(node => setup.secretRoles?.adversaries.includes(roles[node] ?? ''))
}
