// Combines the active faults into a table of effects per directed link, and decides what happens to a message when it
// is sent. Random draws are keyed by message id and fault id, so adding or removing one message or fault does not
// change the draws of the others.

import { drawHashed } from '../engine/random.ts'
import { createRng } from '../engine/rng.ts'
import type { BurstLoss, FaultRegistry, LinkEffect } from '../model/fault.ts'
import { hashOneOffText, hashText } from '../engine/hash.ts'
import { COPIES_MAX } from '../model/limits.ts'
import { sampleLatencyMs } from './latency.ts'
import type { FactNo, NodeId, Seed, SimMs } from '../model/types.ts'
import type { Channel, LinkFaultEffects, LinkTable } from '../model/run.ts'
import type { ActiveFault, Reordering, World } from '../model/world.ts'

/** What the outcome of a message depends on, besides its link. */
export interface LinkContext extends Pick<World, 'seed' | 'nowMs'> {
  settings: Pick<World['settings'], 'latency' | 'linkLatenciesMs'>
}

type LinkFault = Omit<ActiveFault, 'endsAtMs' | 'clockShiftsMs'>

/** What a link table is built from. */
interface LinkTableSource extends Pick<World, 'seed'> {
  faults: readonly LinkFault[]
}

// A channel is a condition of a link that changes from second to second: Gilbert-Elliott loss, or correlated latency.
// Neither is stored. Each second has its own random draw, and the state at any time is found by scanning back to the
// last draw that determined it. Adding or removing a message therefore affects no other message, and a fork sees the
// same channel.

/** The time step of a channel. */
const CHANNEL_MS = 1_000
const PPM_SCALE = 1_000_000

/** Returns whether an unsigned 32-bit draw falls below a probability given in ppm. */
const isBelowPpm = (bits: number, ppm: number): boolean => bits < Math.floor((ppm * 4_294_967_296) / PPM_SCALE)

const secondOf = (channel: Channel, atMs: SimMs): number => Math.floor((atMs - channel.sinceMs) / CHANNEL_MS)
const drawForSecond = (channel: Channel, second: number): number =>
  drawHashed(channel.seed, channel.purpose, channel.link, second)

/**
 * Returns whether the channel is in its bad state at `atMs`. It starts in the good state. One draw per second serves
 * both states. If p + r <= 1, a draw below p forces the bad state, a draw of at least 1 - r forces the good state, and
 * a draw in between changes nothing. If p + r > 1, a draw in the overlap flips the state. The state thus follows from
 * the last draw outside the middle range and the flips since then.
 */
function isInBadState(channel: Channel, burst: BurstLoss, atMs: SimMs): boolean {
  const stayBadPpm = PPM_SCALE - burst.rPpm
  let isFlipped = false
  // The state during second n follows from the draws of the seconds 1 to n.
  for (let second = secondOf(channel, atMs); second > 0; second--) {
    const bits = drawForSecond(channel, second)
    const [toBad, fromBad] = [isBelowPpm(bits, burst.pPpm), !isBelowPpm(bits, stayBadPpm)]
    if (toBad && fromBad) isFlipped = !isFlipped
    else if (toBad || fromBad) return toBad !== isFlipped
  }
  return isFlipped
}

/**
 * Returns the second whose draw applies at `atMs`. Each second reuses the previous one's draw with probability
 * `correlationPpm`, and otherwise draws afresh (a discrete autoregressive process: Jacobs and Lewis, 1978). With that
 * probability as p, draws k seconds apart have correlation p^k, and each has exactly the latency's distribution.
 */
function lastRedrawSecond(channel: Channel, correlationPpm: number, atMs: SimMs): number {
  let second = secondOf(channel, atMs)
  while (second > 0 && isBelowPpm(drawForSecond(channel, second), correlationPpm)) second--
  return second
}

const selectionPurposeOf = (id: string): number => hashText(`gate ${id}`)

function addEffect(
  link: LinkFaultEffects,
  effect: LinkEffect,
  { id, fact, startedMs }: LinkFault,
  world: LinkTableSource,
  index: number,
): void {
  const purpose = (label: string): number => hashText(`${label} ${id}`)
  const channel = (label: string): Channel => ({
    seed: world.seed,
    purpose: purpose(label),
    link: index,
    sinceMs: startedMs,
  })
  // The labels below are part of the seeds of the draws, so changing one would change existing recordings.
  if (effect.partitioned === true) link.partition ??= fact
  if (effect.hold === true) link.hold ??= fact
  if (effect.adversarial === true) link.adversary ??= { rng: createRng(world.seed, 'adversary'), fact }
  if (effect.lossPpm !== undefined) link.losses.push({ ppm: effect.lossPpm, purpose: purpose('loss'), fact })
  if (effect.burst !== undefined)
    link.bursts.push({ burst: effect.burst, channel: channel('spell'), purpose: purpose('burst'), fact })
  if (effect.duplicatePpm !== undefined)
    link.duplicates.push({ ppm: effect.duplicatePpm, purpose: purpose('copy'), fact })
  if (effect.corruptionPpm !== undefined)
    link.corruptions.push({ ppm: effect.corruptionPpm, purpose: purpose('corrupt'), fact })
  if (effect.rate !== undefined && (link.rate === null || effect.rate.intervalMs > link.rate.intervalMs))
    link.rate = { ...effect.rate, fact }
  if (effect.latency !== undefined) {
    link.latencies.push({
      shape: effect.latency,
      ppm: effect.latencyPpm ?? PPM_SCALE,
      purpose: purpose('late'),
      selectionPurpose: selectionPurposeOf(id),
      correlationPpm: effect.correlationPpm ?? 0,
      channel: channel('weather'),
    })
  }
  if (effect.reorder !== undefined)
    link.reorderings.push({ ...effect.reorder, purpose: purpose('overtaken'), fault: id, fact })
}

function buildLink(
  world: LinkTableSource,
  faults: readonly LinkFault[],
  registry: FaultRegistry,
  ids: readonly NodeId[],
  from: number,
  to: number,
): LinkFaultEffects | null {
  let link: LinkFaultEffects | null = null
  for (const active of faults) {
    const effect =
      registry[active.type]?.link?.(active.params, ids[from] as NodeId, ids[to] as NodeId, {
        ids,
        phase: active.phase,
      }) ?? null
    if (effect === null) continue
    link ??= {
      partition: null,
      losses: [],
      bursts: [],
      duplicates: [],
      corruptions: [],
      rate: null,
      latencies: [],
      hold: null,
      adversary: null,
      reorderings: [],
    }
    addEffect(link, effect, active, world, from * ids.length + to)
  }
  return link
}

/** Builds the link table from the active faults. Returns null if no fault is active. */
export function buildLinkTable(
  world: LinkTableSource,
  registry: FaultRegistry,
  ids: readonly NodeId[],
): LinkTable | null {
  if (world.faults.length === 0) return null
  // Sort by id, so that the precedence among faults does not depend on which began first.
  const faults = world.faults.toSorted((a, b) => (a.id < b.id ? -1 : 1))
  const table: (LinkFaultEffects | null)[] = []
  for (let from = 0; from < ids.length; from++)
    for (let to = 0; to < ids.length; to++)
      table.push(from === to ? null : buildLink(world, faults, registry, ids, from, to))
  return table
}

/** Returns the fault effects on a directed link, or null if there are none. */
export function linkAt(table: LinkTable | null, nodes: number, from: number, to: number): LinkFaultEffects | null {
  return table === null ? null : (table[from * nodes + to] ?? null)
}

/** The outcome drawn for one copy of a message: its latency, corruption and reordering. */
export interface CopyOutcome {
  ms: number
  corrupted: { because: FactNo } | null
  reorder: Reordering | null
}
/**
 * The outcome of sending a message: either its loss, with the responsible fault's fact, or the outcome of each copy.
 */
export type SendOutcome = { lost: 'cut' | 'loss'; because: FactNo } | { copies: CopyOutcome[]; because: FactNo[] }

/** Returns the loss if a partition or a lossy link drops the message on sending, otherwise null. */
function drawLoss(world: LinkContext, link: LinkFaultEffects, key: number): SendOutcome | null {
  if (link.partition !== null) return { lost: 'cut', because: link.partition }
  for (const loss of link.losses) {
    if (isBelowPpm(drawHashed(world.seed, loss.purpose, key, 0), loss.ppm)) return { lost: 'loss', because: loss.fact }
  }
  for (const { burst, channel, purpose, fact } of link.bursts) {
    const ppm = isInBadState(channel, burst, world.nowMs) ? burst.lossBadPpm : burst.lossGoodPpm
    if (isBelowPpm(drawHashed(world.seed, purpose, key, 0), ppm)) return { lost: 'loss', because: fact }
  }
  return null
}

/** Returns whether the fault with this id and effect adds its latency to a message, as `drawSendOutcome` decides. */
export const isSelectedForLatency = (seed: Seed, id: string, effect: LinkEffect, message: string): boolean =>
  isBelowPpm(drawHashed(seed, selectionPurposeOf(id), hashOneOffText(message), 0), effect.latencyPpm ?? PPM_SCALE)

function drawExtraLatencyMs(world: LinkContext, link: LinkFaultEffects, key: number, copy: number): number {
  let ms = 0
  for (const latency of link.latencies) {
    if (!isBelowPpm(drawHashed(world.seed, latency.selectionPurpose, key, copy), latency.ppm)) continue
    const { purpose, channel, correlationPpm } = latency
    const bits =
      correlationPpm === 0
        ? drawHashed(world.seed, purpose, key, copy)
        : drawHashed(world.seed, purpose, channel.link, lastRedrawSecond(channel, correlationPpm, world.nowMs))
    ms += sampleLatencyMs(latency.shape, bits)
  }
  return ms
}

function drawCopyOutcome(world: LinkContext, link: LinkFaultEffects, message: string, copy: number): CopyOutcome {
  const key = hashOneOffText(message)
  const applies = ({ purpose, ppm }: { purpose: number; ppm: number }): boolean =>
    isBelowPpm(drawHashed(world.seed, purpose, key, copy), ppm)
  const corruption = link.corruptions.find(applies)
  const reorder = link.reorderings.find(applies)
  return {
    ms: drawBaseLatencyMs(world, message, copy) + drawExtraLatencyMs(world, link, key, copy),
    corrupted: corruption === undefined ? null : { because: corruption.fact },
    reorder: reorder === undefined ? null : { fault: reorder.fault, gap: reorder.gap, because: reorder.fact },
  }
}

/** Decides what happens to a message on sending, in the order that `LinkEffect` documents. */
export function drawSendOutcome(world: LinkContext, link: LinkFaultEffects, message: string): SendOutcome {
  const key = hashOneOffText(message)
  const lost = drawLoss(world, link, key)
  if (lost !== null) return lost
  const because: FactNo[] = []
  // A duplicate's draws are keyed by the fault that created it, so removing another fault does not change them.
  const keys = [0]
  for (const duplicate of link.duplicates) {
    if (keys.length < COPIES_MAX && isBelowPpm(drawHashed(world.seed, duplicate.purpose, key, 0), duplicate.ppm)) {
      keys.push(duplicate.purpose)
      because.push(duplicate.fact)
    }
  }
  return { copies: keys.map(copy => drawCopyOutcome(world, link, message, copy)), because }
}

/** Returns the message's latency on a link without faults. */
export function faultFreeLatencyMs(world: LinkContext, message: string): number {
  return drawBaseLatencyMs(world, message, 0)
}

function drawBaseLatencyMs({ settings, seed }: LinkContext, message: string, copy: number): number {
  // A message's id begins with the name of its link.
  return (
    settings.linkLatenciesMs?.[message.slice(0, message.indexOf(' '))] ??
    sampleLatencyMs(settings.latency, drawHashed(seed, LATENCY_PURPOSE, hashOneOffText(message), copy))
  )
}

const LATENCY_PURPOSE = hashText('latency')
