import { NODE_IDS } from '../sim/model/types.ts'
import type { NodeId, MissionTypes } from '../sim/model/types.ts'
import type { Surprise, GlobalNodeState, GlobalState } from '../sim/model/view/screen.ts'

/** What missions ask of the truth, when they settle a bet or look back on a decision. */

/** The names of the nodes of which something holds. */
export const nodesWhere = <S extends MissionTypes>(
  { nodes }: GlobalState<S>,
  holds: (node: GlobalNodeState<S>) => boolean,
): NodeId[] => nodes.filter(holds).map(({ self }) => self.id)

/** The nodes that would answer a node now, itself included. */
export const inReach = <S extends MissionTypes>(truth: GlobalState<S>, of: NodeId): NodeId[] =>
  nodesWhere(
    truth,
    ({ self: { id }, state }) =>
      id === of || (state === 'ok' && truth.link(of, id) === 'open' && truth.link(id, of) === 'open'),
  )

/** Settles a bet whose answers are no and yes: in this order yes has the key Y. */
export const yesIf = (holds: boolean, actual: string): { answerIndex: number; actual: string } => ({
  answerIndex: holds ? 1 : 0,
  actual,
})

/** The node at a seat that a bet names. */
export const nameAt = (seat = 0): NodeId => NODE_IDS[seat] ?? '?'

/** A surprise of two sentences from a catalogue: what was believed, and what was. */
export const surprising = (weight: number, [believed = '', was = '']: readonly string[]): Surprise => ({
  headline: [believed, was],
  weight,
})
