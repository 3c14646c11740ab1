import type { ActiveFault } from '#shared/sim/model/world.ts'
import { clockEffectOf, linkEffectOf, nodeEffectOf } from '#shared/faults/effects.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, NodeId, SimMs } from '#shared/sim/model/types.ts'
import { texts } from '../../texts/cockpit.ts'
import { offsetText } from './figure-words.ts'
import { formatSecondsWithUnit } from '#shared/i18n/format.ts'

/** A fault with the nodes and links that it affects, and its end time once it has ended. */
export interface FaultSeen extends Omit<ActiveFault, 'phase' | 'clockShiftsMs'> {
  endedMs: SimMs | null
  nodes: readonly NodeId[]
  links: readonly (readonly [NodeId, NodeId])[]
  /** One entry for the start and one for each phase change. The fault is off in odd phases. */
  turns: readonly { atMs: SimMs; phase: number }[]
}

/** The measured effects of a fault so far. */
export interface Measured {
  /** Messages sent over its links while it was active. */
  sent: number
  /** Message copies that it dropped, including those in flight when it started. */
  lost: number
  doubled: number
  /** Copies scheduled to arrive. `travelMs` is the sum of their latencies. */
  arriving: number
  travelMs: number
  /** Copies that it has held back so far. */
  heldTotal: number
  keeps: number
  /** Messages that its nodes handled while it was active. `handlingDelayMs` sums the time from arrival to handling. */
  handled: number
  handledMs: number
}

/** Collects statistics for active faults. An ended fault retains its final values. */
export interface Measures {
  started(fault: FaultSeen): void
  ended(fault: FaultSeen): void
  /** Processes any other fact. Cheap, because few faults are active at a time. */
  add(fact: Fact): void
  of(fault: FaultSeen): Measured | null
}

export function measures(): Measures {
  const all = new Map<FactNo, Measured>()
  const acting = new Map<FactNo, { links: ReadonlySet<string>; nodes: ReadonlySet<NodeId> }>()
  /** When each copy is due at its node. This map and the next are keyed by `message.copy`. */
  const dueMs = new Map<string, SimMs>()
  const keeper = new Map<string, FactNo>()
  const letGo = (copy: string): void => {
    const one = all.get(keeper.get(copy) ?? -1)
    if (one !== undefined) one.keeps--
    keeper.delete(copy)
  }
  const sent = (fact: Extract<Fact, { kind: 'sent' }>): void => {
    fact.arrivals.forEach((ms, copy) => dueMs.set(`${fact.message}.${copy}`, fact.atMs + ms))
    const link = `${fact.node} ${fact.to}`
    for (const [fault, { links }] of acting) {
      const one = links.has(link) ? all.get(fault) : undefined
      if (one === undefined) continue
      one.sent++
      if (fact.because.includes(fault)) one.doubled++
      one.arriving += fact.arrivals.length
      for (const ms of fact.arrivals) one.travelMs += ms
    }
  }
  const delivered = (fact: Extract<Fact, { kind: 'delivered' }>): void => {
    const copy = `${fact.message}.${fact.copy}`
    const due = dueMs.get(copy)
    dueMs.delete(copy)
    for (const [fault, { nodes }] of acting) {
      const one = nodes.has(fact.node) ? all.get(fault) : undefined
      if (one === undefined || due === undefined) continue
      one.handled++
      one.handledMs += fact.atMs - due
    }
  }
  return {
    started(fault) {
      all.set(fault.fact, {
        sent: 0,
        lost: 0,
        doubled: 0,
        arriving: 0,
        travelMs: 0,
        heldTotal: 0,
        keeps: 0,
        handled: 0,
        handledMs: 0,
      })
      acting.set(fault.fact, {
        links: new Set(fault.links.map(([from, to]) => `${from} ${to}`)),
        nodes: new Set(fault.nodes),
      })
    },
    ended: fault => {
      acting.delete(fault.fact)
    },
    add(fact) {
      switch (fact.kind) {
        case 'sent':
          return sent(fact)
        case 'delivered':
          return delivered(fact)
        case 'held': {
          const one = all.get(fact.because[0] ?? -1)
          if (one === undefined) return
          one.heldTotal++
          one.keeps++
          keeper.set(`${fact.message}.${fact.copy}`, fact.because[0] ?? -1)
          return
        }
        case 'released':
          letGo(`${fact.message}.${fact.copy}`)
          dueMs.set(`${fact.message}.${fact.copy}`, fact.atMs + fact.inMs)
          return
        case 'caught':
          dueMs.set(`${fact.message}.${fact.copy}`, fact.atMs + fact.inMs)
          return
        case 'lost':
          letGo(`${fact.message}.${fact.copy}`)
          dueMs.delete(`${fact.message}.${fact.copy}`)
          for (const because of fact.because) {
            const one = all.get(because)
            if (one !== undefined) one.lost++
          }
          return
        default:
      }
    },
    of: fault => all.get(fault.fact) ?? null,
  }
}

/** Describes what a link fault did, e.g. `3 of 14 lost`. Returns null if there is nothing to report yet. */
function describeLinkEffect(fault: FaultSeen, measured: Measured): string | null {
  const first = fault.links[0]
  if (first === undefined) return null
  const effect = linkEffectOf(fault, first[0], first[1], { ids: [...new Set(fault.links.flat())].toSorted(), phase: 0 })
  const { sent, lost, heldTotal, keeps } = measured
  if (effect?.partitioned === true) return lost === 0 ? null : texts.done.lost(lost)
  if (effect?.hold === true) return texts.done.held(keeps)
  if (sent === 0) return null
  if (effect?.lossPpm !== undefined || effect?.burst !== undefined) return texts.done.lostOf(lost, sent)
  if (effect?.duplicatePpm !== undefined) return texts.done.doubledOf(measured.doubled, sent)
  // Undetected corruption produces no fact.
  if (effect?.corrupt !== undefined) return effect.corrupt.detected ? texts.done.damagedOf(lost, sent) : null
  if (effect?.rate !== undefined) return texts.done.narrow(keeps, lost)
  if (effect?.reorder !== undefined) return texts.done.overtakenOf(heldTotal, sent)
  return effect?.latency === undefined || measured.arriving === 0
    ? null
    : texts.done.got(formatSecondsWithUnit(measured.travelMs / measured.arriving, 'tenths'))
}

/** Describes the handling delay on slow nodes. Returns null for other faults. */
function describeNodeEffect(fault: FaultSeen, measured: Measured): string | null {
  const first = fault.nodes[0]
  const slow = first !== undefined && (nodeEffectOf(fault, first, { ids: fault.nodes, phase: 0 })?.workMs ?? 0) > 0
  return !slow || measured.handled === 0
    ? null
    : texts.done.handled(measured.handled, formatSecondsWithUnit(measured.handledMs / measured.handled, 'tenths'))
}

/** Describes a fault's effects for its chip, e.g. `3 of 14 lost`. Returns null if there is nothing to report. */
export function describeFaultStats(fault: FaultSeen, measured: Measured | null): string | null {
  return measured === null ? null : (describeLinkEffect(fault, measured) ?? describeNodeEffect(fault, measured))
}

/**
 * Describes whether an intermittent fault is currently on, and how far the fault has skewed each clock. Returns null if
 * neither applies.
 */
export function describeFaultState(
  fault: FaultSeen,
  nowMs: SimMs,
  bentMs: (node: NodeId, nowMs: SimMs) => number,
): string | null {
  const phase = fault.turns.findLast(turn => turn.atMs <= nowMs)?.phase ?? 0
  const comesAndGoes = fault.turns.length > 1
  const bends = fault.nodes.filter(node => clockEffectOf(fault, node, { ids: fault.nodes, phase: 0 }) !== null)
  const state = !comesAndGoes
    ? null
    : bends.length > 0
      ? phase % 2 === 0
        ? texts.done.ahead
        : texts.done.back
      : phase % 2 === 0
        ? texts.done.cut
        : texts.done.open
  const bent = bends.map(node => texts.done.bentBy(node, offsetText(bentMs(node, nowMs)))).join(', ')
  return [state, bent === '' ? null : bent].filter(part => part !== null).join('; ') || null
}
