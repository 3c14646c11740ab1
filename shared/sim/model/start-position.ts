// Start positions exist because some instructive states, such as Figure 8 of the Raft paper, practically never arise
// under random faults. A recording stores only the position's id, so changing a position requires a new version of its
// mission.

import type { Fact } from './facts.ts'
import type { MissionStep } from './plan.ts'
import type { StageClients } from './stages.ts'
import type { NodeId, Self, MissionTypes, SimMs } from './types.ts'
import type { Cue } from './view/screen.ts'

/** How one round ended, with respect to its start position's closing question. */
export interface StartPositionOutcome {
  /** One short sentence, identical for all rounds with the same outcome, because clusters are grouped by it. */
  verdict: string
  /** An account of which node did what, and when. */
  story: string
  /**
   * For each node, the zero-based index of the first initial entry that it lost, within its row of
   * `ClosingQuestion.picture`.
   */
  lostFrom: { readonly [node: NodeId]: number }
}

/** The question that is discussed after the round. */
export interface ClosingQuestion {
  question: string
  /** An answer that holds however the round went. */
  answer: string
  /**
   * The global view of the start position, one row per node. `legend` explains the cells, and `lost` explains what it
   * means that a node has lost a cell's entry. `columns` has the headings, which are otherwise 1, 2, 3...
   */
  picture: {
    legend: string
    lost: string
    columns?: readonly string[]
    rows: { readonly [node: NodeId]: readonly (string | number)[] }
  }
  /**
   * Returns a watcher that takes all facts of one round in order. It must handle any round, including one that ended
   * early or had other faults.
   */
  watch(): { onFact(fact: Fact): void; outcome(): StartPositionOutcome }
}

/** A prepared state from which a round begins, such as the logs in Figure 8 of the Raft paper. */
export interface PositionModel<S extends MissionTypes = MissionTypes> {
  /** The only cluster size that the position supports. It may be outside the mission's range. */
  nodes: number
  /** The typical duration, in wall-clock minutes. */
  minutes: number
  /** The most interesting nodes for students, best first. Solo practice uses the first. */
  seats: readonly NodeId[]
  /** Returns a node's state at time 0. `initial` is the mission's normal initial state. */
  initialState(
    id: NodeId,
    initial: Pick<Self<S>, 'disk' | 'memory' | 'clockMs' | 'timings'>,
  ): Pick<Self<S>, 'disk' | 'memory'>
  /** The clients in a round with a stage, in place of the stage's. Default: those of the mission's workload. */
  clients?: StageClients<S>
  /** The first request of each client, by client number. Later requests and further clients follow the workload. */
  firstRequests?: readonly { atMs: SimMs; node: NodeId; operation: S['operation'] }[]
  /** The position's fault plan, which runs once. */
  faultPlan: readonly MissionStep[]
  /** Conditions that plan steps can wait for. Each is evaluated on the disks of all nodes, indexed by seat. */
  milestones?: { readonly [name: string]: { isReached(disks: readonly S['disk'][]): boolean } }
}

/** A start position with what people see of it. */
export interface StartPosition<S extends MissionTypes = MissionTypes> extends PositionModel<S> {
  title: string
  /** The student's briefing, at most 32 words. Replaces the mission's. */
  brief: string
  /** The instructor's cues: `opening`, and those that `faultPlan` names. They replace the mission's. */
  cues: { readonly [id: string]: Cue }
  closing: ClosingQuestion
}

/** The part of a mission that holds its start positions. */
export interface HasStartPositions<P extends PositionModel = StartPosition> {
  setup: { positions?: { readonly [id: string]: P } }
}

/** Returns the start position with this id, or undefined if the id is missing or unknown. */
export const findStartPosition = <P extends PositionModel>(
  mission: HasStartPositions<P> | null | undefined,
  id: string | undefined,
): P | undefined =>
  id !== undefined && Object.hasOwn(mission?.setup.positions ?? {}, id) ? mission?.setup.positions?.[id] : undefined

/** Returns an error message if the position is unknown or needs another cluster size. Null if valid or not given. */
export function validateStartPosition(
  mission: HasStartPositions<PositionModel> & { id: string },
  id: string | undefined,
  nodes: number,
): string | null {
  if (id === undefined) return null
  const position = findStartPosition(mission, id)
  const known = Object.keys(mission.setup.positions ?? {})
  if (known.length === 0) return `${mission.id} has no start position ${id}, nor any other.`
  if (position === undefined) return `${mission.id} has no start position ${id}. It has ${known.join(', ')}.`
  return position.nodes === nodes ? null : `The start position ${id} has ${position.nodes} nodes, not ${nodes}.`
}
