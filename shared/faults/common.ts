import { formatList } from '../i18n/format.ts'
import type { FaultField, FaultParams, ParamValidator } from '../sim/model/fault.ts'
import type { NodeId } from '../sim/model/types.ts'

/** The fields of a link fault: it affects the links from each node in `from` to each node in `to`. */
export const linkFields = {
  from: { type: 'nodes', label: 'From', proper: false },
  to: { type: 'nodes', label: 'To', proper: false },
} as const satisfies { [name: string]: FaultField }
export const nodeFields = { nodes: { type: 'nodes', label: 'Nodes', proper: false } } as const satisfies {
  [name: string]: FaultField
}

/** Preset parameters for all links, in both directions. */
export const ALL_LINKS = { from: ['all'], to: ['all'] } as const
/** Preset parameters for the leader's outgoing links. */
export const LEADER_LINKS = { from: ['leader'], to: ['others'] } as const

const toNodeList = (value: unknown): readonly NodeId[] => (Array.isArray(value) ? (value as NodeId[]) : [])

/** Returns whether parameters with the `linkFields` select the link from `from` to `to`. */
export function selectsLink(params: FaultParams, from: NodeId, to: NodeId): boolean {
  return toNodeList(params['from']).includes(from) && toNodeList(params['to']).includes(to)
}

/**
 * Builds a fault's own parameter validation. `check` returns a key of `sentences`, so that the error can be translated,
 * or null if the parameters are valid.
 */
export const paramValidator = <const Reason extends string>(
  sentences: { readonly [W in Reason]: string },
  check: (params: FaultParams, ids: readonly NodeId[]) => NoInfer<Reason> | null,
): ParamValidator<Reason> => ({ sentences, check })

/** Formats a parameter that lists nodes: `A`, `A and B`, `A, B and C`. */
export const formatNodes = (value: unknown): string => formatList(toNodeList(value))

/** Formats the affected links: `from A and B to C`, or `between A and B` if both ends are the same. */
export function formatLinks(params: FaultParams): string {
  const from = formatNodes(params['from'])
  const to = formatNodes(params['to'])
  return from === to ? `between ${from}` : `from ${from} to ${to}`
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
