import { adjustClock, clockAt, offsetAt, createClock } from '#shared/sim/engine/clock.ts'
import type { Clock, World } from '#shared/sim/model/world.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { FaultParams, FaultRegistry, NodeEffect } from '#shared/sim/model/fault.ts'
import { cloneJson } from '#shared/util/json.ts'
import { COPIES_MAX } from '#shared/sim/model/limits.ts'
import type { FactNo, NodeId, RequestId, Settings, SimMs } from '#shared/sim/model/types.ts'

/**
 * Checks the laws that no input may violate, as a fold that throws at the first impossible fact. It is independent of
 * the simulation's internals, and compares each fact only with the earlier facts and with the world's disks.
 */
export interface HistoryChecker {
  /** Checks a fact against the earlier ones and, if the current world is given, against its disks. */
  check(fact: Fact, world?: World): void
  /** Checks after the last fact that every message was delivered or lost, or is still in flight. */
  finish(world: World): void
}

interface NodeTracker {
  up: boolean
  pausedAtMs: SimMs | null
  resumedAtMs: SimMs | null
  /** Whether a timer has fired since the node last resumed. */
  timerFiredSinceResume: boolean
  lastHeldDueMs: SimMs
  last: FactNo | null
  messageCount: number
  /** The durable disk contents as JSON. Computed lazily, because logs are long and few callers check disks. */
  disk: () => string
  /** The timers that have fired since the last start, each with its due time. */
  firedTimers: Set<string>
  pendingRequests: Set<RequestId>
  clock: Clock
}
/**
 * A sent message and its copies. `dueMs` is the new due time of a copy that was released or intercepted, or null while
 * it is held. `manualCopies` lists the duplicates made by interception.
 */
interface SentMessage {
  fact: FactOf<'sent'>
  manualCopies: number[]
  gone: boolean[]
  dueMs: { [sentMessage: number]: SimMs | null }
}
interface TrackedFault {
  type: string
  params: FaultParams
  endsAtMs: SimMs | null
  phase: number
}

/** The kinds of facts that a crashed node, and a paused one, may have. */
const WHILE_DOWN = new Set(['restarted', 'refused', 'seat-changed', 'level-changed', 'clock-changed'])
const WHILE_PAUSED = new Set(['crashed', 'resumed', 'seat-changed', 'level-changed', 'clock-changed'])

/** Creates a checker for the facts of one run, from its start. */
export function createHistoryChecker(initialWorld: World, settings: Settings, registry: FaultRegistry): HistoryChecker {
  const trackers = new Map<NodeId, NodeTracker>(
    initialWorld.nodes.map((node, seat) => [
      node.self.id,
      {
        up: true,
        pausedAtMs: null,
        resumedAtMs: null,
        timerFiredSinceResume: false,
        lastHeldDueMs: -1,
        last: null,
        messageCount: 0,
        disk: lazyJson(cloneJson(node.syncedDisk)),
        firedTimers: new Set(),
        pendingRequests: new Set(),
        clock: createClock(settings.clockOffsetsMs[seat] ?? 0),
      },
    ]),
  )
  const seatOf = new Map(initialWorld.nodes.map((node, seat) => [node.self.id, seat]))
  const sent = new Map<string, SentMessage>()
  const active = new Map<string, TrackedFault>()
  const requested = new Map<RequestId, FactNo>()
  const session = new Map<number, FactNo>()
  const queuedRequests = new Map<RequestId, FactOf<'asked'>>()
  const deadlines = new Map<RequestId, SimMs>()
  const complaints = new Map<FactNo, FactOf<'complained'>>()
  let next = 0
  let nowMs = 0
  let ended = false

  const trackerOf = (id: NodeId): NodeTracker => {
    const tracker = trackers.get(id)
    if (tracker === undefined) throw new Error(`there is no node ${id}`)
    return tracker
  }
  const ids = [...trackers.keys()]
  let partitionedLinks = new Set<string>()
  /** The `fault-started` facts of corruption faults. */
  const corrupting = new Set<FactNo>()
  /** The facts of manual interceptions. */
  const interceptions = new Set<FactNo>()
  const isPartitioned = (from: NodeId, to: NodeId): boolean => partitionedLinks.has(`${from}>${to}`)
  const updatePartitions = (): void => {
    partitionedLinks = new Set(
      ids.flatMap(from =>
        ids
          .filter(to =>
            [...active.values()].some(
              item =>
                registry[item.type]?.link?.(item.params, from, to, { ids, phase: item.phase })?.partitioned === true,
            ),
          )
          .map(to => `${from}>${to}`),
      ),
    )
  }
  const effects = (id: NodeId): NodeEffect[] =>
    [...active.values()].map(item => registry[item.type]?.node?.(item.params, id, { ids, phase: item.phase }) ?? {})
  const crashing = (id: NodeId): boolean => effects(id).some(({ power }) => power === 'crash' || power === 'power-cut')
  /** When each node stopped being slow. It handles its whole backlog in that millisecond. */
  const slowUntil = new Map<NodeId, SimMs>()
  const isSlow = (id: NodeId, atMs: SimMs): boolean =>
    effects(id).some(({ workMs }) => (workMs ?? 0) > 0) || slowUntil.get(id) === atMs

  /** Checks that a copy leaves the network only once, and returns its `sent` fact. */
  function consumeCopy(fact: FactOf<'delivered'> | FactOf<'lost'>): FactOf<'sent'> {
    const copy = sent.get(fact.message)
    ensure(copy !== undefined, fact, 'the message was never sent')
    const copies = Math.max(1, copy.fact.arrivals.length)
    ensure(
      (Number.isInteger(fact.copy) && fact.copy >= 0 && fact.copy < copies) || copy.manualCopies.includes(fact.copy),
      fact,
      `the message has ${copies} copies`,
    )
    ensure(copy.gone[fact.copy] !== true, fact, 'that copy was delivered or lost before')
    copy.gone[fact.copy] = true
    ensure(copy.fact.node === fact.from, fact, `it was sent by ${copy.fact.node}`)
    ensure(fact.before.includes(copy.fact.n), fact, 'its send event is not among its causes')
    return copy.fact
  }

  function checkDelivered(fact: FactOf<'delivered'>, atNode: NodeTracker): void {
    const from = consumeCopy(fact)
    ensure(from.to === fact.node, fact, `it was sent to ${from.to}`)
    ensure(
      fact.because.length === 0 && (from.body === fact.body || JSON.stringify(from.body) === JSON.stringify(fact.body)),
      fact,
      'its content changed in transit',
    )
    ensure(
      fact.inboxNumber === ++atNode.messageCount,
      fact,
      `the node had received ${atNode.messageCount - 1} messages`,
    )
    const rescheduled = sent.get(fact.message)?.dueMs[fact.copy]
    ensure(rescheduled !== null, fact, 'the message is held')
    const dueMs = rescheduled ?? from.atMs + (from.arrivals[fact.copy] ?? Infinity)
    ensure(fact.atMs >= dueMs, fact, `it was due at ${dueMs}`)
    if (fact.atMs > dueMs && atNode.resumedAtMs !== fact.atMs && isSlow(fact.node, fact.atMs)) return
    if (fact.atMs > dueMs) {
      ensure(atNode.resumedAtMs === fact.atMs, fact, `it was due at ${dueMs} and nothing delayed it`)
      ensure(
        !atNode.timerFiredSinceResume,
        fact,
        'a timer of the resumed node fired before its queued messages were delivered',
      )
      ensure(dueMs >= atNode.lastHeldDueMs, fact, 'messages queued at a paused node were delivered out of order')
      atNode.lastHeldDueMs = dueMs
    } else
      ensure(!isPartitioned(fact.from, fact.node) || atNode.resumedAtMs === fact.atMs, fact, 'the link is partitioned')
  }

  function checkLost(fact: FactOf<'lost'>): void {
    const from = consumeCopy(fact)
    // Null for a manual duplicate that is being held. Only a message that never left has no entry at all.
    const planned = from.arrivals[fact.copy] ?? sent.get(fact.message)?.dueMs[fact.copy]
    if (planned === undefined) ensure(fact.atMs === from.atMs, fact, 'a loss on sending must have the send timestamp')
    switch (fact.reason) {
      case 'cut':
        ensure(isPartitioned(fact.from, fact.to), fact, 'the link is not partitioned')
        return
      case 'loss':
        ensure(
          planned === undefined && fact.because.length === 1,
          fact,
          'a loss by a fault must occur on sending and have one cause',
        )
        return
      case 'crashed':
        ensure(!trackerOf(fact.to).up || crashing(fact.to), fact, `${fact.to} is up`)
        return
      case 'corrupted':
        ensure(
          planned !== undefined && fact.because.every(n => corrupting.has(n)),
          fact,
          'no corruption fault caused the loss',
        )
        return
      case 'caught':
        ensure(
          fact.because.length === 1 && interceptions.has(fact.because[0] ?? -1),
          fact,
          'the message was not intercepted',
        )
        return
      case 'adversary':
        ensure(
          [...active.values()].some(({ type }) => type === 'adversary'),
          fact,
          'no adversary is active',
        )
        return
      case 'rate':
        ensure(
          planned !== undefined && fact.because.length === 1,
          fact,
          'a rate-limit drop needs a scheduled message and one cause',
        )
        return
      case 'overflow':
        ensure(
          fact.because.length === 1 || trackerOf(fact.to).pausedAtMs !== null || isSlow(fact.to, fact.atMs),
          fact,
          `${fact.to} is neither paused nor slow`,
        )
    }
  }

  /** Checks that a copy is held on its link or released. */
  function rescheduled(fact: FactOf<'held'> | FactOf<'released'>): void {
    const copy = sent.get(fact.message)
    ensure(copy !== undefined && copy.gone[fact.copy] !== true, fact, 'no such copy is in flight')
    ensure(
      fact.kind === 'held' ? copy.dueMs[fact.copy] !== null : copy.dueMs[fact.copy] === null,
      fact,
      'the message is already held, or was released without being held',
    )
    ensure(fact.kind === 'released' || fact.because.length === 1, fact, 'a hold must have exactly one cause')
    copy.dueMs[fact.copy] = fact.kind === 'held' ? null : fact.atMs + fact.inMs
  }

  /** Checks an interception: the copy gets a new due time or, at most once, a duplicate. */
  function checkIntercepted(fact: FactOf<'caught'>): void {
    const copy = sent.get(fact.message)
    ensure(copy !== undefined && copy.gone[fact.copy] !== true, fact, 'no such copy is in flight')
    ensure(copy.dueMs[fact.copy] !== null, fact, 'the message is held')
    interceptions.add(fact.n)
    if (fact.how === 'lose') return
    const other = fact.how === 'double' ? fact.copy + COPIES_MAX : fact.copy
    if (fact.how === 'double') {
      ensure(
        !copy.manualCopies.includes(other) && !copy.manualCopies.includes(fact.copy),
        fact,
        'the message was already duplicated',
      )
      copy.manualCopies.push(other)
    }
    copy.dueMs[other] = fact.atMs + fact.inMs
  }

  /** Checks a request to a node that cannot accept it yet. */
  function checkQueuedRequest(fact: FactOf<'asked'>): void {
    ensure(
      !deadlines.has(fact.request) && fact.deadlineAtMs > fact.atMs,
      fact,
      'the request is a duplicate, or its deadline has passed',
    )
    ensure(
      trackerOf(fact.to).up && (trackerOf(fact.to).pausedAtMs !== null || isSlow(fact.to, fact.atMs)),
      fact,
      `${fact.to} is neither paused nor slow`,
    )
    deadlines.set(fact.request, fact.deadlineAtMs)
    session.set(fact.client, fact.n)
    queuedRequests.set(fact.request, fact)
  }

  function checkCauses(fact: Fact): void {
    const allowed = new Set<FactNo | undefined>()
    if (fact.node !== null) {
      const { last } = trackerOf(fact.node)
      if (last !== null) {
        ensure(fact.before.includes(last), fact, `the node's last fact, ${last}, is not among its causes`)
        allowed.add(last)
      }
    }
    if (
      fact.kind === 'delivered' ||
      fact.kind === 'lost' ||
      fact.kind === 'held' ||
      fact.kind === 'released' ||
      fact.kind === 'caught'
    )
      allowed.add(sent.get(fact.message)?.fact.n)
    if (fact.kind === 'complained') complaints.set(fact.n, fact)
    if (fact.kind === 'complaint-received') {
      const source = fact.before.find(n => complaints.get(n)?.nodes.includes(fact.node))
      ensure(source !== undefined, fact, 'no client complained to this node')
      allowed.add(source)
    }
    if (
      fact.kind === 'asked' ||
      fact.kind === 'requested' ||
      fact.kind === 'unreachable' ||
      fact.kind === 'complained'
    ) {
      const last = session.get(fact.client)
      if (last !== undefined)
        ensure(fact.before.includes(last), fact, `the client's last fact, ${last}, is not among its causes`)
      allowed.add(last)
    }
    if (fact.kind === 'expired' && fact.node === null) {
      const began = requested.get(fact.request) ?? queuedRequests.get(fact.request)?.n
      ensure(
        began === undefined || fact.before.includes(began),
        fact,
        'the event it waited for is not among its causes',
      )
      allowed.add(began)
    }
    ensure(new Set(fact.before).size === fact.before.length, fact, 'a cause is listed twice')
    for (const item of fact.before) ensure(allowed.has(item), fact, `fact ${item} did not happen before it`)
    for (const item of fact.because)
      ensure(Number.isInteger(item) && item >= 0 && item < fact.n, fact, `fact ${item} is not an earlier fact`)
  }

  function checkDisk(fact: Fact & { node: NodeId }, world: World, disk: string): void {
    const node = world.nodes[seatOf.get(fact.node) ?? -1]
    if (node === undefined) throw new Error(`no seat of ${fact.node}`)
    ensure(JSON.stringify(node.syncedDisk) === disk, fact, 'the disk changed although nothing was stored')
    if (fact.kind !== 'crashed' && fact.kind !== 'restarted') return
    ensure(JSON.stringify(node.self.disk) === disk, fact, 'a write that was never persisted survived the crash')
    if (fact.kind === 'restarted') return
    const { self, pendingSyncs, backlog } = node
    ensure(
      JSON.stringify(self.memory) === '{}' &&
        self.inbox.length + self.requests.length + pendingSyncs.length + backlog.length === 0,
      fact,
      'volatile state survived the crash',
    )
  }

  function atNode(fact: Fact & { node: NodeId }, world: World | undefined): void {
    const item = trackerOf(fact.node)
    if (!item.up) ensure(WHILE_DOWN.has(fact.kind), fact, 'the node is crashed')
    if (item.pausedAtMs !== null) ensure(WHILE_PAUSED.has(fact.kind), fact, 'the node is paused')
    if (fact.kind === 'stored') item.disk = lazyJson(fact.disk)
    // After a process crash, the machine keeps all writes.
    if (fact.kind === 'crashed' && !fact.lostWrite && world !== undefined)
      item.disk = lazyJson(cloneJson(world.nodes[seatOf.get(fact.node) ?? -1]?.self.disk))
    if (fact.kind === 'crashed' && fact.lostWrite)
      ensure(
        effects(fact.node).some(({ power }) => power === 'power-cut'),
        fact,
        'a write was lost without a power failure',
      )
    if (world !== undefined) checkDisk(fact, world, item.disk())
    switch (fact.kind) {
      case 'delivered':
        checkDelivered(fact, item)
        break
      case 'sent': {
        ensure(fact.to !== fact.node && trackers.has(fact.to), fact, 'the recipient is the sender or an unknown node')
        ensure(!sent.has(fact.message), fact, 'a message with this id was already sent')
        ensure(
          fact.arrivals.every(ms => Number.isInteger(ms) && ms >= 0),
          fact,
          'latency must be a whole number of ms',
        )
        sent.set(fact.message, { fact, manualCopies: [], gone: [], dueMs: {} })
        break
      }
      case 'timer': {
        const reading = clockAt(item.clock, fact.atMs)
        ensure(fact.dueMs <= reading, fact, `the node's clock shows ${reading}`)
        ensure(!item.firedTimers.has(`${fact.name} ${fact.dueMs}`), fact, 'this timer already fired')
        item.firedTimers.add(`${fact.name} ${fact.dueMs}`)
        item.timerFiredSinceResume = true
        break
      }
      case 'clock-changed': {
        const before = offsetAt(item.clock, fact.atMs)
        adjustClock(item.clock, fact.atMs, fact.byMs, fact.driftPpm)
        ensure(
          offsetAt(item.clock, fact.atMs) - before === fact.byMs && offsetAt(item.clock, fact.atMs) === fact.offsetMs,
          fact,
          'the clock offset does not match',
        )
        // Timers whose due time lies in the future again may fire again.
        for (const timer of item.firedTimers)
          if (Number(timer.slice(timer.lastIndexOf(' '))) > clockAt(item.clock, fact.atMs))
            item.firedTimers.delete(timer)
        break
      }
      case 'crashed': {
        item.up = false
        item.pausedAtMs = null
        item.pendingRequests.clear()
        break
      }
      case 'restarted': {
        item.up = true
        item.firedTimers.clear()
        break
      }
      case 'paused':
        item.pausedAtMs = fact.atMs
        break
      case 'resumed': {
        ensure(fact.pausedMs === fact.atMs - (item.pausedAtMs ?? -1), fact, 'the pause duration does not match')
        item.pausedAtMs = null
        item.resumedAtMs = fact.atMs
        item.timerFiredSinceResume = false
        item.lastHeldDueMs = -1
        break
      }
      case 'requested': {
        ensure(!item.pendingRequests.has(fact.request), fact, 'the request is already pending at this node')
        const before = queuedRequests.get(fact.request)
        ensure(
          fact.hop > 0 ||
            (before === undefined
              ? fact.because.length === 0
              : before.to === fact.node &&
                fact.because[0] === before.n &&
                JSON.stringify(before.operation) === JSON.stringify(fact.operation)),
          fact,
          'the request does not match the original',
        )
        ensure(
          fact.atMs <= fact.deadlineAtMs && (deadlines.get(fact.request) ?? fact.deadlineAtMs) === fact.deadlineAtMs,
          fact,
          'its deadline has passed or changed',
        )
        deadlines.set(fact.request, fact.deadlineAtMs)
        item.pendingRequests.add(fact.request)
        requested.set(fact.request, fact.n)
        break
      }
      case 'replied':
      case 'redirected': {
        ensure(item.pendingRequests.delete(fact.request), fact, 'the request is not pending at this node')
        ensure(fact.atMs <= (deadlines.get(fact.request) ?? -1), fact, 'its deadline has passed')
        session.set(fact.client, fact.n)
        break
      }
      case 'expired': {
        ensure(fact.atMs === deadlines.get(fact.request), fact, 'the timeout is not at the request deadline')
        item.pendingRequests.delete(fact.request)
        break
      }
      default:
    }
    item.last = fact.n
  }

  function finish(world: World): void {
    const inFlight = new Set(
      world.queue.flatMap(({ event }) =>
        event.kind === 'deliver' ? [`${event.packet.message} ${event.packet.copy}`] : [],
      ),
    )
    for (const node of world.nodes)
      for (const item of node.backlog)
        if (item.kind === 'deliver') inFlight.add(`${item.packet.message} ${item.packet.copy}`)
    for (const { packet } of world.heldMessages) inFlight.add(`${packet.message} ${packet.copy}`)
    for (const [message, { fact, gone, manualCopies }] of sent) {
      for (const copy of [...Array(Math.max(1, fact.arrivals.length)).keys(), ...manualCopies]) {
        ensure(
          gone[copy] === true || inFlight.has(`${message} ${copy}`),
          fact,
          `copy ${copy} was neither delivered nor lost, and is not in flight`,
        )
      }
    }
  }

  return {
    check(fact, world) {
      ensure(fact.n === next++, fact, `the fact before it was ${next - 2}`)
      ensure(
        Number.isInteger(fact.atMs) && fact.atMs >= nowMs,
        fact,
        `the timestamp must be an integer no earlier than the ${nowMs} ms before it`,
      )
      ensure(!ended, fact, 'the round is over')
      nowMs = fact.atMs
      checkCauses(fact)
      if (fact.node !== null) atNode(fact as Fact & { node: NodeId }, world)
      else if (fact.kind === 'asked') checkQueuedRequest(fact)
      else if (fact.kind === 'lost') checkLost(fact)
      else if (fact.kind === 'caught') checkIntercepted(fact)
      else if (fact.kind === 'held' || fact.kind === 'released') rescheduled(fact)
      else if (fact.kind === 'fault-started') {
        ensure(!active.has(fact.fault), fact, 'the fault is already active')
        active.set(fact.fault, {
          type: fact.type,
          params: fact.params as FaultParams,
          endsAtMs: fact.endsAtMs,
          phase: 0,
        })
        if (
          fact.links.some(
            ([from, to]) =>
              registry[fact.type]?.link?.(fact.params as FaultParams, from, to, { ids, phase: 0 })?.corruptionPpm !==
              undefined,
          )
        )
          corrupting.add(fact.n)
        updatePartitions()
      } else if (fact.kind === 'fault-toggled') {
        const item = active.get(fact.fault)
        ensure(
          item !== undefined && fact.phase === item.phase + 1,
          fact,
          'the fault is inactive, or its phase is out of sequence',
        )
        item.phase = fact.phase
        updatePartitions()
      } else if (fact.kind === 'fault-extended') {
        const item = active.get(fact.fault)
        ensure(item !== undefined, fact, 'the fault was not active')
        ensure((fact.endsAtMs ?? Infinity) > (item.endsAtMs ?? Infinity), fact, 'the new end is not later')
        item.endsAtMs = fact.endsAtMs
      } else if (fact.kind === 'fault-ended') {
        const item = active.get(fact.fault)
        ensure(item !== undefined, fact, 'the fault was not active')
        ensure(
          fact.healed ? item.endsAtMs === null || fact.atMs <= item.endsAtMs : fact.atMs === item.endsAtMs,
          fact,
          `the fault was scheduled to end at ${item.endsAtMs}`,
        )
        for (const id of ids) if (isSlow(id, fact.atMs)) slowUntil.set(id, fact.atMs)
        active.delete(fact.fault)
        updatePartitions()
      } else if (fact.kind === 'ended') {
        ended = true
        if (world !== undefined) finish(world)
      }
    },
    finish,
  }
}

/** Returns a function that lazily serialises a value that will not change. */
function lazyJson(value: unknown): () => string {
  let text: string | null = null
  return () => (text ??= JSON.stringify(value))
}

function ensure(condition: boolean, fact: Fact, reason: string): asserts condition {
  if (!condition)
    throw new Error(
      `physics: fact ${fact.n} (${fact.kind} at ${fact.node ?? 'the world'}, ${fact.atMs} ms) cannot be: ${reason}. ${JSON.stringify(fact)}`,
    )
}
