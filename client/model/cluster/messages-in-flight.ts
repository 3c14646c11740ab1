import { COPIES_MAX } from '#shared/sim/model/limits.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import type { FactNo, LatencyDistribution, SimMs } from '#shared/sim/model/types.ts'
import type { StagePacket } from '../../stage/scene.ts'

/** Packets are indexed in buckets of this length, so that a lookup by time need not scan them all. */
const bucketMs = 1_000
/** How long a packet is shown when it is dropped while waiting or on departure. */
const dropMs = 900
/** Share of the link that a corrupted packet travels. Corruption is detected at the receiver. */
const damagedShare = 0.97

/**
 * Tracks a cluster's messages in flight, for any point in time. A copy that is held back has several legs, each a
 * separate packet.
 */
export interface Flights {
  sent(fact: FactOf<'sent'>): void
  /** The copy waits: at the receiver for a hold or reordering, at the sender for a rate limit. */
  held(fact: FactOf<'held'>): void
  /** The waiting copy continues. */
  released(fact: FactOf<'released'>): void
  /** The copy was intercepted by hand and is held, hurried, dropped or duplicated. */
  caught(fact: FactOf<'caught'>): void
  /** The copy never arrives. This is known at its arrival time, or at once if it was dropped on sending. */
  lost(fact: FactOf<'lost'>): void
  /** Returns the packets in flight, and possibly a few that have arrived. The array is reused until they change. */
  at(nowMs: SimMs): StagePacket[]
  /** Returns each packet that is in flight during the interval, once. */
  between(fromMs: SimMs, toMs: SimMs): StagePacket[]
  /** Counts the arrivals at `node` in (`sinceMs`, `nowMs`], which is the backlog of a paused node. */
  countArrived(node: string, sinceMs: SimMs, nowMs: SimMs): number
  /** Discards packets that arrived before this time. */
  forget(beforeMs: SimMs): void
}

const none: StagePacket[] = []
const WHOLE = [0, 1] as const

/** Returns a typical latency, used to animate packets that were dropped on sending. */
function typicalLatencyMs(latency: LatencyDistribution): number {
  switch (latency.shape) {
    case 'constant':
      return latency.ms
    case 'uniform':
      return Math.round((latency.leastMs + latency.mostMs) / 2)
    case 'log-normal':
    case 'tail':
      return latency.medianMs
  }
}

const bucketOf = (ms: SimMs): number => Math.floor(ms / bucketMs)

export function flights(mission: Mission): Flights {
  const buckets = new Map<number, StagePacket[]>()
  /** Buckets that were returned to a caller and must no longer be mutated. */
  const given = new WeakSet<StagePacket[]>()
  /** The last leg of each copy in flight, keyed by its `sent` fact. */
  const bySent = new Map<FactNo, StagePacket[]>()
  /** Legs whose end time is unknown. They are added to the buckets once it is known. */
  const waiting = new Set<StagePacket>()
  /** The stationary leg of an intercepted copy, keyed by the leg that follows it. */
  const standing = new WeakMap<StagePacket, StagePacket>()
  let joined: { bucket: StagePacket[]; waiting: number; packets: StagePacket[] } | null = null
  let waitingVersion = 0
  const lostMs = typicalLatencyMs(mission.latency)
  let forgottenMs = 0

  const file = (packet: StagePacket): void => {
    for (let at = bucketOf(packet.departMs); at <= bucketOf(packet.arriveMs); at++) {
      const bucket = buckets.get(at)
      // Copy on write, because callers compare arrays by identity. Copying for every packet would be quadratic.
      if (bucket === undefined || given.has(bucket)) buckets.set(at, [...(bucket ?? none), packet])
      else bucket.push(packet)
    }
  }
  const unfile = (packet: StagePacket): void => {
    for (let at = bucketOf(packet.departMs); at <= bucketOf(packet.arriveMs); at++)
      buckets.set(
        at,
        (buckets.get(at) ?? none).filter(one => one !== packet),
      )
  }
  const wait = (packet: StagePacket, on: boolean): void => {
    if (on) waiting.add(packet)
    else waiting.delete(packet)
    waitingVersion++
  }
  /** Finds the last leg of the fact's copy, and returns it with a function that replaces it. */
  const lastOf = (
    fact: FactOf<'held' | 'released' | 'caught' | 'lost'>,
  ): { leg: StagePacket; next(leg: StagePacket): void } | null => {
    const copies = bySent.get(fact.before[0] ?? -1)
    const leg = copies?.[fact.copy]
    return copies === undefined || leg === undefined
      ? null
      : {
          leg,
          next: one => {
            copies[fact.copy] = one
          },
        }
  }
  /** Creates the next leg of the same copy, without the previous leg's state. */
  const follow = (
    { from, to, family, letter: glyph, hollow, key }: StagePacket,
    departMs: SimMs,
    arriveMs: SimMs,
    fate: StagePacket['fate'],
  ): StagePacket => {
    const [name = '', leg = '0'] = key.split('/')
    return { key: `${name}/${Number(leg) + 1}`, from, to, family, letter: glyph, hollow, departMs, arriveMs, fate }
  }

  return {
    sent(fact) {
      const spec = mission.messages[fact.body.kind as keyof typeof mission.messages]
      if (spec === undefined) return
      const look = {
        from: fact.node,
        to: fact.to,
        family: spec.family,
        letter: spec.letter,
        hollow: spec.isHollow?.(fact.body as never) ?? false,
        departMs: fact.atMs,
      }
      const copies: StagePacket[] =
        fact.arrivals.length === 0
          ? [{ ...look, key: `${fact.n}`, arriveMs: fact.atMs + lostMs, fate: 'lost' }]
          : fact.arrivals.map((ms, copy) => ({
              ...look,
              key: `${fact.n}.${copy}`,
              arriveMs: fact.atMs + ms,
              fate: 'delivered',
            }))
      for (const copy of copies) file(copy)
      bySent.set(fact.n, copies)
    },
    held(fact) {
      const last = lastOf(fact)
      if (last === null) return
      // A rate limit stops the copy from leaving. Other faults hold it when it would arrive.
      if (fact.why === 'rate') unfile(last.leg)
      else last.leg.fate = 'kept'
      const leg: StagePacket = {
        ...follow(last.leg, fact.atMs, Infinity, 'kept'),
        waits: fact.why === 'rate' ? 'near' : 'far',
      }
      last.next(leg)
      wait(leg, true)
    },
    released(fact) {
      const last = lastOf(fact)
      if (last === null || !waiting.has(last.leg)) return
      const { leg } = last
      wait(leg, false)
      leg.arriveMs = fact.atMs
      if (leg.waits === 'far') leg.fate = 'delivered'
      file(leg)
      if (leg.waits !== 'near') return
      const onward = follow(leg, fact.atMs, fact.atMs + fact.inMs, 'delivered')
      last.next(onward)
      file(onward)
    },
    caught(fact) {
      const last = lastOf(fact)
      const copies = bySent.get(fact.before[0] ?? -1)
      if (last === null || copies === undefined) return
      const { leg } = last
      const inHand = standing.get(leg)
      if (inHand !== undefined && fact.atMs < leg.departMs) {
        inHand.arriveMs = fact.atMs
        unfile(leg)
        leg.departMs = fact.atMs
        if (fact.how === 'lose') leg.arriveMs = fact.atMs + dropMs
        file(leg)
      }
      const [from, to] = leg.part ?? WHOLE
      const share = (fact.atMs - leg.departMs) / Math.max(1, leg.arriveMs - leg.departMs)
      const here = from + (to - from) * Math.min(1, share)
      const endMs = fact.atMs + fact.inMs
      if (fact.how === 'double') {
        const second = follow(leg, fact.atMs, endMs, 'delivered')
        copies[fact.copy + COPIES_MAX] = { ...second, key: `${second.key}/second`, part: [here, 1] }
        return file(copies[fact.copy + COPIES_MAX] as StagePacket)
      }
      if (fact.how === 'lose') {
        leg.endShare = here
        return
      }
      // The copy stays in place for a while and then travels the rest of the link.
      const restMs = fact.how === 'hold' ? Math.min(fact.inMs, leg.arriveMs - fact.atMs) : fact.inMs
      Object.assign(leg, { arriveMs: fact.atMs, part: [from, here], fate: 'kept' })
      const stands: StagePacket = { ...follow(leg, fact.atMs, endMs - restMs, 'kept'), part: [here, here] }
      const flies: StagePacket = { ...follow(stands, endMs - restMs, endMs, 'delivered'), part: [here, 1] }
      if (stands.arriveMs > stands.departMs) {
        file(stands)
        standing.set(flies, stands)
      }
      file(flies)
      last.next(flies)
    },
    lost(fact) {
      const last = lastOf(fact)
      // A crashing node drops messages that have already arrived. Those packets count as delivered.
      if (last === null || fact.reason === 'overflow' || fact.atMs > last.leg.arriveMs) return
      const { leg } = last
      const dropped = (end: 'near' | 'far'): void => {
        const one: StagePacket = { ...follow(leg, fact.atMs, fact.atMs + dropMs, 'lost'), waits: end }
        last.next(one)
        file(one)
      }
      if (leg.waits !== undefined) {
        if (waiting.has(leg)) {
          wait(leg, false)
          leg.arriveMs = fact.atMs
          file(leg)
        }
        leg.fate = 'kept'
        dropped(leg.waits)
      } else if (fact.reason === 'rate') {
        unfile(leg)
        dropped('near')
      } else {
        leg.fate = 'lost'
        if (fact.reason === 'corrupted') leg.endShare = damagedShare
      }
    },
    at(nowMs) {
      const bucket = buckets.get(bucketOf(nowMs)) ?? none
      given.add(bucket)
      if (waiting.size === 0) return bucket
      if (joined?.bucket !== bucket || joined.waiting !== waitingVersion)
        joined = { bucket, waiting: waitingVersion, packets: [...waiting, ...bucket] }
      return joined.packets
    },
    between(fromMs, toMs) {
      const found = new Set(waiting)
      for (let at = bucketOf(fromMs); at <= bucketOf(toMs); at++)
        for (const packet of buckets.get(at) ?? none) found.add(packet)
      return [...found].filter(packet => packet.departMs <= toMs && packet.arriveMs >= fromMs)
    },
    countArrived(node, sinceMs, nowMs) {
      let count = 0
      for (let at = bucketOf(sinceMs); at <= bucketOf(nowMs); at++) {
        for (const packet of buckets.get(at) ?? none) {
          if (
            packet.to === node &&
            packet.fate === 'delivered' &&
            packet.arriveMs > sinceMs &&
            packet.arriveMs <= nowMs &&
            bucketOf(packet.arriveMs) === at
          )
            count++
        }
      }
      return count
    },
    forget(beforeMs) {
      const until = bucketOf(beforeMs)
      for (let at = bucketOf(forgottenMs); at < until; at++) buckets.delete(at)
      if (beforeMs > forgottenMs) forgottenMs = beforeMs
      for (const [sent, copies] of bySent) {
        if (copies.every(copy => copy.arriveMs < beforeMs)) bySent.delete(sent)
        else if (copies.every(copy => copy.departMs >= beforeMs)) break
      }
    },
  }
}
