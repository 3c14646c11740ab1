// Combines the active faults into a table of effects per directed link, and decides what happens to a message when it
// is sent. Random draws are keyed by message id and fault id, so adding or removing one message or fault does not
// change the draws of the others.

import { drawHashed } from '../engine/random.ts'
import type { FaultRegistry, LinkEffect } from '../model/fault.ts'
import { hashOnce, hashText } from '../engine/hash.ts'
import { COPIES_MAX } from '../model/limits.ts'
import { latencyMs } from './latency.ts'
import type { FactNo, NodeId } from '../model/types.ts'
import { below, freshSecond, isBad } from './gilbert-elliott.ts'
import type { Channel, Link, LinkTable } from '../model/run.ts'
import type { ActiveFault, Late, World } from '../model/world.ts'

const MILLION = 1_000_000

function add(link: Link, effect: LinkEffect, { id, fact, startedMs }: ActiveFault, world: World, index: number): void {
  const purpose = (what: string): number => hashText(`${what} ${id}`)
  const channel = (what: string): Channel => ({
    seed: world.seed,
    purpose: purpose(what),
    link: index,
    sinceMs: startedMs,
  })
  if (effect.cut === true) link.cut ??= fact
  if (effect.hold === true) link.hold ??= fact
  if (effect.lossPpm !== undefined) link.losses.push({ ppm: effect.lossPpm, purpose: purpose('loss'), fact })
  if (effect.burst !== undefined)
    link.bursts.push({ burst: effect.burst, channel: channel('spell'), purpose: purpose('burst'), fact })
  if (effect.duplicatePpm !== undefined)
    link.duplicates.push({ ppm: effect.duplicatePpm, purpose: purpose('copy'), fact })
  if (effect.corrupt !== undefined) link.corruptions.push({ ...effect.corrupt, purpose: purpose('corrupt'), fact })
  if (effect.rate !== undefined && (link.rate === null || effect.rate.intervalMs > link.rate.intervalMs))
    link.rate = { ...effect.rate, fact }
  if (effect.latency !== undefined) {
    link.latencies.push({
      shape: effect.latency,
      ppm: effect.latencyPpm ?? MILLION,
      purpose: purpose('late'),
      gate: purpose('gate'),
      correlationPpm: effect.correlationPpm ?? 0,
      channel: channel('weather'),
    })
  }
  if (effect.overtaken !== undefined)
    link.overtakings.push({ ...effect.overtaken, purpose: purpose('overtaken'), fault: id, fact })
}

function build(
  world: World,
  faults: readonly ActiveFault[],
  registry: FaultRegistry,
  ids: readonly NodeId[],
  from: number,
  to: number,
): Link | null {
  let link: Link | null = null
  for (const active of faults) {
    const effect =
      registry[active.type]?.link?.(active.params, ids[from] as NodeId, ids[to] as NodeId, {
        ids,
        phase: active.phase,
      }) ?? null
    if (effect === null) continue
    link ??= {
      cut: null,
      losses: [],
      bursts: [],
      duplicates: [],
      corruptions: [],
      rate: null,
      latencies: [],
      hold: null,
      overtakings: [],
    }
    add(link, effect, active, world, from * ids.length + to)
  }
  return link
}

/** Builds the link table from the active faults. Returns null if no fault is active. */
export function linkTable(world: World, registry: FaultRegistry, ids: readonly NodeId[]): LinkTable | null {
  if (world.faults.length === 0) return null
  // Sort by id, so that the precedence among faults does not depend on which began first.
  const faults = world.faults.toSorted((a, b) => (a.id < b.id ? -1 : 1))
  const table: (Link | null)[] = []
  for (let from = 0; from < ids.length; from++)
    for (let to = 0; to < ids.length; to++)
      table.push(from === to ? null : build(world, faults, registry, ids, from, to))
  return table
}

/** Returns the fault effects on a directed link, or null if there are none. */
export function linkAt(table: LinkTable | null, nodes: number, from: number, to: number): Link | null {
  return table === null ? null : (table[from * nodes + to] ?? null)
}

/**
 * The outcome drawn for one copy of a message: its latency, corruption and reordering. `key` distinguishes the copy's
 * random draws, and is 0 for the original.
 */
export interface CopyFate {
  key: number
  ms: number
  corrupted: { caught: boolean; because: FactNo } | null
  late: Late | null
}
/**
 * The outcome of sending a message: either its loss, with the responsible fault's fact, or the outcome of each copy.
 */
export type Fate = { lost: 'cut' | 'loss'; because: FactNo } | { copies: CopyFate[]; because: FactNo[] }

/** Returns the loss if a partition or a lossy link drops the message on sending, otherwise null. */
function lossOf(world: World, link: Link, key: number): Fate | null {
  if (link.cut !== null) return { lost: 'cut', because: link.cut }
  for (const loss of link.losses) {
    if (below(drawHashed(world.seed, loss.purpose, key, 0), loss.ppm)) return { lost: 'loss', because: loss.fact }
  }
  for (const { burst, channel, purpose, fact } of link.bursts) {
    const ppm = isBad(channel, burst, world.nowMs) ? burst.lossBadPpm : burst.lossGoodPpm
    if (below(drawHashed(world.seed, purpose, key, 0), ppm)) return { lost: 'loss', because: fact }
  }
  return null
}

function extraMs(world: World, link: Link, key: number, copy: number): number {
  let ms = 0
  for (const late of link.latencies) {
    if (!below(drawHashed(world.seed, late.gate, key, copy), late.ppm)) continue
    const bits =
      late.correlationPpm === 0
        ? drawHashed(world.seed, late.purpose, key, copy)
        : drawHashed(
            world.seed,
            late.purpose,
            late.channel.link,
            freshSecond(late.channel, late.correlationPpm, world.nowMs),
          )
    ms += latencyMs(late.shape, bits)
  }
  return ms
}

function copyOf(world: World, link: Link, key: number, copy: number): CopyFate {
  const drawn = ({ purpose, ppm }: { purpose: number; ppm: number }): boolean =>
    below(drawHashed(world.seed, purpose, key, copy), ppm)
  const damage = link.corruptions.find(drawn)
  const late = link.overtakings.find(drawn)
  return {
    key: copy,
    ms: baseMs(world, key, copy) + extraMs(world, link, key, copy),
    corrupted: damage === undefined ? null : { caught: damage.caught, because: damage.fact },
    late: late === undefined ? null : { fault: late.fault, gap: late.gap, because: late.fact },
  }
}

/** Decides what happens to a message on sending, in the order that `LinkEffect` documents. */
export function fateOf(world: World, link: Link, message: string): Fate {
  const key = hashOnce(message)
  const lost = lossOf(world, link, key)
  if (lost !== null) return lost
  const because: FactNo[] = []
  // A duplicate's draws are keyed by the fault that created it, so removing another fault does not change them.
  const keys = [0]
  for (const duplicate of link.duplicates) {
    if (keys.length < COPIES_MAX && below(drawHashed(world.seed, duplicate.purpose, key, 0), duplicate.ppm)) {
      keys.push(duplicate.purpose)
      because.push(duplicate.fact)
    }
  }
  return { copies: keys.map(copy => copyOf(world, link, key, copy)), because }
}

/** Returns the message's latency on a link without faults. */
export function plainMs(world: World, message: string): number {
  return baseMs(world, hashOnce(message), 0)
}

function baseMs(world: World, key: number, copy: number): number {
  return latencyMs(world.settings.latency, drawHashed(world.seed, LATENCY, key, copy))
}

const LATENCY = hashText('latency')
