import type { Fault, FaultParams, FaultRegistry } from '#shared/sim/model/fault.ts'
import type { NodeId } from '#shared/sim/model/types.ts'

/** The nodes and directed links that a fault affects. */
export interface Touched {
  nodes: NodeId[]
  links: [NodeId, NodeId][]
}

/** An independent, minimal specification of a fault, against which its implementation is tested. */
export interface Definition {
  /** Parameters for a cluster of the nodes A to E, strong enough to be observable on every link and node in scope. */
  sample: FaultParams
  /** The fault's duration in tests. */
  lastsMs?: number
  touches(params: FaultParams, ids: readonly NodeId[]): Touched
  checks: { readonly [what: string]: Check }
}

interface Check {
  /** Checks the registry's fault against the definition over many draws. Throws `Deviation` if they differ. */
  holds(registry: FaultRegistry): void
  /** Incorrect variants of the fault, keyed by their defect. `verify` must reject each of them. */
  planted: { readonly [wrong: string]: (fault: Fault) => Fault }
}

/** Returns the directed links for which `test` holds. */
export function linksWhere(ids: readonly NodeId[], test: (from: NodeId, to: NodeId) => boolean): Touched {
  const links: [NodeId, NodeId][] = []
  for (const from of ids) for (const to of ids) if (from !== to && test(from, to)) links.push([from, to])
  return { nodes: [], links }
}

export const nodesOf = (params: FaultParams, name: string): NodeId[] => [params[name] ?? []].flat() as NodeId[]
/** Returns the scope of a fault with the fields `from` and `to`. */
export const fromTo = (params: FaultParams, ids: readonly NodeId[]): Touched =>
  linksWhere(ids, (from, to) => nodesOf(params, 'from').includes(from) && nodesOf(params, 'to').includes(to))
/** Returns the scope of a fault with the field `nodes`. */
export const itsNodes = (params: FaultParams): Touched => ({ nodes: nodesOf(params, 'nodes'), links: [] })

/** Returns the registry with one fault replaced by a mutant. */
export const withPlanted = (registry: FaultRegistry, id: string, plant: (fault: Fault) => Fault): FaultRegistry => {
  const fault = registry[id]
  if (fault === undefined) throw new Error(`there is no fault ${id}`)
  return { ...registry, [id]: plant(fault) }
}

/** Creates a mutant that changes the fault's parameters before using them. */
export const misled =
  (change: (params: FaultParams) => FaultParams) =>
  (fault: Fault): Fault => ({
    ...fault,
    ...(fault.link === undefined
      ? {}
      : { link: (params, from, to, turn) => fault.link?.(change(params), from, to, turn) ?? null }),
    ...(fault.node === undefined
      ? {}
      : { node: (params, node, turn) => fault.node?.(change(params), node, turn) ?? null }),
    ...(fault.clock === undefined
      ? {}
      : { clock: (params, node, turn) => fault.clock?.(change(params), node, turn) ?? null }),
    ...(fault.phaseMs === undefined ? {} : { phaseMs: params => fault.phaseMs?.(change(params)) ?? null }),
  })

/** Creates a mutant that changes the fault's effect on a link. */
export const altered =
  (change: (effect: NonNullable<ReturnType<NonNullable<Fault['link']>>>) => ReturnType<NonNullable<Fault['link']>>) =>
  (fault: Fault): Fault => ({
    ...fault,
    link: (params, from, to, turn) => {
      const effect = fault.link?.(params, from, to, turn) ?? null
      return effect === null ? null : change(effect)
    },
  })
