// Start positions exist because some instructive states, such as Figure 8 of the Raft paper, practically never arise
// under random faults. A recording stores only the position's id, so changing a position requires a new version of its
// mission.

import type { Fact } from '../facts.ts'
import type { PlanStep } from '../plan.ts'
import type { NodeId, Self, Shape, SimMs } from '../types.ts'

/** A round that begins in the midst of things, as a chess problem does, and ends with a question. */

/** How one round ended, in the terms of its position's question. */
export interface Ending {
  /** One short sentence, the same for all rounds that ended alike: a class counts its clusters by it. */
  verdict: string
  /** Who did what, and when. */
  story: string
  /** By node: the place in its row of the picture, from 0, from which on it lost what it had at the start. */
  lostFrom: { readonly [node: NodeId]: number }
}

/** What is asked when the round is over. */
export interface Closing {
  question: string
  /** What holds however the round went. */
  answer: string
  /** The position from above, a row a node. `legend` says what the cells are, `lost` what it means to lose one. */
  picture: { legend: string; lost: string; rows: { readonly [node: NodeId]: readonly (string | number)[] } }
  /** Is shown all facts of one round, in order. It bears any round: one that was cut short, or had other faults. */
  watch(): { take(fact: Fact): void; ending(): Ending }
}

/** A start position, such as the logs of Figure 8 of the Raft paper. Recordings name it by its id alone. */
export interface Position<S extends Shape = Shape> {
  title: string
  /** For the student, 60 words at most, in the place of the mission's. */
  brief: string
  /** What the instructor says and looks for, in the place of the mission's runbook. */
  runbook: readonly { atMs: number; say: string }[]
  /** The one size of a cluster that it has. */
  nodes: number
  /** How long it is usually played, by the wall's clock. */
  minutes: number
  /** The nodes that are most worth a student, the best first. One practises alone at the first. */
  seats: readonly NodeId[]
  /** What a node has at time 0. `fresh`: what it would have at the mission's beginning. */
  state(id: NodeId, fresh: Pick<Self<S>, 'disk' | 'memory' | 'clockMs' | 'timings'>): Pick<Self<S>, 'disk' | 'memory'>
  /**
   * By customer: when it first asks, whom, and for what. Its later requests, and those of further customers, are the
   * workload's.
   */
  firstRequests?: readonly { atMs: SimMs; node: NodeId; operation: S['operation'] }[]
  /** The faults that belong to it, played once. */
  chaos: readonly PlanStep[]
  /** What steps of a plan may wait for: each tells from the disks of all nodes, by seat, whether it is reached. */
  milestones?: { readonly [name: string]: { isReached(disks: readonly S['disk'][]): boolean } }
  closing: Closing
}

/** A mission, as far as its positions go. */
export interface Positioned {
  positions?: { readonly [id: string]: Position }
}

/** The position of this id; undefined for none, for an empty id, and for one that the mission does not have. */
export const positionOf = (mission: Positioned | null | undefined, id: string | undefined): Position | undefined =>
  id !== undefined && Object.hasOwn(mission?.positions ?? {}, id) ? mission?.positions?.[id] : undefined

/** Why a cluster of this size cannot begin at the position, in words; null when it can, or none is asked for. */
export function wrongPosition(
  mission: Positioned & { id: string },
  id: string | undefined,
  nodes: number,
): string | null {
  if (id === undefined) return null
  const position = positionOf(mission, id)
  const known = Object.keys(mission.positions ?? {})
  if (known.length === 0) return `${mission.id} has no start position ${id}, nor any other.`
  if (position === undefined) return `${mission.id} has no start position ${id}. It has ${known.join(', ')}.`
  return position.nodes === nodes ? null : `The start position ${id} has ${position.nodes} nodes, not ${nodes}.`
}
