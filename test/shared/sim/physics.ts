import { adjustClock, clockAt, offsetAt, createClock } from '#shared/sim/engine/clock.ts'
import type { Clock, World } from '#shared/sim/model/world.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { FaultParams, FaultRegistry, NodeEffect } from '#shared/sim/model/fault.ts'
import { cloneJson } from '#shared/sim/model/json.ts'
import { COPIES_MAX } from '#shared/sim/model/limits.ts'
import type { FactNo, NodeId, RequestId, Settings, SimMs } from '#shared/sim/model/types.ts'

/**
 * Checks the laws that no input may violate, as a fold that throws at the first impossible fact. It is independent of
 * the simulation's internals, and compares each fact only with the earlier facts and with the world's disks.
 */
export interface Physics {
  /** Checks a fact against the earlier ones and, if the current world is given, against its disks. */
  watch(fact: Fact, world?: World): void
  /** Checks after the last fact that every message was delivered or lost, or is still in flight. */
  finish(world: World): void
}

interface Life {
  up: boolean
  pausedAtMs: SimMs | null
  resumedAtMs: SimMs | null
  /** Whether a timer has fired since the node last resumed. */
  rangSince: boolean
  lastHeldDueMs: SimMs
  last: FactNo | null
  messageCount: number
  /** The durable disk contents as JSON. Computed lazily, because logs are long and few callers check disks. */
  disk: () => string
  /** The timers that have fired since the last start, each with its due time. */
  rung: Set<string>
  waiting: Set<RequestId>
  clock: Clock
}
/**
 * A sent message and its copies. `dueMs` is the new due time of a copy that was released or intercepted, or null while
 * it is held. `manualCopies` lists the duplicates made by interception.
 */
interface Copy {
  fact: FactOf<'sent'>
  made: number[]
  gone: boolean[]
  dueMs: { [copy: number]: SimMs | null }
}
interface Active {
  type: string
  params: FaultParams
  endsAtMs: SimMs | null
  phase: number
}

/** The kinds of facts that a crashed node, and a paused one, may have. */
const WHILE_DOWN = new Set(['restarted', 'refused', 'seat-changed', 'level-changed', 'clock-bent'])
const WHILE_PAUSED = new Set(['crashed', 'resumed', 'seat-changed', 'level-changed', 'clock-bent'])

/** Creates a checker for the facts of one run, from its start. */
export function physics(start: World, settings: Settings, registry: FaultRegistry): Physics {
  const lives = new Map<NodeId, Life>(
    start.nodes.map((node, seat) => [
      node.self.id,
      {
        up: true,
        pausedAtMs: null,
        resumedAtMs: null,
        rangSince: false,
        lastHeldDueMs: -1,
        last: null,
        messageCount: 0,
        disk: textOf(cloneJson(node.syncedDisk)),
        rung: new Set(),
        waiting: new Set(),
        clock: createClock(settings.clockOffsetsMs[seat] ?? 0),
      },
    ]),
  )
  const seatOf = new Map(start.nodes.map((node, seat) => [node.self.id, seat]))
  const sent = new Map<string, Copy>()
  const active = new Map<string, Active>()
  const requested = new Map<RequestId, FactNo>()
  const session = new Map<number, FactNo>()
  const queuedRequests = new Map<RequestId, FactOf<'asked'>>()
  const deadlines = new Map<RequestId, SimMs>()
  let next = 0
  let nowMs = 0
  let ended = false

  const life = (id: NodeId): Life => {
    const found = lives.get(id)
    if (found === undefined) throw new Error(`there is no node ${id}`)
    return found
  }
  const ids = [...lives.keys()]
  let cuts = new Set<string>()
  /** The `fault-started` facts of corruption faults. */
  const corrupting = new Set<FactNo>()
  /** The facts of manual interceptions. */
  const caught = new Set<FactNo>()
  const isCut = (from: NodeId, to: NodeId): boolean => cuts.has(`${from}>${to}`)
  const rewire = (): void => {
    cuts = new Set(
      ids.flatMap(from =>
        ids
          .filter(to =>
            [...active.values()].some(
              one => registry[one.type]?.link?.(one.params, from, to, { ids, phase: one.phase })?.partitioned === true,
            ),
          )
          .map(to => `${from}>${to}`),
      ),
    )
  }
  const effects = (id: NodeId): NodeEffect[] =>
    [...active.values()].map(one => registry[one.type]?.node?.(one.params, id, { ids, phase: one.phase }) ?? {})
  const crashing = (id: NodeId): boolean => effects(id).some(({ power }) => power === 'crash' || power === 'power-cut')
  /** When each node stopped being slow. It handles its whole backlog in that millisecond. */
  const slowUntil = new Map<NodeId, SimMs>()
  const isSlow = (id: NodeId, atMs: SimMs): boolean =>
    effects(id).some(({ workMs }) => (workMs ?? 0) > 0) || slowUntil.get(id) === atMs

  /** Checks that a copy leaves the network only once, and returns its `sent` fact. */
  function take(fact: FactOf<'delivered'> | FactOf<'lost'>): FactOf<'sent'> {
    const copy = sent.get(fact.message)
    law(copy !== undefined, fact, 'nobody sent that message')
    const copies = Math.max(1, copy.fact.arrivals.length)
    law(
      (Number.isInteger(fact.copy) && fact.copy >= 0 && fact.copy < copies) || copy.made.includes(fact.copy),
      fact,
      `the message has ${copies} copies`,
    )
    law(copy.gone[fact.copy] !== true, fact, 'that copy was delivered or lost before')
    copy.gone[fact.copy] = true
    law(copy.fact.node === fact.from, fact, `it was sent by ${copy.fact.node}`)
    law(fact.before.includes(copy.fact.n), fact, 'its sending is not among its causes')
    return copy.fact
  }

  function delivered(fact: FactOf<'delivered'>, own: Life): void {
    const from = take(fact)
    law(from.to === fact.node, fact, `it was sent to ${from.to}`)
    const lied = fact.because.length === 1 && fact.because.every(n => corrupting.has(n))
    law(
      lied ||
        (fact.because.length === 0 &&
          (from.body === fact.body || JSON.stringify(from.body) === JSON.stringify(fact.body))),
      fact,
      'its content changed on the way',
    )
    law(fact.letter === ++own.messageCount, fact, `the node had counted ${own.messageCount - 1} letters`)
    const rescheduled = sent.get(fact.message)?.dueMs[fact.copy]
    law(rescheduled !== null, fact, 'it is kept back')
    const dueMs = rescheduled ?? from.atMs + (from.arrivals[fact.copy] ?? Infinity)
    law(fact.atMs >= dueMs, fact, `it was due at ${dueMs}`)
    if (fact.atMs > dueMs && own.resumedAtMs !== fact.atMs && isSlow(fact.node, fact.atMs)) return
    if (fact.atMs > dueMs) {
      law(own.resumedAtMs === fact.atMs, fact, `it was due at ${dueMs} and nothing held it back`)
      law(!own.rangSince, fact, 'an alarm of the waking node came before what had queued')
      law(dueMs >= own.lastHeldDueMs, fact, 'what queued at a paused node came out of order')
      own.lastHeldDueMs = dueMs
    } else law(!isCut(fact.from, fact.node) || own.resumedAtMs === fact.atMs, fact, 'the link is cut')
  }

  function lost(fact: FactOf<'lost'>): void {
    const from = take(fact)
    const planned = from.arrivals[fact.copy] ?? sent.get(fact.message)?.dueMs[fact.copy] ?? undefined
    if (planned === undefined) law(fact.atMs === from.atMs, fact, 'it was lost on sending')
    switch (fact.reason) {
      case 'cut':
        law(isCut(fact.from, fact.to), fact, 'the link is open')
        return
      case 'loss':
        law(planned === undefined && fact.because.length === 1, fact, 'a fault loses it on sending')
        return
      case 'crashed':
        law(!life(fact.to).up || crashing(fact.to), fact, `${fact.to} is up`)
        return
      case 'corrupted':
        law(planned !== undefined && fact.because.every(n => corrupting.has(n)), fact, 'nothing damages messages')
        return
      case 'caught':
        law(fact.because.length === 1 && caught.has(fact.because[0] ?? -1), fact, 'nobody caught it')
        return
      case 'rate':
        law(planned !== undefined && fact.because.length === 1, fact, 'a rate limit drops it')
        return
      case 'overflow':
        law(
          fact.because.length === 1 || life(fact.to).pausedAtMs !== null || isSlow(fact.to, fact.atMs),
          fact,
          `${fact.to} is neither paused nor slow`,
        )
    }
  }

  /** Checks that a copy is held on its link or released. */
  function rescheduled(fact: FactOf<'held'> | FactOf<'released'>): void {
    const copy = sent.get(fact.message)
    law(copy !== undefined && copy.gone[fact.copy] !== true, fact, 'there is no such copy under way')
    law(
      fact.kind === 'held' ? copy.dueMs[fact.copy] !== null : copy.dueMs[fact.copy] === null,
      fact,
      'it is kept back already, or was not',
    )
    law(fact.kind === 'released' || fact.because.length === 1, fact, 'something keeps it back')
    copy.dueMs[fact.copy] = fact.kind === 'held' ? null : fact.atMs + fact.inMs
  }

  /** Checks an interception: the copy gets a new due time or, at most once, a duplicate. */
  function caughtByHand(fact: FactOf<'caught'>): void {
    const copy = sent.get(fact.message)
    law(copy !== undefined && copy.gone[fact.copy] !== true, fact, 'there is no such copy under way')
    law(copy.dueMs[fact.copy] !== null, fact, 'it is kept back')
    caught.add(fact.n)
    if (fact.how === 'lose') return
    const other = fact.how === 'double' ? fact.copy + COPIES_MAX : fact.copy
    if (fact.how === 'double') {
      law(!copy.made.includes(other) && !copy.made.includes(fact.copy), fact, 'there are two of it already')
      copy.made.push(other)
    }
    copy.dueMs[other] = fact.atMs + fact.inMs
  }

  /** Checks a request to a node that cannot accept it yet. */
  function asks(fact: FactOf<'asked'>): void {
    law(
      !deadlines.has(fact.request) && fact.deadlineAtMs > fact.atMs,
      fact,
      'it was asked before, or its deadline is past',
    )
    law(
      life(fact.to).up && (life(fact.to).pausedAtMs !== null || isSlow(fact.to, fact.atMs)),
      fact,
      `${fact.to} is neither paused nor slow`,
    )
    deadlines.set(fact.request, fact.deadlineAtMs)
    session.set(fact.customer, fact.n)
    queuedRequests.set(fact.request, fact)
  }

  function causes(fact: Fact): void {
    const allowed = new Set<FactNo | undefined>()
    if (fact.node !== null) {
      const { last } = life(fact.node)
      if (last !== null) {
        law(fact.before.includes(last), fact, `the node's last fact, ${last}, is not among its causes`)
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
    if (fact.kind === 'asked' || fact.kind === 'requested' || fact.kind === 'unreached') {
      const last = session.get(fact.customer)
      if (last !== undefined)
        law(fact.before.includes(last), fact, `the customer's last fact, ${last}, is not among its causes`)
      allowed.add(last)
    }
    if (fact.kind === 'expired' && fact.node === null) {
      const began = requested.get(fact.request) ?? queuedRequests.get(fact.request)?.n
      law(began === undefined || fact.before.includes(began), fact, 'nothing says what it waited for')
      allowed.add(began)
    }
    law(new Set(fact.before).size === fact.before.length, fact, 'a cause is named twice')
    for (const one of fact.before) law(allowed.has(one), fact, `fact ${one} did not happen before it`)
    for (const one of fact.because)
      law(Number.isInteger(one) && one >= 0 && one < fact.n, fact, `fact ${one} is no earlier one`)
  }

  function disks(fact: Fact & { node: NodeId }, world: World, disk: string): void {
    const node = world.nodes[seatOf.get(fact.node) ?? -1]
    if (node === undefined) throw new Error(`no seat of ${fact.node}`)
    law(JSON.stringify(node.syncedDisk) === disk, fact, 'the disk changed although nothing was stored')
    if (fact.kind !== 'crashed' && fact.kind !== 'restarted') return
    law(JSON.stringify(node.self.disk) === disk, fact, 'a write that was never stored outlived the crash')
    if (fact.kind === 'restarted') return
    const { self, pendingSyncs: barriers, backlog: held } = node
    law(
      JSON.stringify(self.memory) === '{}' &&
        self.inbox.length + self.requests.length + barriers.length + held.length === 0,
      fact,
      'something outlived the crash',
    )
  }

  function own(fact: Fact & { node: NodeId }, world: World | undefined): void {
    const one = life(fact.node)
    if (!one.up) law(WHILE_DOWN.has(fact.kind), fact, 'the node is crashed')
    if (one.pausedAtMs !== null) law(WHILE_PAUSED.has(fact.kind), fact, 'the node is paused')
    if (fact.kind === 'stored') one.disk = textOf(fact.disk)
    // After a process crash, the machine keeps all writes.
    if (fact.kind === 'crashed' && !fact.lostWrite && world !== undefined)
      one.disk = textOf(cloneJson(world.nodes[seatOf.get(fact.node) ?? -1]?.self.disk))
    if (fact.kind === 'crashed' && fact.lostWrite)
      law(
        effects(fact.node).some(({ power }) => power === 'power-cut'),
        fact,
        'no power was cut',
      )
    if (world !== undefined) disks(fact, world, one.disk())
    switch (fact.kind) {
      case 'delivered':
        delivered(fact, one)
        break
      case 'sent': {
        law(fact.to !== fact.node && lives.has(fact.to), fact, 'it can reach nobody')
        law(!sent.has(fact.message), fact, 'a message of this identity was sent before')
        law(
          fact.arrivals.every(ms => Number.isInteger(ms) && ms >= 0),
          fact,
          'a travel time is a whole number of ms',
        )
        sent.set(fact.message, { fact, made: [], gone: [], dueMs: {} })
        break
      }
      case 'timer': {
        const shows = clockAt(one.clock, fact.atMs)
        law(fact.dueMs <= shows, fact, `the node's clock shows ${shows}`)
        law(!one.rung.has(`${fact.name} ${fact.dueMs}`), fact, 'this alarm went off before')
        one.rung.add(`${fact.name} ${fact.dueMs}`)
        one.rangSince = true
        break
      }
      case 'clock-bent': {
        const before = offsetAt(one.clock, fact.atMs)
        adjustClock(one.clock, fact.atMs, fact.byMs, fact.driftPpm)
        law(
          offsetAt(one.clock, fact.atMs) - before === fact.byMs && offsetAt(one.clock, fact.atMs) === fact.offsetMs,
          fact,
          'the clock is bent by another amount',
        )
        // Timers whose due time lies in the future again may fire again.
        for (const timer of one.rung)
          if (Number(timer.slice(timer.lastIndexOf(' '))) > clockAt(one.clock, fact.atMs)) one.rung.delete(timer)
        break
      }
      case 'crashed': {
        one.up = false
        one.pausedAtMs = null
        one.waiting.clear()
        break
      }
      case 'restarted': {
        one.up = true
        one.rung.clear()
        break
      }
      case 'paused':
        one.pausedAtMs = fact.atMs
        break
      case 'resumed': {
        law(fact.pausedMs === fact.atMs - (one.pausedAtMs ?? -1), fact, 'it was paused for another time')
        one.pausedAtMs = null
        one.resumedAtMs = fact.atMs
        one.rangSince = false
        one.lastHeldDueMs = -1
        break
      }
      case 'requested': {
        law(!one.waiting.has(fact.request), fact, 'it waits here already')
        const before = queuedRequests.get(fact.request)
        law(
          fact.hop > 0 ||
            (before === undefined
              ? fact.because.length === 0
              : before.to === fact.node &&
                fact.because[0] === before.n &&
                JSON.stringify(before.operation) === JSON.stringify(fact.operation)),
          fact,
          'another thing was asked',
        )
        law(
          fact.atMs <= fact.deadlineAtMs && (deadlines.get(fact.request) ?? fact.deadlineAtMs) === fact.deadlineAtMs,
          fact,
          'its deadline is past or moved',
        )
        deadlines.set(fact.request, fact.deadlineAtMs)
        one.waiting.add(fact.request)
        requested.set(fact.request, fact.n)
        break
      }
      case 'replied':
      case 'redirected': {
        law(one.waiting.delete(fact.request), fact, 'it does not wait here')
        law(fact.atMs <= (deadlines.get(fact.request) ?? -1), fact, 'its deadline is past')
        session.set(fact.customer, fact.n)
        break
      }
      case 'expired': {
        law(fact.atMs === deadlines.get(fact.request), fact, 'this is not its deadline')
        one.waiting.delete(fact.request)
        break
      }
      default:
    }
    one.last = fact.n
  }

  function finish(world: World): void {
    const underway = new Set(
      world.queue.flatMap(({ event }) =>
        event.kind === 'deliver' ? [`${event.packet.message} ${event.packet.copy}`] : [],
      ),
    )
    for (const node of world.nodes)
      for (const one of node.backlog)
        if (one.kind === 'deliver') underway.add(`${one.packet.message} ${one.packet.copy}`)
    for (const { packet: flight } of world.heldMessages) underway.add(`${flight.message} ${flight.copy}`)
    for (const [message, { fact, gone, made }] of sent) {
      for (const copy of [...Array(Math.max(1, fact.arrivals.length)).keys(), ...made]) {
        law(
          gone[copy] === true || underway.has(`${message} ${copy}`),
          fact,
          `copy ${copy} was neither delivered nor lost, nor is it under way`,
        )
      }
    }
  }

  return {
    watch(fact, world) {
      law(fact.n === next++, fact, `the fact before it was ${next - 2}`)
      law(Number.isInteger(fact.atMs) && fact.atMs >= nowMs, fact, `it was ${nowMs} ms before it`)
      law(!ended, fact, 'the round is over')
      nowMs = fact.atMs
      causes(fact)
      if (fact.node !== null) own(fact as Fact & { node: NodeId }, world)
      else if (fact.kind === 'asked') asks(fact)
      else if (fact.kind === 'lost') lost(fact)
      else if (fact.kind === 'caught') caughtByHand(fact)
      else if (fact.kind === 'held' || fact.kind === 'released') rescheduled(fact)
      else if (fact.kind === 'fault-started') {
        law(!active.has(fact.fault), fact, 'it is active already')
        active.set(fact.fault, {
          type: fact.type,
          params: fact.params as FaultParams,
          endsAtMs: fact.endsAtMs,
          phase: 0,
        })
        if (
          fact.links.some(
            ([from, to]) =>
              registry[fact.type]?.link?.(fact.params as FaultParams, from, to, { ids, phase: 0 })?.corrupt !==
              undefined,
          )
        )
          corrupting.add(fact.n)
        rewire()
      } else if (fact.kind === 'fault-turned') {
        const one = active.get(fact.fault)
        law(one !== undefined && fact.phase === one.phase + 1, fact, 'it does not act, or turned otherwise')
        one.phase = fact.phase
        rewire()
      } else if (fact.kind === 'fault-ended') {
        const one = active.get(fact.fault)
        law(one !== undefined, fact, 'it was not active')
        law(
          fact.healed ? one.endsAtMs === null || fact.atMs <= one.endsAtMs : fact.atMs === one.endsAtMs,
          fact,
          `it was to end at ${one.endsAtMs}`,
        )
        for (const id of ids) if (isSlow(id, fact.atMs)) slowUntil.set(id, fact.atMs)
        active.delete(fact.fault)
        rewire()
      } else if (fact.kind === 'ended') {
        ended = true
        if (world !== undefined) finish(world)
      }
    },
    finish,
  }
}

/** Returns a function that lazily serialises a value that will not change. */
function textOf(value: unknown): () => string {
  let text: string | null = null
  return () => (text ??= JSON.stringify(value))
}

function law(holds: boolean, fact: Fact, why: string): asserts holds {
  if (!holds)
    throw new Error(
      `physics: fact ${fact.n} (${fact.kind} at ${fact.node ?? 'the world'}, ${fact.atMs} ms) cannot be: ${why}. ${JSON.stringify(fact)}`,
    )
}
