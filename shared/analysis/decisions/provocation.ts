// Tracks which events a student provoked with an unprompted action, one that no event asked for. A right answer to a
// provoked event earns nothing, or a student could create any number of easy decisions.
//
// Happened-before is too wide for this: soon everything follows the action. Only direct effects are followed: the
// messages, redirects and timers of the action, then those of the steps that handle them, and so on.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { MissionModel } from '../../sim/model/mission-model.ts'
import type { ClockMs, MessageId, NodeId, RequestId, Self, SimMs } from '../../sim/model/types.ts'

type Timers = { readonly [name: string]: ClockMs | null }

/** The effects of one student's unprompted actions. */
export class Provocation {
  readonly #mission: MissionModel
  readonly #student: NodeId
  readonly #messages = new Set<MessageId>()
  readonly #requests = new Set<RequestId>()
  /** The nodes whose current step is provoked. */
  readonly #steps = new Set<NodeId>()
  /** When each node last began a provoked step. */
  readonly #lastStepMs = new Map<NodeId, SimMs>()
  /** The student's timers that a provoked step set last. */
  readonly #provokedTimers = new Set<string>()
  /** The student's timers when the current step began. Null until the first unprompted action. */
  #timers: Timers | null = null

  constructor(mission: MissionModel, student: NodeId) {
    this.#mission = mission
    this.#student = student
  }

  /** Whether the student's node is handling a provoked event. */
  get isProvoked(): boolean {
    return this.#steps.has(this.#student)
  }

  /** Whether an action responds to a provoked message or request. */
  isResponse({ message, request }: FactOf<'acted'>): boolean {
    return (message !== null && this.#messages.has(message)) || (request !== null && this.#requests.has(request))
  }

  /** Whether a provoked step set one of the student's timers last. `self` is the state between two steps. */
  isTimerProvoked(name: string, self: Self): boolean {
    this.#endStep(self)
    return this.#provokedTimers.has(name)
  }

  /** Begins the step of a student's action. `self` is the state before the action. */
  onAction(self: Self, atMs: SimMs, isProvoking: boolean): void {
    if (isProvoking) this.#timers ??= this.#mission.protocol.timers(self)
    this.#endStep(self)
    this.#beginStep(this.#student, atMs, isProvoking)
  }

  /** Call with every fact of the cluster, in order. `self` is the student's node; an fsync takes `syncMs`. */
  onFact(fact: Fact, self: Self, syncMs: number): void {
    if (this.#timers === null || fact.node === null) return
    if (fact.kind === 'sent' && this.#steps.has(fact.node)) this.#messages.add(fact.message)
    if (fact.kind === 'redirected' && this.#steps.has(fact.node)) this.#requests.add(fact.request)
    if (fact.kind === 'acted' && fact.rule === null && fact.node !== this.#student)
      this.#beginStep(fact.node, fact.atMs, this.isResponse(fact))
    if (fact.kind === 'stored') {
      // The end of an fsync releases the messages of the step that began it.
      if (fact.node === this.#student) this.#endStep(self)
      if (fact.atMs - (this.#lastStepMs.get(fact.node) ?? -Infinity) <= syncMs) this.#steps.add(fact.node)
      else this.#steps.delete(fact.node)
    }
    if (fact.kind !== 'delivered' && fact.kind !== 'requested' && fact.kind !== 'timer' && fact.kind !== 'restarted')
      return
    const isOwn = fact.node === this.#student
    if (isOwn) this.#endStep(self)
    this.#beginStep(
      fact.node,
      fact.atMs,
      (fact.kind === 'delivered' && this.#messages.has(fact.message)) ||
        (fact.kind === 'requested' && this.#requests.has(fact.request)) ||
        (fact.kind === 'timer' && isOwn && this.#provokedTimers.has(fact.name)),
    )
  }

  #beginStep(node: NodeId, atMs: SimMs, isProvoked: boolean): void {
    if (isProvoked) this.#lastStepMs.set(node, atMs)
    if (isProvoked) this.#steps.add(node)
    else this.#steps.delete(node)
  }

  /** Attributes the timers that changed to the step of the student's node that has just ended. */
  #endStep(self: Self): void {
    if (this.#timers === null) return
    const timers = this.#mission.protocol.timers(self)
    for (const [name, dueMs] of Object.entries(timers)) {
      if (dueMs === this.#timers[name]) continue
      if (this.isProvoked) this.#provokedTimers.add(name)
      else this.#provokedTimers.delete(name)
    }
    this.#timers = timers
  }
}
