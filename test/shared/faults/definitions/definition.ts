import type { Fault, FaultParams, FaultRegistry } from '#shared/sim/model/fault.ts'
import type { NodeId } from '#shared/sim/model/types.ts'

/** The nodes and directed links that a fault affects. */
export interface FaultScope {
  nodes: NodeId[]
  links: [NodeId, NodeId][]
}

/** An independent, minimal specification of a fault, against which its implementation is tested. */
export interface FaultDefinition {
  /** Parameters for a cluster of the nodes A to E, strong enough to be observable on every link and node in scope. */
  sample: FaultParams
  /** The fault's duration in tests. */
  durationMs?: number
  scope(params: FaultParams, ids: readonly NodeId[]): FaultScope
  checks: { readonly [what: string]: Check }
}

interface Check {
  /** Checks the registry's fault against the definition over many draws. Throws `Deviation` if they differ. */
  verify(registry: FaultRegistry): void
  /** Incorrect variants of the fault, keyed by their defect. `verify` must reject each of them. */
  mutants: { readonly [wrong: string]: (fault: Fault) => Fault }
}

/** Returns the directed links for which `test` holds. */
export function linksWhere(ids: readonly NodeId[], test: (from: NodeId, to: NodeId) => boolean): FaultScope {
  const links: [NodeId, NodeId][] = []
  for (const from of ids) for (const to of ids) if (from !== to && test(from, to)) links.push([from, to])
  return { nodes: [], links }
}

export const nodesOf = (params: FaultParams, name: string): NodeId[] => [params[name] ?? []].flat() as NodeId[]
/** Returns the scope of a fault with the fields `from` and `to`. */
export const linkScope = (params: FaultParams, ids: readonly NodeId[]): FaultScope =>
  linksWhere(ids, (from, to) => nodesOf(params, 'from').includes(from) && nodesOf(params, 'to').includes(to))
/** Returns the scope of a fault with the field `nodes`. */
export const nodeScope = (params: FaultParams): FaultScope => ({ nodes: nodesOf(params, 'nodes'), links: [] })

/** Returns the registry with one fault replaced by a mutant. */
export const withMutant = (registry: FaultRegistry, id: string, mutate: (fault: Fault) => Fault): FaultRegistry => {
  const fault = registry[id]
  if (fault === undefined) throw new Error(`there is no fault ${id}`)
  return { ...registry, [id]: mutate(fault) }
}

/** Creates a mutant that changes the fault's parameters before using them. */
export const withParams =
  (change: (params: FaultParams) => FaultParams) =>
  (fault: Fault): Fault => ({
    ...fault,
    ...(fault.link === undefined
      ? {}
      : { link: (params, from, to, context) => fault.link?.(change(params), from, to, context) ?? null }),
    ...(fault.node === undefined
      ? {}
      : { node: (params, node, context) => fault.node?.(change(params), node, context) ?? null }),
    ...(fault.clock === undefined
      ? {}
      : { clock: (params, node, context) => fault.clock?.(change(params), node, context) ?? null }),
    ...(fault.phaseMs === undefined ? {} : { phaseMs: params => fault.phaseMs?.(change(params)) ?? null }),
  })

/** Creates a mutant that changes the fault's effect on a link. */
export const withLinkEffect =
  (change: (effect: NonNullable<ReturnType<NonNullable<Fault['link']>>>) => ReturnType<NonNullable<Fault['link']>>) =>
  (fault: Fault): Fault => ({
    ...fault,
    link: (params, from, to, context) => {
      const effect = fault.link?.(params, from, to, context) ?? null
      return effect === null ? null : change(effect)
    },
  })
