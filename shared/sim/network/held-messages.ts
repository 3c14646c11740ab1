// The receiving end of a link. A message that is due is dropped, held on the link, or passed to its node. Held messages
// are released when their fault ends or, if they are being reordered, when enough later ones have passed.

import { HELD_MAX, OVERTAKEN_MS_MAX, PARKED_MAX } from '../model/limits.ts'
import { linkAt } from './links.ts'
import { emit, nodeAt, schedule } from '../engine/context.ts'
import type { Run } from '../model/run.ts'
import type { Fact } from '../model/facts.ts'
import type { FactNo, NodeId } from '../model/types.ts'
import type { Flight, Parked } from '../model/world.ts'

/** Emits the fact that a message copy was lost. */
export function lose(
  run: Run,
  flight: Flight,
  reason: Extract<Fact, { kind: 'lost' }>['reason'],
  because: readonly FactNo[],
): void {
  emit(run, {
    n: 0,
    atMs: 0,
    kind: 'lost',
    node: null,
    message: flight.message,
    from: run.ids[flight.from] as NodeId,
    to: run.ids[flight.to] as NodeId,
    copy: flight.copy,
    reason,
    before: [flight.sent],
    because,
  })
}

/** Holds a message on its link and emits `held`. */
export function park(run: Run, one: Parked, because: FactNo): void {
  const { flight, why } = one
  run.world.parked.push(one)
  emit(run, {
    n: 0,
    atMs: 0,
    kind: 'held',
    node: null,
    message: flight.message,
    from: run.ids[flight.from] as NodeId,
    to: run.ids[flight.to] as NodeId,
    copy: flight.copy,
    why,
    before: [flight.sent],
    because: [because],
  })
}

/** Releases a held message and schedules its arrival in `inMs`. */
export function letGo(run: Run, one: Parked, inMs: number): void {
  run.world.parked = run.world.parked.filter(other => other !== one)
  goOn(run, one, inMs)
}

function goOn(run: Run, { flight }: Parked, inMs: number): void {
  emit(run, {
    n: 0,
    atMs: 0,
    kind: 'released',
    node: null,
    message: flight.message,
    from: run.ids[flight.from] as NodeId,
    to: run.ids[flight.to] as NodeId,
    copy: flight.copy,
    inMs,
    before: [flight.sent],
    because: [],
  })
  // Use the event queue even without a delay, so that messages released together arrive in the order of release.
  schedule(run, run.world.nowMs + inMs, { kind: 'deliver', flight })
}

const parkedOn = (run: Run, { from, to }: Flight): number =>
  run.world.parked.filter(({ flight }) => flight.from === from && flight.to === to).length

/** Applies a hold, or else reordering, to a message that is due. Returns true if it was held, or lost to overflow. */
function tryHold(run: Run, flight: Flight): boolean {
  const link = linkAt(run.links, run.ids.length, flight.from, flight.to)
  if (link !== null && link.hold !== null) {
    if (parkedOn(run, flight) >= PARKED_MAX) lose(run, flight, 'overflow', [link.hold])
    else park(run, { why: 'hold', flight }, link.hold)
    return true
  }
  const { late } = flight
  if (late === undefined) return false
  delete flight.late
  // Skip the reordering if its fault has ended or the link's buffer is full.
  if (
    !run.world.faults.some(one => one.id === late.fault && one.fact === late.because) ||
    parkedOn(run, flight) >= PARKED_MAX
  )
    return false
  park(run, { why: 'overtaken', flight, fault: late.fault, gap: late.gap, passedBy: [] }, late.because)
  schedule(run, run.world.nowMs + OVERTAKEN_MS_MAX, { kind: 'overdue', message: flight.message, copy: flight.copy })
  return true
}

/**
 * Counts `passing` for each earlier message on its link that waits to be overtaken. Duplicates count once. A message
 * that has been overtaken `gap` times is released at once.
 */
function passes(run: Run, passing: Flight): void {
  for (const one of run.world.parked) {
    if (
      one.why !== 'overtaken' ||
      one.flight.from !== passing.from ||
      one.flight.to !== passing.to ||
      one.flight.sent >= passing.sent
    )
      continue
    if (one.passedBy.includes(passing.sent)) continue
    one.passedBy.push(passing.sent)
    if (one.passedBy.length === one.gap) letGo(run, one, 0)
  }
}

/** Releases a message that has waited too long to be overtaken. */
export function overdue(run: Run, message: string, copy: number): void {
  const found = run.world.parked.find(
    one => one.why === 'overtaken' && one.flight.message === message && one.flight.copy === copy,
  )
  if (found !== undefined) letGo(run, found, 0)
}

/** Applies the arrival-time faults to a message. Returns `handle` if it reaches the node, or `gone` if lost or held. */
export function arrival(run: Run, flight: Flight): 'handle' | 'gone' {
  const cut = linkAt(run.links, run.ids.length, flight.from, flight.to)?.cut ?? null
  if (cut !== null) {
    lose(run, flight, 'cut', [cut])
    return 'gone'
  }
  if ((run.links !== null || flight.late !== undefined) && tryHold(run, flight)) return 'gone'
  if (run.world.parked.length > 0) passes(run, flight)
  if (flight.corrupted?.caught === true) {
    lose(run, flight, 'corrupted', [flight.corrupted.because])
    return 'gone'
  }
  const node = nodeAt(run, flight.to)
  if (!node.up) {
    lose(run, flight, 'crashed', node.crashedBy === null ? [] : [node.crashedBy])
    return 'gone'
  }
  if (node.pausedAtMs === null && node.workMs === 0) return 'handle'
  if (node.held.length >= HELD_MAX) {
    lose(run, flight, 'overflow', [])
    return 'gone'
  }
  return 'handle'
}

/** Returns whether the fault that held a message no longer applies. */
function isFree(run: Run, one: Parked): boolean {
  const link = linkAt(run.links, run.ids.length, one.flight.from, one.flight.to)
  switch (one.why) {
    case 'hold':
      return link === null || link.hold === null
    case 'rate':
      return link === null || link.rate === null
    case 'overtaken':
      return !run.world.faults.some(({ id }) => id === one.fault)
  }
}

/** Releases the messages that no fault holds any more, in the order in which they were held. */
export function releaseParked(run: Run): void {
  const staying: Parked[] = []
  const free: Parked[] = []
  for (const one of run.world.parked) (isFree(run, one) ? free : staying).push(one)
  // Remove them in one batch. A long hold releases thousands, and removing them one by one blocks the server for a
  // second.
  if (free.length > 0) run.world.parked = staying
  for (const one of free) goOn(run, one, one.why === 'rate' ? one.travelMs : 0)
}
