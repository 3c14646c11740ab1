// Node selectors such as `leader`, `minority` or `any`, which presets and fault plans use in place of node ids. A
// selector is resolved when its fault starts, so one plan works for any leader and cluster size.

import { drawBetween } from '../sim/engine/random.ts'
import type { Fault, FaultParams } from '../sim/model/fault.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { Json, NodeId, Roles, Seed } from '../sim/model/types.ts'
import type { LockHolder } from './leaders.ts'

/** The cluster state and random source needed to resolve selectors. */
export interface SelectorContext {
  ids: readonly NodeId[]
  /** The leader, or a substitute if there is none. */
  leader: NodeId
  /** The last node to acquire the lock, if any. */
  holder?: NodeId | undefined
  /** The node whose turn it is at the time of a plan's step. Absent outside a plan. */
  nodeInTurn?: NodeId | undefined
  /** The nodes that students play, if that is known. */
  students?: readonly NodeId[] | undefined
  /** Absent if the mission has no roles, or before they are assigned. */
  roles?: Roles | undefined
  /** The number of the mission's bot-only nodes. Absent if it has none. */
  botOnlyNodes?: number | undefined
  /** Returns an integer from `min` to `max` inclusive. The same `purpose` gives the same number. */
  pick(purpose: string, min: number, max: number): number
}

/** Returns the nodes that students can play. */
export const seatsOf = ({ ids, botOnlyNodes = 0 }: Pick<SelectorContext, 'ids' | 'botOnlyNodes'>): NodeId[] =>
  ids.slice(0, ids.length - botOnlyNodes)

/** The nodes that have a special part in a cluster, other than its leaders. */
export interface SpecialNodes extends Pick<SelectorContext, 'roles' | 'botOnlyNodes'> {
  holder?: LockHolder | null
}

/**
 * Creates the context of a fault that the instructor starts. The same seed picks the same nodes, so a page
 * can preview what the server will do. While nobody leads, the first node counts as the leader. In a mission without
 * leaders, `leaders` is null and a random seat does.
 */
export function createTargetContext(
  ids: readonly NodeId[],
  leaders: readonly NodeId[] | null,
  seed: Seed,
  { roles, holder, botOnlyNodes }: SpecialNodes = {},
): SelectorContext {
  const pick: SelectorContext['pick'] = (purpose, min, max) => drawBetween(seed, `target ${purpose}`, 0, 0, min, max)
  const seats = seatsOf({ ids, botOnlyNodes })
  const leader = leaders === null ? seats[pick('stand-in', 0, seats.length - 1)] : (leaders[0] ?? ids[0])
  return { ids, leader: leader ?? '', holder: holder?.grantee, roles, botOnlyNodes, pick }
}

/** Draws `count` nodes from `from` without replacement, and returns them in seat order. */
export function sampleNodes(
  { pick, ids }: Pick<SelectorContext, 'pick' | 'ids'>,
  purpose: string,
  from: readonly NodeId[],
  count: number,
): NodeId[] {
  const pool = [...from]
  const chosen = Array.from(
    { length: Math.min(count, pool.length) },
    (_, n) => pool.splice(pick(`${purpose} ${n}`, 0, pool.length - 1), 1)[0],
  )
  return ids.filter(id => chosen.includes(id))
}

const others = ({ ids, leader }: SelectorContext): NodeId[] => ids.filter(id => id !== leader)
const minoritySize = ({ ids }: SelectorContext): number => Math.max(1, (ids.length - 1) >> 1)
/** Returns the nodes that have a role. Falls back to the leader, or its substitute, if there are none. */
function nodesWithRole({ ids, leader, roles = {} }: SelectorContext, role: string): NodeId[] {
  const matching = ids.filter(id => roles[id] === role)
  return matching.length === 0 ? [leader] : matching
}

function leaderWithPeers(context: SelectorContext, peerCount: number): NodeId[] {
  const peers = sampleNodes(context, 'with the leader', others(context), peerCount)
  return context.ids.filter(id => id === context.leader || peers.includes(id))
}

/** Returns a node that a student plays, or else any node, followed by `peerCount` others. */
function studentWithPeers(context: SelectorContext, peerCount: number): NodeId[] {
  const { ids, students = [] } = context
  const student = sampleNodes(context, 'student', students.length > 0 ? students : ids, 1)
  const peers = ids.filter(id => !student.includes(id))
  return [...student, ...sampleNodes(context, 'with the student', peers, peerCount)]
}

const everyOtherSeat = (context: SelectorContext, first: 0 | 1): NodeId[] =>
  seatsOf(context).filter((_, seat) => seat % 2 === first)

/** The node selectors. `minority` is the largest minority: two nodes in a cluster of five. */
export const NODE_SELECTORS = {
  leader: ({ leader }) => [leader],
  others,
  all: ({ ids }) => [...ids],
  any: context => sampleNodes(context, 'any', context.ids, 1),
  'any-other': context => sampleNodes(context, 'any other', others(context), 1),
  'in-turn': ({ nodeInTurn, leader }) => [nodeInTurn ?? leader],
  half: context => sampleNodes(context, 'half', context.ids, context.ids.length >> 1),
  'half-of-others': context => sampleNodes(context, 'half of others', others(context), (context.ids.length - 1) >> 1),
  minority: context => sampleNodes(context, 'minority', context.ids, minoritySize(context)),
  majority: context => sampleNodes(context, 'majority', context.ids, context.ids.length - minoritySize(context)),
  'leaders-minority': context => leaderWithPeers(context, minoritySize(context) - 1),
  'leaders-majority': context => leaderWithPeers(context, context.ids.length - minoritySize(context) - 1),
  student: context => studentWithPeers(context, 0),
  'students-peer': context => studentWithPeers(context, 1).slice(1),
  'students-minority': context => studentWithPeers(context, minoritySize(context) - 1),
  'students-majority': context => studentWithPeers(context, context.ids.length - minoritySize(context) - 1),
  'odd-seats': context => everyOtherSeat(context, 0),
  'even-seats': context => everyOtherSeat(context, 1),
  'bot-only': ({ ids, botOnlyNodes = 1 }) => ids.slice(-botOnlyNodes),
  bank: context => nodesWithRole(context, 'bank'),
  'any-till': context => sampleNodes(context, 'any till', nodesWithRole(context, 'till'), 1),
  lock: context => nodesWithRole(context, 'lock'),
  file: context => nodesWithRole(context, 'file'),
  holder: context =>
    context.holder === undefined
      ? sampleNodes(context, 'any worker', nodesWithRole(context, 'worker'), 1)
      : [context.holder],
} as const satisfies { readonly [selector: string]: (context: SelectorContext) => NodeId[] }
export type NodeSelector = keyof typeof NODE_SELECTORS

export const isNodeSelector = (value: unknown): value is NodeSelector =>
  typeof value === 'string' && Object.hasOwn(NODE_SELECTORS, value)

/** The role that each role-specific selector requires. */
const REQUIRED_ROLE: { readonly [W in NodeSelector]?: string } = {
  bank: 'bank',
  'any-till': 'till',
  lock: 'lock',
  file: 'file',
  holder: 'worker',
}

/** Returns the selectors that are valid in a mission, or in every mission if none is given. */
export const selectorsFor = (mission?: Pick<Mission, 'lesson' | 'setup'>): NodeSelector[] =>
  Object.keys(NODE_SELECTORS)
    .filter(isNodeSelector)
    .filter(selector => {
      if (selector === 'bot-only') return mission?.setup.botOnlyNodes !== undefined
      const role = REQUIRED_ROLE[selector]
      return role === undefined || mission?.lesson.roles?.[role] !== undefined
    })

/**
 * Returns the parameters with every selector resolved to nodes, in seat order. A value that is neither a selector nor a
 * node of this cluster is kept, so that `validateFaultParams` can report it.
 */
export function resolveSelectors(
  fault: Fault,
  params: { readonly [name: string]: Json },
  context: SelectorContext,
): FaultParams {
  const nodesOf = (value: Json): Json[] => (isNodeSelector(value) ? NODE_SELECTORS[value](context) : [value])
  const resolved: { [name: string]: Json } = Object.fromEntries(
    Object.entries(params).map(([name, value]): [string, Json] => {
      const type = fault.fields[name]?.type
      if (type === 'node') return [name, nodesOf(value)[0] ?? value]
      if (type !== 'nodes' || !Array.isArray(value)) return [name, value]
      const chosen = new Set([...new Set<Json>(value)].flatMap(nodesOf))
      const known = context.ids.filter(id => chosen.has(id))
      return [name, [...known, ...[...chosen].filter(node => !known.includes(node as NodeId))]]
    }),
  )
  const { from, to } = resolved
  return Array.isArray(from) && Array.isArray(to)
    ? { ...resolved, from: withoutSelfLink(from, to), to: withoutSelfLink(to, from) }
    : resolved
}

/** Returns whether the parameters resolve to different nodes depending on which node is the leader. */
export function dependsOnLeader(fault: Fault, params: FaultParams, ids: readonly NodeId[]): boolean {
  const resolved = ids.map(leader => resolveSelectors(fault, params, createTargetContext(ids, [leader], 0)))
  return new Set(resolved.map(item => JSON.stringify(item))).size > 1
}

/**
 * Removes a node from one end of a link fault if it is the only node at the other end. A node has no link to itself,
 * and "from A to A and D" would confuse the reader.
 */
const withoutSelfLink = (end: readonly Json[], other: readonly Json[]): Json[] =>
  other.length === 1 && end.length > 1 ? end.filter(node => node !== other[0]) : [...end]
