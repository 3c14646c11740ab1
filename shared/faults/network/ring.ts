import type { Fault } from '../../sim/model/fault.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { paramValidator, standardDuration } from '../common.ts'

/** Returns how many neighbours a node needs on each side to form a majority with them. */
const neighbours = (nodes: number): number => Math.ceil((nodes >> 1) / 2)

const distance = (ids: readonly NodeId[], from: NodeId, to: NodeId): number => {
  const apart = Math.abs(ids.indexOf(from) - ids.indexOf(to))
  return Math.min(apart, ids.length - apart)
}

/**
 * A partial partition in which each node reaches a majority, and no two nodes reach the same one (based on Jepsen's
 * `majorities-ring`).
 */
export const ring = {
  title: 'Ring of majorities',
  sentence: () => 'Every node reaches a majority, its neighbours on a ring; no two nodes reach the same one.',
  fields: {},
  presets: [{ title: 'Ring of majorities', params: {} }],
  ...standardDuration,
  compositionHelp: 'Acts as a partition between nodes that are not close neighbours on the ring.',
  validator: paramValidator({ 'ring-too-small': 'A ring of majorities needs at least four nodes.' }, (_params, ids) =>
    ids.length < 4 ? 'ring-too-small' : null,
  ),
  link: (_params, from, to, { ids }) =>
    distance(ids, from, to) > neighbours(ids.length) ? { partitioned: true } : null,
} as const satisfies Fault
