// Rate limits. Messages leave a directed link at a minimum interval and wait in a bounded FIFO queue until their turn.

import { assert } from '../model/assert.ts'
import type { RateLimit } from '../model/fault.ts'
import { LINK_BUFFER_MAX } from '../model/limits.ts'
import { linkAt } from './links.ts'
import { releaseMessage, dropPacket, holdMessage } from './held-messages.ts'
import { schedule } from '../engine/context.ts'
import type { Run } from '../model/run.ts'
import type { FactNo, SimMs } from '../model/types.ts'
import type { Packet, RateLimiter, HeldMessage } from '../model/world.ts'

type QueuedMessage = Extract<HeldMessage, { why: 'rate' }>

const getLimiter = (run: Run, from: number, to: number): RateLimiter =>
  (run.world.rateLimiters[`${from}>${to}`] ??= { lastDepartureMs: null, nextDepartureMs: null })

/** Returns the earliest time of the next departure under the current limit, which may have changed since the last. */
const earliestDepartureMs = (run: Run, { lastDepartureMs }: RateLimiter, { intervalMs }: RateLimit): SimMs =>
  lastDepartureMs === null ? run.world.nowMs : Math.max(run.world.nowMs, lastDepartureMs + intervalMs)

const queueOf = (run: Run, from: number, to: number): QueuedMessage[] =>
  run.world.heldMessages.filter(
    (held): held is QueuedMessage => held.why === 'rate' && held.packet.from === from && held.packet.to === to,
  )

/** Sends a message over a rate-limited link at once, or queues it. A full queue drops its newest or oldest message. */
export function sendRateLimited(run: Run, packet: Packet, rate: RateLimit & { fact: FactNo }, latencyMs: number): void {
  const { from, to } = packet
  const limiter = getLimiter(run, from, to)
  const { nowMs } = run.world
  if (limiter.nextDepartureMs === null && earliestDepartureMs(run, limiter, rate) === nowMs) {
    limiter.lastDepartureMs = nowMs
    schedule(run, nowMs + latencyMs, { kind: 'deliver', packet })
    return
  }
  const queue = queueOf(run, from, to)
  if (queue.length >= Math.min(rate.queueMax, LINK_BUFFER_MAX)) {
    const oldest = queue[0]
    if (rate.drop === 'newest' || oldest === undefined) return dropPacket(run, packet, 'rate', [rate.fact])
    run.world.heldMessages = run.world.heldMessages.filter(held => held !== oldest)
    dropPacket(run, oldest.packet, 'rate', [rate.fact])
  }
  holdMessage(run, { why: 'rate', packet, latencyMs }, rate.fact)
  if (limiter.nextDepartureMs === null) scheduleDeparture(run, limiter, from, to, rate)
}

function scheduleDeparture(run: Run, limiter: RateLimiter, from: number, to: number, rate: RateLimit): void {
  limiter.nextDepartureMs = earliestDepartureMs(run, limiter, rate)
  schedule(run, limiter.nextDepartureMs, { kind: 'depart', from, to })
}

/** Sends the first queued message. Ignores a stale event, whose queue has since been released or rescheduled. */
export function departNext(run: Run, from: number, to: number): void {
  const limiter = run.world.rateLimiters[`${from}>${to}`]
  if (limiter === undefined || limiter.nextDepartureMs !== run.world.nowMs) return
  limiter.nextDepartureMs = null
  const rate = linkAt(run.links, run.ids.length, from, to)?.rate ?? null
  const [first, second] = queueOf(run, from, to)
  if (rate === null || first === undefined) return
  limiter.lastDepartureMs = run.world.nowMs
  releaseMessage(run, first, first.latencyMs)
  if (second !== undefined) scheduleDeparture(run, limiter, from, to, rate)
}

/**
 * Updates the queues after faults began, toggled or ended. Discards the state of links that are no longer limited, and
 * reschedules the next departure where the limit changed.
 */
export function updateRateLimiters(run: Run): void {
  for (const [name, limiter] of Object.entries(run.world.rateLimiters)) {
    const [from, to] = name.split('>').map(Number)
    assert(from !== undefined && to !== undefined, `a lane name must consist of two seats, not ${name}`)
    const rate = linkAt(run.links, run.ids.length, from, to)?.rate ?? null
    if (rate === null) delete run.world.rateLimiters[name]
    else if (limiter.nextDepartureMs !== null && limiter.nextDepartureMs !== earliestDepartureMs(run, limiter, rate))
      scheduleDeparture(run, limiter, from, to, rate)
  }
}
