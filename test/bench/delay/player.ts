import type { MissionTypes } from '#shared/sim/model/types.ts'
import type { VisibleFact } from '#shared/seat/visibility.ts'
import type { Heard } from './bare-page.ts'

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
export class Player {
  readonly #chance: () => number
  #nodes = 0
  #votes = 0
  #term = 0
  #leads = false

  constructor(chance: () => number) {
    this.#chance = chance
  }

  /** Returns the clicks to make in response to a server message. */
  hear(heard: Heard): Click[] {
    if (heard.type === 'self') {
      const { self } = heard.body
      const isFirst = this.#nodes === 0
      this.#nodes = self.peers.length + 1
      // The first node of each cluster starts an election at once. Otherwise there would be no traffic for half a
      // minute.
      return isFirst && self.id === 'A' ? [this.#click({ kind: 'stand', durable: true })] : []
    }
    return heard.type === 'step' ? heard.body.visibleFacts.flatMap(seen => this.#see(seen)) : []
  }

  #see(seen: VisibleFact): Click[] {
    switch (seen.kind) {
      case 'timer':
        return seen.name === 'stand' ? [this.#click({ kind: 'stand', durable: true })] : []
      case 'requested':
        return this.#leads ? [this.#click({ kind: 'serve', request: seen.request })] : []
      case 'delivered':
        return this.#read(seen.letter, seen.body)
      case 'acted':
        this.#note(seen.action)
        return this.#leads || this.#votes * 2 <= this.#nodes ? [] : [this.#click({ kind: 'lead' })]
      case 'restarted':
        this.#leads = false
        this.#votes = 0
        return []
      default:
        return []
    }
  }

  #read(messageId: number, body: MissionTypes['message']): Click[] {
    const term = 'term' in body && typeof body.term === 'number' ? body.term : 0
    if (term > this.#term) {
      this.#leads = false
      this.#votes = 0
    }
    if (body.kind !== 'ask-vote' || term <= this.#term) {
      this.#term = Math.max(this.#term, term)
      return []
    }
    this.#term = term
    return [this.#click({ kind: 'grant', letter: messageId, durable: true })]
  }

  #note(action: MissionTypes['action']): void {
    if (action.kind === 'stand') {
      this.#term++
      this.#votes = 1
      this.#leads = false
    }
    if (action.kind === 'count-vote') this.#votes++
    if (action.kind === 'lead') this.#leads = true
    if (action.kind === 'step-down') {
      this.#leads = false
      this.#votes = 0
    }
  }

  #click(action: Click['action']): Click {
    return { afterMs: THINK_MS_MIN + this.#chance() * (THINK_MS_MAX - THINK_MS_MIN), action }
  }
}
