// Finds what a fault was aimed at. A recording has only the letters of its nodes, and the same letters miss in the next
// round: "A and E" was the leader's minority only while A led. So this looks for the selectors that, whatever they
// draw, select nodes in the same situation as those that the fault hit.

import type { Fault, FaultParams } from '../sim/model/fault.ts'
import type { Json, NodeId, Roles } from '../sim/model/types.ts'
import { createTargetContext, resolveSelectors } from './selectors.ts'
import type { NodeSelector } from './selectors.ts'
import { itemsOf } from './step-references.ts'

/** The cluster at the start of a fault. */
export interface AimContext {
  ids: readonly NodeId[]
  leader: NodeId | undefined
  holder: NodeId | undefined
  roles: Roles | undefined
}

/** The value of a node field: selectors, references or letters. */
type Aim = readonly Json[]

/** How many draws of its random selectors an aim has to pass. */
const DRAW_COUNT = 64

/** The aims that need a leader, and those that draw nodes beside it. */
const LEADER_AIMS: readonly NodeSelector[][] = [['leader'], ['others']]
const DRAWN_LEADER_AIMS: readonly NodeSelector[][] = [
  ['any-other'],
  ['leaders-minority'],
  ['leaders-majority'],
  ['half-of-others'],
  ['leader', 'any-other'],
  ['leader', 'half-of-others'],
]

/** Returns the names of the fields that hold nodes. */
export const nodeFieldsOf = ({ fields }: Fault): string[] =>
  Object.keys(fields).filter(name => fields[name]?.type === 'nodes' || fields[name]?.type === 'node')

/** Returns the selectors of the roles that the cluster has, alone and in pairs. */
function roleAims({ roles = {}, holder }: AimContext): NodeSelector[][] {
  const present = Object.values(roles)
  const selectors: NodeSelector[] = (['bank', 'lock', 'file'] as const).filter(role => present.includes(role))
  if (holder !== undefined) selectors.push('holder')
  if (present.includes('till')) selectors.push('any-till')
  const pairs = selectors.flatMap((first, index) => selectors.slice(index + 1).map(second => [first, second]))
  return [...selectors.map(selector => [selector]), ...pairs]
}

/** Returns a string that is equal for parameters that name nodes in the same situations, whatever their letters. */
const shapeOf = (fields: readonly string[], params: FaultParams, { ids, leader, holder, roles }: AimContext): string =>
  ids
    .map(id =>
      [id === leader, id === holder, roles?.[id], fields.map(name => itemsOf(params[name]).includes(id))].join(),
    )
    .toSorted()
    .join(' ')

/** Yields each way to give every node field one of `aims`, the earlier aims first. */
function* combine(
  fault: Fault,
  [name, ...rest]: readonly string[],
  params: FaultParams,
  aims: readonly Aim[],
): Generator<FaultParams> {
  if (name === undefined) return yield params
  for (const aim of aims)
    if (fault.fields[name]?.type === 'nodes') yield* combine(fault, rest, { ...params, [name]: aim }, aims)
    else if (aim.length === 1) yield* combine(fault, rest, { ...params, [name]: aim[0] ?? null }, aims)
}

/** Returns the parameters as given and, for a partition, with its other side, which means the same. */
function equivalentsOf(fault: Fault, params: FaultParams, ids: readonly NodeId[]): FaultParams[] {
  if (nodeFieldsOf(fault).join() !== 'side') return [params]
  return [params, { ...params, side: ids.filter(id => !itemsOf(params['side']).includes(id)) }]
}

/** Returns the parameters with selectors in place of their letters, or null if none of `aims` fit. */
function findAim(fault: Fault, params: FaultParams, context: AimContext, aims: readonly Aim[]): FaultParams | null {
  const { ids, leader, holder, roles } = context
  const fields = nodeFieldsOf(fault)
  const draws = Array.from({ length: DRAW_COUNT }, (_, seed) => ({
    ...createTargetContext(ids, leader === undefined ? [] : [leader], seed),
    holder,
    roles,
  }))
  const shapes = equivalentsOf(fault, params, ids).map(equivalent => shapeOf(fields, equivalent, context))
  const fits = (aimed: FaultParams): boolean =>
    draws.every(draw => shapes.includes(shapeOf(fields, resolveSelectors(fault, aimed, draw), context)))
  return [...combine(fault, fields, params, aims)].find(fits) ?? null
}

/**
 * Returns a fault's parameters with its aim in place of its letters, or unchanged if it has none. `earlier` holds the
 * nodes of earlier steps by their references. A fault that spared the leader and the roles, and hit the nodes of such a
 * step, refers to that step.
 */
export function inferAim(
  fault: Fault,
  params: FaultParams,
  context: AimContext,
  earlier: ReadonlyMap<string, Json>,
): FaultParams {
  const { ids, leader } = context
  const fixedAims = [['all'], ...(leader === undefined ? [] : LEADER_AIMS), ...roleAims(context)]
  const fixed = findAim(fault, params, context, fixedAims)
  if (fixed !== null) return fixed
  const fields = nodeFieldsOf(fault)
  const isAll = (name: string): boolean => itemsOf(params[name]).length === ids.length
  const asAll = Object.fromEntries(fields.filter(isAll).map(name => [name, ['all']]))
  const referring = fields
    .filter(name => !isAll(name))
    .map(name => {
      const nodes = itemsOf(params[name])
      const match = [...earlier].find(([, other]) => itemsOf(other).join() === nodes.join())
      if (match === undefined || nodes.includes(leader ?? null)) return null
      return [name, Array.isArray(params[name]) ? [match[0]] : match[0]] as const
    })
  if (referring.every(entry => entry !== null)) return { ...params, ...asAll, ...Object.fromEntries(referring) }
  const drawn = leader === undefined ? null : findAim(fault, params, context, [...fixedAims, ...DRAWN_LEADER_AIMS])
  return drawn ?? { ...params, ...asAll }
}
