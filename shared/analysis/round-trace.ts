// Indexes the facts of a round by message, request and fault, and records which fault disturbed which message.
//
// Messages are grouped into exchanges, as spans are into traces (Sigelman et al., "Dapper", 2010). An exchange begins
// with a client's request or with an action that responds to nothing. It includes every message that was sent for the
// request, in response to one of its messages, or as a retransmission for the request.

import { linkEffectOf, stallsNode } from '../faults/effects.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { FactNo, MessageId, NodeId, RequestId, SimMs } from '../sim/model/types.ts'
import type { World } from '../sim/model/world.ts'
import { faultFreeLatencyMs } from '../sim/network/links.ts'

/** A fault from its start to its end. `endMs` is infinite while it is active. */
export interface TracedFault {
  start: FactOf<'fault-started'>
  endMs: SimMs
}

/** What a fault did to a message. `fault` is null if the instructor did it by hand. */
export interface Disturbance {
  kind: 'lost' | 'delayed' | 'duplicated'
  fault: TracedFault | null
  message: TracedMessage
  /** The fact at which it began. */
  fact: Fact
}

export interface TracedMessage {
  sent: FactOf<'sent'>
  /** The action that sent it. */
  action: Fact
  /** When it would have arrived without any fault. */
  dueMs: SimMs
  /** The id of the request, or the number of the action, with which its exchange began. */
  exchange: RequestId | FactNo
  /** The delivery or loss of each copy. */
  endings: readonly FactOf<'delivered' | 'lost'>[]
  disturbances: readonly Disturbance[]
}

export interface TracedRequest {
  start: FactOf<'asked' | 'requested'>
  /** The node that it reached last. */
  node: NodeId
  end: FactOf<'replied' | 'expired' | 'unreachable'> | null
}

/** Returns what a message's id has in common with those of its retransmissions. */
export const withoutAttempt = (message: MessageId): string => message.slice(0, message.lastIndexOf('#'))

/** A shared empty list. Lists grow from it by `concat` to save memory: in V8, a first `push` reserves 17 items. */
const NONE: readonly never[] = []

export class RoundTrace {
  readonly facts: Fact[] = []
  readonly faults: TracedFault[] = []
  /** In the order of sending. */
  readonly messages: TracedMessage[] = []
  readonly requests = new Map<RequestId, TracedRequest>()
  readonly nodes: readonly NodeId[]
  readonly #getWorld: () => World
  readonly #messagesById = new Map<MessageId, TracedMessage>()
  readonly #messagesByFact: (TracedMessage | undefined)[] = []
  readonly #exchanges = new Map<TracedMessage['exchange'], TracedMessage[]>()
  /** The request for which a message was sent, by `withoutAttempt`. It matters only until the request ends. */
  readonly #requestsByMessage = new Map<string, RequestId>()
  readonly #lastActions = new Map<NodeId, Fact>()
  /** The action behind each message that waits for an fsync, by the message's body. */
  readonly #deferredSenders = new WeakMap<object, Fact>()
  /** How many items of each fsync's held output have been read. */
  readonly #readCounts = new WeakMap<object, number>()

  /** `getWorld` returns the live world whose facts are traced. */
  constructor(nodes: readonly NodeId[], getWorld: () => World) {
    this.nodes = nodes
    this.#getWorld = getWorld
  }

  /** Call from the simulation's sink with every fact, in order from fact 0. */
  onFact(fact: Fact): void {
    this.facts.push(fact)
    if (fact.kind === 'sent') this.#onSent(fact)
    const message = 'message' in fact ? this.#messagesById.get(fact.message ?? '') : undefined
    this.#messagesByFact[fact.n] = message
    if (message !== undefined) this.#onMessageFact(message, fact)
    if (fact.kind === 'acted') this.#onActed(fact)
    if (fact.kind === 'fault-started') this.faults.push({ start: fact, endMs: Infinity })
    const ended = fact.kind === 'fault-ended' ? this.faultBehind(fact.n) : undefined
    if (ended !== undefined) ended.endMs = fact.atMs
    const request = this.requestOf(fact)
    if (fact.kind === 'asked' || fact.kind === 'requested') {
      const node = fact.kind === 'asked' ? fact.to : fact.node
      if (request === undefined) this.requests.set(fact.request, { start: fact, node, end: null })
      else request.node = node
    }
    if (request && (fact.kind === 'replied' || fact.kind === 'expired' || fact.kind === 'unreachable'))
      this.#onRequestEnded(request, fact)
  }

  /** Returns the message that a fact is about or responds to. */
  messageOf(fact: Fact): TracedMessage | undefined {
    const message = this.#messagesByFact[fact.n]
    // Only in an incident does a Wait name the message on its card.
    return message ?? (fact.kind === 'acted' ? this.#messagesById.get(fact.message ?? '') : undefined)
  }

  /** Returns the request that a fact is about or responds to. */
  requestOf(fact: Fact): TracedRequest | undefined {
    return 'request' in fact ? this.requests.get(fact.request ?? '') : undefined
  }

  /** Returns the messages of the exchange to which a fact belongs, in the order of sending. */
  exchangeOf(fact: Fact): readonly TracedMessage[] {
    return this.#exchanges.get(this.#exchangeIdOf(fact)) ?? []
  }

  /** Returns the fault that a fact starts, toggles or ends. */
  faultBehind(n: FactNo | undefined): TracedFault | undefined {
    const fact = n === undefined ? undefined : this.facts[n]
    if (fact === undefined || !('fault' in fact)) return undefined
    return this.faults.findLast(({ start }) => start.n <= fact.n && start.fault === fact.fault)
  }

  #exchangeIdOf(fact: Fact): TracedMessage['exchange'] {
    return this.requestOf(fact)?.start.request ?? this.messageOf(fact)?.exchange ?? fact.n
  }

  #onRequestEnded(request: TracedRequest, fact: NonNullable<TracedRequest['end']>): void {
    request.end ??= fact
    for (const { sent } of this.exchangeOf(fact)) {
      const key = withoutAttempt(sent.message)
      if (this.#requestsByMessage.get(key) === fact.request) this.#requestsByMessage.delete(key)
    }
  }

  #onActed(fact: FactOf<'acted'>): void {
    const previous = this.#lastActions.get(fact.node)
    this.#lastActions.set(fact.node, fact)
    if (previous === undefined) return
    const syncs = this.#getWorld().nodes[this.nodes.indexOf(fact.node)]?.pendingSyncs ?? []
    // Only the latest fsync gains output. Reading all of them would be quadratic if a node acts often in one instant.
    const firstIndex = Math.max(
      0,
      syncs.findLastIndex(({ out }) => this.#readCounts.has(out)),
    )
    for (const { out } of syncs.slice(firstIndex)) {
      for (const item of out.slice(this.#readCounts.get(out)))
        if (item.kind === 'send' && !this.#deferredSenders.has(item.body))
          this.#deferredSenders.set(item.body, previous)
      this.#readCounts.set(out, out.length)
    }
  }

  #onSent(sent: FactOf<'sent'>): void {
    const action = this.#deferredSenders.get(sent.body) ?? this.#lastActions.get(sent.node) ?? sent
    const key = withoutAttempt(sent.message)
    const earlier = this.requests.get(this.#requestsByMessage.get(key) ?? '')
    const own = this.#exchangeIdOf(action)
    const exchange = own === action.n && earlier?.end === null ? earlier.start.request : own
    if (typeof exchange === 'string') this.#requestsByMessage.set(key, exchange)
    const dueMs = sent.atMs + faultFreeLatencyMs(this.#getWorld(), sent.message)
    const message: TracedMessage = { sent, action, dueMs, exchange, endings: NONE, disturbances: NONE }
    this.messages.push(message)
    this.#messagesById.set(sent.message, message)
    const siblings = this.#exchanges.get(exchange)
    if (siblings === undefined) this.#exchanges.set(exchange, [message])
    else siblings.push(message)
  }

  #onMessageFact(message: TracedMessage, fact: Fact): void {
    const disturb = (kind: Disturbance['kind'], fault: TracedFault | null | undefined, since = fact): void => {
      if (fault !== undefined) message.disturbances = message.disturbances.concat({ kind, fault, message, fact: since })
    }
    const cited = this.faultBehind(fact.because[0])
    if (fact.kind === 'sent') {
      disturb('duplicated', cited)
      disturb('delayed', this.#findSlowLink(message))
    }
    if (fact.kind === 'held') disturb('delayed', cited)
    if (fact.kind === 'caught' && fact.how === 'hold') disturb('delayed', null)
    if (fact.kind === 'caught' && fact.how === 'double') disturb('duplicated', null)
    if (fact.kind === 'lost')
      disturb('lost', fact.reason === 'caught' ? null : (cited ?? this.#findStall(message, fact)))
    if (fact.kind === 'delivered') disturb('delayed', this.#findStall(message, fact), message.sent)
    if (fact.kind === 'delivered' || fact.kind === 'lost') message.endings = message.endings.concat(fact)
  }

  /** Returns the fault that added latency to a message. No fact says so, so the latency is compared with its draw. */
  #findSlowLink({ sent: { node, to, atMs, arrivals }, dueMs }: TracedMessage): TracedFault | undefined {
    const world = this.#getWorld()
    if (atMs + (arrivals[0] ?? 0) <= dueMs) return undefined
    const slow = world.faults.findLast(
      fault => linkEffectOf(fault, node, to, { ids: this.nodes, phase: fault.phase })?.latency !== undefined,
    )
    return this.faultBehind(slow?.fact)
  }

  /** Returns the pause or slowness of the receiver because of which a message waited, or found the backlog full. */
  #findStall({ sent }: TracedMessage, { kind, atMs, copy }: FactOf<'delivered' | 'lost'>): TracedFault | undefined {
    if (kind === 'delivered' && atMs <= sent.atMs + (sent.arrivals[copy] ?? Infinity)) return undefined
    return this.faults.findLast(({ start, endMs }) => endMs >= atMs && stallsNode(start, sent.to, this.nodes))
  }
}
