import { createWorld } from '#shared/sim/create-world.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { FaultParams, FaultRegistry } from '#shared/sim/model/fault.ts'
import { drawSendOutcome, linkAt, buildLinkTable } from '#shared/sim/network/links.ts'
import type { CopyOutcome, SendOutcome } from '#shared/sim/network/links.ts'
import type { LinkTable } from '#shared/sim/model/run.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { LatencyDistribution, NodeId } from '#shared/sim/model/types.ts'
import type { World } from '#shared/sim/model/world.ts'
import { probe } from '../sim/probe.ts'
import { ensure } from './statistics.ts'

/**
 * Applies faults to links without running a simulation. Outcomes are drawn by the simulation's own functions, which
 * makes large samples fast.
 */

export interface ActiveFaultSpec {
  id?: string
  type: string
  params: FaultParams
  phase?: number
  startedMs?: number
}
export interface TestNetwork {
  ids: readonly NodeId[]
  table: LinkTable | null
  /** Returns the outcome of sending the message with this id at `atMs`. The default link is from seat 0 to seat 1. */
  outcome(message: string, atMs: number, from?: number, to?: number): SendOutcome
  /** Returns the outcome of each copy of a message. Throws `Deviation` if the message is lost. */
  copies(message: string, atMs: number, from?: number, to?: number): CopyOutcome[]
}

/** Creates a network whose faults are active from the start. The base latency defaults to 0. */
export function createTestNetwork(
  registry: FaultRegistry,
  active: readonly ActiveFaultSpec[],
  { nodes = 2, seed = 1, latency = { shape: 'constant', ms: 0 } as LatencyDistribution } = {},
): TestNetwork {
  const world: World = createWorld(probe as unknown as Mission, seed, {
    nodes,
    level: 'L0',
    clockOffsetsMs: Array.from({ length: nodes }, () => 0),
    latency,
    syncMs: 30,
    beliefs: {},
    playedBy: Array.from({ length: nodes }, () => 'student' as const),
    hasClients: false,
    durationMs: 600_000,
  })
  const ids = world.nodes.map(node => node.self.id)
  world.faults = active.map(({ id, type, params, phase = 0, startedMs = 0 }, n) => ({
    id: id ?? `f${n}`,
    type,
    params,
    startedMs,
    endsAtMs: null,
    fact: n,
    phase,
    clockShiftsMs: {},
  }))
  const table = buildLinkTable(world, registry, ids)
  const outcome = (message: string, atMs: number, from = 0, to = 1): SendOutcome => {
    const link = linkAt(table, nodes, from, to)
    if (link === null) throw new Error(`nothing acts on the link from ${ids[from]} to ${ids[to]}`)
    world.nowMs = atMs
    return drawSendOutcome(world, link, message)
  }
  return {
    ids,
    table,
    outcome,
    copies: (message, atMs, from, to) => {
      const result = outcome(message, atMs, from, to)
      ensure(!('lost' in result), `${message} is not to be lost`)
      return result.copies
    },
  }
}

/** Returns the directed links that the fault partitions in a cluster of this size, as `A>B`. */
export function partitionedLinks(registry: FaultRegistry, active: ActiveFaultSpec, nodes: number): string[] {
  const { ids, table } = createTestNetwork(registry, [active], { nodes })
  return ids.flatMap((from, a) =>
    ids.flatMap((to, b) => ((linkAt(table, nodes, a, b)?.partition ?? null) === null ? [] : [`${from}>${to}`])),
  )
}

/** Returns a generator of integers from `min` to `max`. The same label gives the same sequence. */
export function randomIntegers(label: string): (min: number, max: number) => number {
  let n = 0
  return (min, max) => drawBetween(11, `test ${label}`, n++, 0, min, max)
}
