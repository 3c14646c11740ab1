import type { FaultField, FaultParams } from '../sim/model/fault.ts'
import type { NodeId } from '../sim/model/types.ts'

/** The fields of a link fault: it affects the links from each node in `from` to each node in `to`. */
export const linkFields = {
  from: { type: 'nodes', proper: false },
  to: { type: 'nodes', proper: false },
} as const satisfies { [name: string]: FaultField }
export const nodeFields = { nodes: { type: 'nodes', proper: false } } as const satisfies {
  [name: string]: FaultField
}

/** Declares an integer from `min` to `max`, inclusive. */
export const integerField = (
  unit: string,
  min: number,
  max: number,
  defaultValue: number,
  step = 1,
): Extract<FaultField, { type: 'integer' }> => ({ type: 'integer', min, max, step, unit, defaultValue })

/** Preset parameters for all links, in both directions. */
export const ALL_LINKS = { from: ['all'], to: ['all'] } as const
/** Preset parameters for the leader's outgoing links. */
export const LEADER_LINKS = { from: ['leader'], to: ['others'] } as const

/** Returns the nodes that a parameter lists, or none if it is missing. */
export const toNodeList = (value: unknown): readonly NodeId[] => (Array.isArray(value) ? (value as NodeId[]) : [])

/** Returns whether parameters with the `linkFields` select the link from `from` to `to`. */
export function selectsLink(params: FaultParams, from: NodeId, to: NodeId): boolean {
  return toNodeList(params['from']).includes(from) && toNodeList(params['to']).includes(to)
}

/** Returns an integer parameter, or 0 if it is missing. */
export function intParam(params: FaultParams, name: string): number {
  const value = params[name]
  return typeof value === 'number' ? value : 0
}

/** Returns a percentage parameter in parts per million. */
export const percentParamAsPpm = (params: FaultParams, name: string): number => intParam(params, name) * 10_000

export const includesNode = (value: unknown, node: NodeId): boolean => toNodeList(value).includes(node)

/** Maximum duration of most faults, unless they last until healed. */
const DURATION_MS_MAX = 600_000
/** Default duration of most faults. */
const DEFAULT_DURATION_MS = 30_000
/** Duration settings of a fault that may either end by itself or last until healed. */
export const standardDuration = {
  defaultDurationMs: DEFAULT_DURATION_MS,
  durationMsMax: DURATION_MS_MAX,
  canLastUntilHealed: true,
} as const
