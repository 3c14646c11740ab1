// Node selectors such as `leader`, `minority` or `any`, which presets and fault plans use in place of node ids. A
// selector is resolved when its fault starts, so one plan works for any leader and cluster size.

import type { Fault, FaultParams } from '../sim/model/fault.ts'
import type { Json, NodeId, Roles } from '../sim/model/types.ts'

/** The cluster state and random source needed to resolve selectors. */
export interface Cast {
  ids: readonly NodeId[]
  /** The leader, or a substitute if there is none. */
  leader: NodeId
  /** The last node to acquire the lock, if any. */
  holder?: NodeId | undefined
  /** Absent if the mission has no roles, or before they are assigned. */
  roles?: Roles | undefined
  /** Returns an integer from `min` to `max` inclusive. The same `purpose` gives the same number. */
  pick(what: string, min: number, max: number): number
}

/** Draws `count` nodes from `from` without replacement, and returns them in seat order. */
function some({ pick, ids }: Cast, what: string, from: readonly NodeId[], count: number): NodeId[] {
  const pool = [...from]
  const chosen = Array.from(
    { length: Math.min(count, pool.length) },
    (_, n) => pool.splice(pick(`${what} ${n}`, 0, pool.length - 1), 1)[0],
  )
  return ids.filter(id => chosen.includes(id))
}

const others = ({ ids, leader }: Cast): NodeId[] => ids.filter(id => id !== leader)
const minority = ({ ids }: Cast): number => Math.max(1, (ids.length - 1) >> 1)
/** Returns the nodes that have a role. Falls back to the leader, or its substitute, if there are none. */
function ofRole({ ids, leader, roles = {} }: Cast, role: string): NodeId[] {
  const found = ids.filter(id => roles[id] === role)
  return found.length === 0 ? [leader] : found
}

/** The node selectors. `minority` is the largest minority: two nodes in a cluster of five. */
export const NODE_SELECTORS = {
  leader: ({ leader }) => [leader],
  others,
  all: ({ ids }) => [...ids],
  any: cast => some(cast, 'any', cast.ids, 1),
  'any-other': cast => some(cast, 'any other', others(cast), 1),
  half: cast => some(cast, 'half', cast.ids, cast.ids.length >> 1),
  'half-of-others': cast => some(cast, 'half of others', others(cast), (cast.ids.length - 1) >> 1),
  minority: cast => some(cast, 'minority', cast.ids, minority(cast)),
  majority: cast => some(cast, 'majority', cast.ids, cast.ids.length - minority(cast)),
  'leaders-minority': cast =>
    cast.ids.filter(
      id => id === cast.leader || some(cast, 'with the leader', others(cast), minority(cast) - 1).includes(id),
    ),
  'leaders-majority': cast =>
    cast.ids.filter(
      id =>
        id === cast.leader ||
        some(cast, 'with the leader', others(cast), cast.ids.length - minority(cast) - 1).includes(id),
    ),
  bank: cast => ofRole(cast, 'bank'),
  'any-till': cast => some(cast, 'any till', ofRole(cast, 'till'), 1),
  lock: cast => ofRole(cast, 'lock'),
  file: cast => ofRole(cast, 'file'),
  holder: cast => (cast.holder === undefined ? some(cast, 'any worker', ofRole(cast, 'worker'), 1) : [cast.holder]),
} as const satisfies { readonly [word: string]: (cast: Cast) => NodeId[] }
export type TargetWord = keyof typeof NODE_SELECTORS

export const isTargetWord = (value: unknown): value is TargetWord =>
  typeof value === 'string' && Object.hasOwn(NODE_SELECTORS, value)

/** The role that each role-specific selector requires. */
const ROLE_AIMED_AT: { readonly [W in TargetWord]?: string } = {
  bank: 'bank',
  'any-till': 'till',
  lock: 'lock',
  file: 'file',
  holder: 'worker',
}

/** Returns the selectors that are valid in a mission with these roles. */
export const selectorsForRoles = (roles: readonly string[]): TargetWord[] =>
  Object.keys(NODE_SELECTORS)
    .filter(isTargetWord)
    .filter(word => {
      const role = ROLE_AIMED_AT[word]
      return role === undefined || roles.includes(role)
    })

/**
 * Returns the parameters with every selector resolved to nodes, in seat order. A value that is neither a selector nor a
 * node of this cluster is kept, so that `validateFaultParams` can report it.
 */
export function resolve(fault: Fault, params: { readonly [name: string]: Json }, cast: Cast): FaultParams {
  const nodesOf = (value: Json): Json[] => (isTargetWord(value) ? NODE_SELECTORS[value](cast) : [value])
  const resolved: { [name: string]: Json } = Object.fromEntries(
    Object.entries(params).map(([name, value]): [string, Json] => {
      const type = fault.fields[name]?.type
      if (type === 'node') return [name, nodesOf(value)[0] ?? value]
      if (type !== 'nodes' || !Array.isArray(value)) return [name, value]
      const chosen = new Set(value.flatMap(nodesOf))
      const known = cast.ids.filter(id => chosen.has(id))
      return [name, [...known, ...[...chosen].filter(one => !known.includes(one as NodeId))]]
    }),
  )
  const { from, to } = resolved
  return Array.isArray(from) && Array.isArray(to)
    ? { ...resolved, from: withoutOnly(from, to), to: withoutOnly(to, from) }
    : resolved
}

/**
 * Removes a node from one end of a link fault if it is the only node at the other end. A node has no link to itself,
 * and "from A to A and D" would confuse the reader.
 */
const withoutOnly = (end: readonly Json[], other: readonly Json[]): Json[] =>
  other.length === 1 && end.length > 1 ? end.filter(one => one !== other[0]) : [...end]
