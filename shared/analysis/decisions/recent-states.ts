// A person needs time to press a button, and a message may arrive meanwhile. A move is therefore wrong only if it was
// wrong throughout the grace period before the press. This module retains the node's states of that period.

import type { Fact } from '../../sim/model/facts.ts'
import { GRACE_MS } from '../../sim/model/limits.ts'
import type { Self, SimMs } from '../../sim/model/types.ts'
import { stateBeforeStep } from './events.ts'

/** The facts that precede a change of a node's state, other than a change by the student. */
const CHANGE_KINDS: ReadonlySet<Fact['kind']> = new Set(['delivered', 'requested', 'timer', 'chosen'])

/** The states of one student's node during the last `GRACE_MS`. */
export class RecentStates {
  /** Each state with the time at which it ended, oldest first. */
  #states: { self: Self; untilMs: SimMs }[] = []
  /** When the student last acted. Their own action changes what is right, and they know that it does. */
  #actedAtMs: SimMs = -Infinity

  /** Call with each fact of the node, after any evaluation of it. `takeSnapshot` returns the state at that fact. */
  onFact(fact: Fact, takeSnapshot: () => Self): void {
    if (fact.kind === 'restarted' || (fact.kind === 'acted' && fact.rule === null)) {
      this.#states = []
      this.#actedAtMs = fact.atMs
    }
    if (!CHANGE_KINDS.has(fact.kind) || this.#states.at(-1)?.untilMs === fact.atMs) return
    this.#states = this.#states.filter(({ untilMs }) => untilMs >= fact.atMs - GRACE_MS)
    this.#states.push({ self: stateBeforeStep(takeSnapshot(), fact), untilMs: fact.atMs })
  }

  /** Returns each state of the grace period before `nowMs`, with the clock at its beginning and at its end. */
  before(nowMs: SimMs, current: Self): Self[] {
    let fromMs = Math.max(nowMs - GRACE_MS, this.#actedAtMs)
    return [...this.#states, { self: current, untilMs: nowMs }].flatMap(({ self, untilMs }) => {
      if (untilMs < fromMs) return []
      const atBeginning = { ...self, clockMs: self.clockMs - (untilMs - fromMs) }
      fromMs = untilMs
      return [atBeginning, self]
    })
  }
}
