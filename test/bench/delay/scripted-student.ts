import type { MissionTypes } from '#shared/sim/model/types.ts'
import type { VisibleFact } from '#shared/seat/visibility.ts'
import type { ServerMessage } from './load-client.ts'

/** Range of a student's think time before each click. */
const THINK_MS_MIN = 400
const THINK_MS_MAX = 2_500

/** An action and the delay before it is sent. */
export interface Click {
  afterMs: number
  action: { kind: string } & { [field: string]: string | number | boolean }
}

/**
 * Plays leader election like a student at L2: becomes a candidate on timeout, votes for the first candidate of each
 * term, leads with a majority, and serves clients while leading. It exists to generate load and is not always correct.
 */
export class ScriptedStudent {
  readonly #random: () => number
  #nodes = 0
  #votes = 0
  #term = 0
  #isLeader = false

  constructor(random: () => number) {
    this.#random = random
  }

  /** Returns the clicks to make in response to a server message. */
  handleMessage(message: ServerMessage): Click[] {
    if (message.type === 'self') {
      const { self } = message.body
      const isFirst = this.#nodes === 0
      this.#nodes = self.peers.length + 1
      // The first node of each cluster starts an election at once. Otherwise there would be no traffic for half a
      // minute.
      return isFirst && self.id === 'A' ? [this.#click({ kind: 'start-election', durable: true })] : []
    }
    return message.type === 'step' ? message.body.visibleFacts.flatMap(fact => this.#handleFact(fact)) : []
  }

  #handleFact(fact: VisibleFact): Click[] {
    switch (fact.kind) {
      case 'timer':
        return fact.name === 'election' ? [this.#click({ kind: 'start-election', durable: true })] : []
      case 'requested':
        return this.#isLeader ? [this.#click({ kind: 'serve', request: fact.request })] : []
      case 'delivered':
        return this.#handleDelivery(fact.inboxNumber, fact.body)
      case 'acted':
        this.#trackAction(fact.action)
        return this.#isLeader || this.#votes * 2 <= this.#nodes ? [] : [this.#click({ kind: 'become-leader' })]
      case 'restarted':
        this.#isLeader = false
        this.#votes = 0
        return []
      default:
        return []
    }
  }

  #handleDelivery(messageId: number, body: MissionTypes['message']): Click[] {
    const term = 'term' in body && typeof body.term === 'number' ? body.term : 0
    if (term > this.#term) {
      this.#isLeader = false
      this.#votes = 0
    }
    if (body.kind !== 'request-vote' || term <= this.#term) {
      this.#term = Math.max(this.#term, term)
      return []
    }
    this.#term = term
    return [this.#click({ kind: 'grant-vote', message: messageId, durable: true })]
  }

  #trackAction(action: MissionTypes['action']): void {
    if (action.kind === 'start-election') {
      this.#term++
      this.#votes = 1
      this.#isLeader = false
    }
    if (action.kind === 'count-vote') this.#votes++
    if (action.kind === 'become-leader') this.#isLeader = true
    if (action.kind === 'step-down') {
      this.#isLeader = false
      this.#votes = 0
    }
  }

  #click(action: Click['action']): Click {
    return { afterMs: THINK_MS_MIN + this.#random() * (THINK_MS_MAX - THINK_MS_MIN), action }
  }
}
