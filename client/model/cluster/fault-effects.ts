import type { ActiveFault } from '#shared/sim/model/world.ts'
import { clockEffectOf, linkEffectOf, nodeEffectOf } from '#shared/faults/effects.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import { texts } from '#text/instructor-view'
import { formatOffset } from './format-metric.ts'

/** A fault with the nodes and links that it affects, and its end time once it has ended. */
export interface ObservedFault extends Omit<ActiveFault, 'phase' | 'clockShiftsMs'> {
  endedMs: SimMs | null
  nodes: readonly NodeId[]
  links: readonly (readonly [NodeId, NodeId])[]
  /** One entry for the start and one for each phase change. The fault is off in odd phases. */
  phaseChanges: readonly { atMs: SimMs; phase: number }[]
}

/** The measured effects of a fault so far. */
export interface FaultStats {
  /** Messages sent over its links while it was active. */
  sent: number
  /** Message copies that it dropped, including those in flight when it started. */
  lost: number
  duplicated: number
  /** Copies scheduled to arrive. `travelMs` is the sum of their latencies. */
  arriving: number
  travelMs: number
  /** Copies that it has held back so far. */
  heldTotal: number
  heldNow: number
  /** Messages that its nodes handled while it was active. `handlingDelayMs` sums the time from arrival to handling. */
  handled: number
  handlingDelayMs: number
}

/** Collects statistics for active faults. An ended fault retains its final values. */
export interface FaultStatsTracker {
  /** Processes any fact. Cheap, because few faults are active at a time. */
  add(fact: Fact): void
  get(fault: ObservedFault): FaultStats | null
}

const NO_EFFECTS: FaultStats = {
  sent: 0,
  lost: 0,
  duplicated: 0,
  arriving: 0,
  travelMs: 0,
  heldTotal: 0,
  heldNow: 0,
  handled: 0,
  handlingDelayMs: 0,
}

export function createFaultStatsTracker(): FaultStatsTracker {
  const statsByFault = new Map<FactNo, FaultStats>()
  const activeFaults = new Map<
    string,
    { start: FactOf<'fault-started'>; links: ReadonlySet<string>; stats: FaultStats }
  >()
  /** When each copy is due at its node. This map and the next are keyed by `message.copy`. */
  const dueMs = new Map<string, SimMs>()
  const holdingFault = new Map<string, FactNo>()
  const release = (copy: string): void => {
    const stats = statsByFault.get(holdingFault.get(copy) ?? -1)
    if (stats !== undefined) stats.heldNow--
    holdingFault.delete(copy)
  }
  const sent = (fact: FactOf<'sent'>): void => {
    fact.arrivals.forEach((ms, copy) => dueMs.set(`${fact.message}.${copy}`, fact.atMs + ms))
    const link = `${fact.node} ${fact.to}`
    for (const { start, links, stats } of activeFaults.values()) {
      if (!links.has(link)) continue
      stats.sent++
      if (fact.because.includes(start.n)) stats.duplicated++
      stats.arriving += fact.arrivals.length
      for (const ms of fact.arrivals) stats.travelMs += ms
    }
  }
  const delivered = (fact: FactOf<'delivered'>): void => {
    const copy = `${fact.message}.${fact.copy}`
    const due = dueMs.get(copy)
    dueMs.delete(copy)
    for (const { start, stats } of activeFaults.values()) {
      if (!start.nodes.includes(fact.node) || due === undefined) continue
      stats.handled++
      stats.handlingDelayMs += fact.atMs - due
    }
  }
  return {
    add(fact) {
      switch (fact.kind) {
        case 'fault-started': {
          const stats = { ...NO_EFFECTS }
          statsByFault.set(fact.n, stats)
          activeFaults.set(fact.fault, { start: fact, links: new Set(fact.links.map(link => link.join(' '))), stats })
          return
        }
        case 'fault-ended':
          activeFaults.delete(fact.fault)
          return
        case 'sent':
          return sent(fact)
        case 'delivered':
          return delivered(fact)
        case 'held': {
          const stats = statsByFault.get(fact.because[0] ?? -1)
          if (stats === undefined) return
          stats.heldTotal++
          stats.heldNow++
          holdingFault.set(`${fact.message}.${fact.copy}`, fact.because[0] ?? -1)
          return
        }
        case 'released':
          release(`${fact.message}.${fact.copy}`)
          dueMs.set(`${fact.message}.${fact.copy}`, fact.atMs + fact.inMs)
          return
        case 'caught':
          dueMs.set(`${fact.message}.${fact.copy}`, fact.atMs + fact.inMs)
          return
        case 'lost':
          release(`${fact.message}.${fact.copy}`)
          dueMs.delete(`${fact.message}.${fact.copy}`)
          for (const cause of fact.because) {
            const stats = statsByFault.get(cause)
            if (stats !== undefined) stats.lost++
          }
          return
        default:
      }
    },
    get: fault => statsByFault.get(fault.fact) ?? null,
  }
}

/** Describes what a link fault did, e.g. `3 of 14 lost`. Returns null if there is nothing to report yet. */
function describeLinkEffect(fault: ObservedFault, stats: FaultStats): string | null {
  const first = fault.links[0]
  if (first === undefined) return null
  const effect = linkEffectOf(fault, first[0], first[1], { ids: [...new Set(fault.links.flat())].toSorted(), phase: 0 })
  const { sent, lost, heldTotal, heldNow } = stats
  if (effect?.partitioned === true) return lost === 0 ? null : texts.done.lost({ lost })
  if (effect?.hold === true) return texts.done.held({ heldCount: heldNow })
  if (sent === 0) return null
  if (effect?.adversarial === true) return texts.done.aimed({ delayed: heldTotal, lost, sent })
  if (effect?.lossPpm !== undefined || effect?.burst !== undefined) return texts.done.lostOf({ lost, sent })
  if (effect?.duplicatePpm !== undefined) return texts.done.doubledOf({ doubled: stats.duplicated, sent })
  if (effect?.corruptionPpm !== undefined) return texts.done.damagedOf({ lost, sent })
  if (effect?.rate !== undefined) return texts.done.narrow({ heldCount: heldNow, lost })
  if (effect?.reorder !== undefined) return texts.done.overtakenOf({ overtaken: heldTotal, sent })
  return effect?.latency === undefined || stats.arriving === 0
    ? null
    : texts.done.got({ ms: stats.travelMs / stats.arriving })
}

/** Describes the handling delay on slow nodes. Returns null for other faults. */
function describeNodeEffect(fault: ObservedFault, stats: FaultStats): string | null {
  const first = fault.nodes[0]
  const isSlow = first !== undefined && (nodeEffectOf(fault, first, { ids: fault.nodes, phase: 0 })?.workMs ?? 0) > 0
  return !isSlow || stats.handled === 0
    ? null
    : texts.done.handled({
        count: stats.handled,
        ms: stats.handlingDelayMs / stats.handled,
      })
}

/** Describes a fault's effects for its chip, e.g. `3 of 14 lost`. Returns null if there is nothing to report. */
export function describeFaultStats(fault: ObservedFault, stats: FaultStats | null): string | null {
  return stats === null ? null : (describeLinkEffect(fault, stats) ?? describeNodeEffect(fault, stats))
}

/**
 * Describes whether an intermittent fault is currently on, and how far the fault has skewed each clock. Returns null if
 * neither applies.
 */
export function describeFaultState(
  fault: ObservedFault,
  nowMs: SimMs,
  skewMs: (node: NodeId, nowMs: SimMs) => number,
): string | null {
  const phase = fault.phaseChanges.findLast(change => change.atMs <= nowMs)?.phase ?? 0
  const isIntermittent = fault.phaseChanges.length > 1
  const skewedNodes = fault.nodes.filter(node => clockEffectOf(fault, node, { ids: fault.nodes, phase: 0 }) !== null)
  const state = !isIntermittent
    ? null
    : skewedNodes.length > 0
      ? phase % 2 === 0
        ? texts.done.ahead
        : texts.done.back
      : phase % 2 === 0
        ? texts.done.cut
        : texts.done.open
  const skewText = skewedNodes
    .map(node => texts.done.bentBy({ node, offset: formatOffset(skewMs(node, nowMs)) }))
    .join(', ')
  return [state, skewText === '' ? null : skewText].filter(part => part !== null).join('; ') || null
}
