import { COPIES_MAX } from '#shared/sim/model/limits.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { FactNo, LatencyDistribution, SimMs } from '#shared/sim/model/types.ts'
import { ENDING_MS } from '../../phaser/packet-motion.ts'
import type { PacketKind, StagePacket } from '../../phaser/scene.ts'
import { packetAppearance } from '../packet-appearance.ts'

/** Packets are indexed in buckets of this length, so that a lookup by time need not scan them all. */
const BUCKET_MS = 1_000
/** How long a packet is shown when it is dropped while waiting or on departure. */
const DROP_ANIMATION_MS = 900
/** How long a kind of message stays in the legend after its last flight, so that the legend does not flicker. */
const LEGEND_MS = 10_000
/** The share of its link that a packet covers if its receiver is down, or finds it corrupted. */
const END_SHARE_MAX = 0.97

/**
 * Tracks a cluster's messages in flight, for any point in time. A copy that is held back has several legs, each a
 * separate packet.
 */
export interface PacketTracker {
  sent(fact: FactOf<'sent'>): void
  /**
   * Records that a message copy is held back: at the receiver by a hold or reordering fault, at the sender by a rate
   * limit.
   */
  held(fact: FactOf<'held'>): void
  /** Records that a message copy that was held back continues on its way. */
  released(fact: FactOf<'released'>): void
  /** Records that a message copy was intercepted by hand to be held, hurried, dropped or duplicated. */
  caught(fact: FactOf<'caught'>): void
  /**
   * Records that a message copy never arrives. The fact comes at its arrival time, or at once if it was dropped on
   * sending.
   */
  lost(fact: FactOf<'lost'>): void
  /** Records when a fault took effect, so that the packets that it drops are not crossed out earlier. */
  faultBegan(fact: FactOf<'fault-started' | 'fault-toggled'>): void
  /** Returns the packets in flight, and possibly a few that have arrived. The array is reused until they change. */
  at(nowMs: SimMs): StagePacket[]
  /** Returns the kinds of message that are in flight or just were, in the order of their first use. */
  kindsAt(nowMs: SimMs): PacketKind[]
  /** Counts the arrivals at `node` in (`sinceMs`, `nowMs`], which is the backlog of a paused node. */
  countArrived(node: string, sinceMs: SimMs, nowMs: SimMs): number
  /** Discards packets that arrived before this time. */
  prune(beforeMs: SimMs): void
}

const NO_PACKETS: StagePacket[] = []
const WHOLE_LINK = [0, 1] as const

/** Returns the median of a latency distribution. */
function typicalLatencyMs(latency: LatencyDistribution): number {
  switch (latency.shape) {
    case 'constant':
      return latency.ms
    case 'uniform':
      return Math.round((latency.minMs + latency.maxMs) / 2)
    case 'log-normal':
    case 'tail':
      return latency.medianMs
  }
}

const bucketOf = (ms: SimMs): number => Math.floor(ms / BUCKET_MS)

/** Returns the share of its link that a packet has covered at a time. */
function positionAt({ pathRange: [from, to] = WHOLE_LINK, departMs, arriveMs }: StagePacket, atMs: SimMs): number {
  return from + (to - from) * Math.min(1, (atMs - departMs) / Math.max(1, arriveMs - departMs))
}

export function createPacketTracker(mission: Mission): PacketTracker {
  const buckets = new Map<number, StagePacket[]>()
  /** Buckets that were returned to a caller and must no longer be mutated. */
  const sharedBuckets = new WeakSet<StagePacket[]>()
  /** The last leg of each copy in flight, keyed by its `sent` fact. */
  const lastLegsBySend = new Map<FactNo, StagePacket[]>()
  /** Legs whose end time is unknown. They are added to the buckets once it is known. */
  const waiting = new Set<StagePacket>()
  /** The stationary leg of an intercepted copy, keyed by the leg that follows it. */
  const holdLegs = new WeakMap<StagePacket, StagePacket>()
  /** The kinds of message so far. Each gets the next free variant of its shape. */
  const kinds: PacketKind[] = []
  const faultTimes = new Map<FactNo, SimMs>()
  let cachedResult: { bucket: StagePacket[]; waiting: number; packets: StagePacket[] } | null = null
  let waitingVersion = 0
  const lostMs = typicalLatencyMs(mission.setup.latency)
  let prunedMs = 0

  const registerKind = (appearance: PacketKind): PacketKind => {
    const alike = kinds.filter(({ family, hollow }) => family === appearance.family && hollow === appearance.hollow)
    const known = alike.find(({ label }) => label === appearance.label)
    const kind = known ?? { ...appearance, variant: alike.length }
    if (known === undefined) kinds.push(kind)
    return kind
  }
  const addToBuckets = (packet: StagePacket): void => {
    for (let at = bucketOf(packet.departMs); at <= bucketOf(packet.arriveMs + ENDING_MS); at++) {
      const bucket = buckets.get(at)
      // Copy on write, because callers compare arrays by identity. Copying for every packet would be quadratic.
      if (bucket === undefined || sharedBuckets.has(bucket)) buckets.set(at, [...(bucket ?? NO_PACKETS), packet])
      else bucket.push(packet)
    }
  }
  const removeFromBuckets = (packet: StagePacket): void => {
    for (let at = bucketOf(packet.departMs); at <= bucketOf(packet.arriveMs + ENDING_MS); at++)
      buckets.set(
        at,
        (buckets.get(at) ?? NO_PACKETS).filter(item => item !== packet),
      )
  }
  const setWaiting = (packet: StagePacket, isWaiting: boolean): void => {
    if (isWaiting) waiting.add(packet)
    else waiting.delete(packet)
    waitingVersion++
  }
  /** Returns the last leg of each copy of the fact's message. Callers replace a leg in this array. */
  const lastLegsOf = ({ before }: FactOf<'held' | 'released' | 'caught' | 'lost'>): StagePacket[] =>
    lastLegsBySend.get(before[0] ?? -1) ?? []
  /** Creates the next leg of the same copy, without the previous leg's state. */
  const nextLeg = (
    { from, to, family, label, hollow, variant = 0, key }: StagePacket,
    departMs: SimMs,
    arriveMs: SimMs,
    fate: StagePacket['fate'],
  ): StagePacket => {
    const [name = '', leg = '0'] = key.split('/')
    return { key: `${name}/${Number(leg) + 1}`, from, to, family, label, hollow, variant, departMs, arriveMs, fate }
  }

  return {
    sent(fact) {
      const spec = mission.protocol.messages[fact.body.kind as keyof typeof mission.protocol.messages]
      if (spec === undefined) return
      const appearance = {
        from: fact.node,
        to: fact.to,
        ...registerKind(packetAppearance(spec, fact.body)),
        departMs: fact.atMs,
      }
      const copies: StagePacket[] =
        fact.arrivals.length === 0
          ? [{ ...appearance, key: `${fact.n}`, arriveMs: fact.atMs + lostMs, fate: 'lost' }]
          : fact.arrivals.map((ms, copy) => ({
              ...appearance,
              key: `${fact.n}.${copy}`,
              arriveMs: fact.atMs + ms,
              fate: 'delivered',
            }))
      for (const copy of copies) addToBuckets(copy)
      lastLegsBySend.set(fact.n, copies)
    },
    held(fact) {
      const copies = lastLegsOf(fact)
      const previous = copies[fact.copy]
      if (previous === undefined) return
      // A rate limit stops the copy from leaving. Other faults hold it when it would arrive.
      if (fact.why === 'rate') removeFromBuckets(previous)
      else previous.fate = 'kept'
      const leg: StagePacket = {
        ...nextLeg(previous, fact.atMs, Infinity, 'kept'),
        heldAt: fact.why === 'rate' ? 'near' : 'far',
      }
      copies[fact.copy] = leg
      setWaiting(leg, true)
    },
    released(fact) {
      const copies = lastLegsOf(fact)
      const leg = copies[fact.copy]
      if (leg === undefined || !waiting.has(leg)) return
      setWaiting(leg, false)
      leg.arriveMs = fact.atMs
      if (leg.heldAt === 'far') leg.fate = 'delivered'
      addToBuckets(leg)
      if (leg.heldAt !== 'near') return
      const onward = nextLeg(leg, fact.atMs, fact.atMs + fact.inMs, 'delivered')
      copies[fact.copy] = onward
      addToBuckets(onward)
    },
    caught(fact) {
      const copies = lastLegsOf(fact)
      const leg = copies[fact.copy]
      if (leg === undefined) return
      const previousHold = holdLegs.get(leg)
      if (previousHold !== undefined && fact.atMs < leg.departMs) {
        previousHold.arriveMs = fact.atMs
        removeFromBuckets(leg)
        leg.departMs = fact.atMs
        if (fact.how === 'lose') leg.arriveMs = fact.atMs + DROP_ANIMATION_MS
        addToBuckets(leg)
      }
      const [from] = leg.pathRange ?? WHOLE_LINK
      const position = positionAt(leg, fact.atMs)
      const endMs = fact.atMs + fact.inMs
      if (fact.how === 'double') {
        const duplicate = nextLeg(leg, fact.atMs, endMs, 'delivered')
        copies[fact.copy + COPIES_MAX] = { ...duplicate, key: `${duplicate.key}/second`, pathRange: [position, 1] }
        return addToBuckets(copies[fact.copy + COPIES_MAX] as StagePacket)
      }
      if (fact.how === 'lose') {
        leg.endFraction = position
        return
      }
      // The copy stays in place for a while and then travels the rest of the link.
      const restMs = fact.how === 'hold' ? Math.min(fact.inMs, leg.arriveMs - fact.atMs) : fact.inMs
      Object.assign(leg, { arriveMs: fact.atMs, pathRange: [from, position], fate: 'kept' })
      const holdLeg: StagePacket = {
        ...nextLeg(leg, fact.atMs, endMs - restMs, 'kept'),
        pathRange: [position, position],
      }
      const onwardLeg: StagePacket = {
        ...nextLeg(holdLeg, endMs - restMs, endMs, 'delivered'),
        pathRange: [position, 1],
      }
      if (holdLeg.arriveMs > holdLeg.departMs) {
        addToBuckets(holdLeg)
        holdLegs.set(onwardLeg, holdLeg)
      }
      addToBuckets(onwardLeg)
      copies[fact.copy] = onwardLeg
    },
    lost(fact) {
      const copies = lastLegsOf(fact)
      const leg = copies[fact.copy]
      // A crashing node drops messages that have already arrived. Those packets count as delivered.
      if (leg === undefined || fact.reason === 'overflow' || fact.atMs > leg.arriveMs) return
      const dropAt = (end: 'near' | 'far'): void => {
        const item: StagePacket = { ...nextLeg(leg, fact.atMs, fact.atMs + DROP_ANIMATION_MS, 'lost'), heldAt: end }
        copies[fact.copy] = item
        addToBuckets(item)
      }
      if (leg.heldAt !== undefined) {
        if (waiting.has(leg)) {
          setWaiting(leg, false)
          leg.arriveMs = fact.atMs
          addToBuckets(leg)
        }
        leg.fate = 'kept'
        dropAt(leg.heldAt)
      } else if (fact.reason === 'rate') {
        removeFromBuckets(leg)
        dropAt('near')
      } else {
        leg.fate = 'lost'
        if (fact.reason === 'corrupted' || fact.reason === 'crashed') leg.endFraction = END_SHARE_MAX
        const faultMs = Math.max(...fact.because.map(cause => faultTimes.get(cause) ?? 0))
        if (faultMs > leg.departMs) leg.endFractionMin = Math.min(positionAt(leg, faultMs), END_SHARE_MAX)
      }
    },
    faultBegan({ n, atMs }) {
      faultTimes.set(n, atMs)
    },
    at(nowMs) {
      const bucket = buckets.get(bucketOf(nowMs)) ?? NO_PACKETS
      sharedBuckets.add(bucket)
      if (waiting.size === 0) return bucket
      if (cachedResult?.bucket !== bucket || cachedResult.waiting !== waitingVersion)
        cachedResult = { bucket, waiting: waitingVersion, packets: [...waiting, ...bucket] }
      return cachedResult.packets
    },
    kindsAt(nowMs) {
      const recent = [...waiting]
      for (let at = bucketOf(nowMs - LEGEND_MS); at <= bucketOf(nowMs); at++) recent.push(...(buckets.get(at) ?? []))
      return kinds.filter(({ label, hollow }) =>
        recent.some(packet => packet.label === label && packet.hollow === hollow && packet.departMs <= nowMs),
      )
    },
    countArrived(node, sinceMs, nowMs) {
      let count = 0
      for (let at = bucketOf(sinceMs); at <= bucketOf(nowMs); at++) {
        for (const packet of buckets.get(at) ?? NO_PACKETS) {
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
    prune(beforeMs) {
      const until = bucketOf(beforeMs)
      for (let at = bucketOf(prunedMs); at < until; at++) buckets.delete(at)
      if (beforeMs > prunedMs) prunedMs = beforeMs
      for (const [sent, copies] of lastLegsBySend) {
        if (copies.every(copy => copy.arriveMs < beforeMs)) lastLegsBySend.delete(sent)
        else if (copies.every(copy => copy.departMs >= beforeMs)) break
      }
    },
  }
}
