// Shares the event loop between classes. Work that must run on it (advancing a cluster, handling a message, updating an
// instructor view) is submitted as short tasks. They run at once until they have used up the budget of the current
// iteration of the event loop. After that they are queued, the server polls its sockets, and the classes take turns. A
// class that asks for more than the server can do therefore delays mostly itself.

/** The time for tasks in one iteration of the event loop. A task or a turn that has begun may exceed it. */
const BUDGET_MS = 1
/**
 * The length of a share's turn. Work that nobody is waiting for has short turns, so that it holds up a delivery only
 * briefly, and leaves most of a busy loop to the clusters that must catch up.
 */
const TURN_MS = { foreground: 4, background: 1 }

/** The shares that have queued tasks, in the order of their turns. */
const waiting = new Set<LoopShare>()
let spentMs = 0
let isIterationScheduled = false

/** One party's share of the event loop. Its tasks run in the order of their submission, and must not throw. */
export class LoopShare {
  readonly #now: () => number
  readonly #turnMs: number
  readonly #tasks = new Set<() => void>()

  /** `now` returns the monotonic time in ms. */
  constructor(now: () => number, priority: keyof typeof TURN_MS = 'foreground') {
    this.#turnMs = TURN_MS[priority]
    this.#now = now
  }

  /** Runs `task` now if the budget allows, and otherwise in a later turn. A task that is queued already runs once. */
  run(task: () => void): void {
    if (spentMs < BUDGET_MS && this.#tasks.size === 0) return this.#measure(task)
    this.#tasks.add(task)
    waiting.add(this)
    LoopShare.#scheduleIteration()
  }

  #measure(task: () => void): void {
    const startMs = this.#now()
    task()
    spentMs += this.#now() - startMs
    if (spentMs > 0) LoopShare.#scheduleIteration()
  }

  static #scheduleIteration(): void {
    if (isIterationScheduled) return
    isIterationScheduled = true
    setImmediate(() => {
      isIterationScheduled = false
      spentMs = 0
      // A share that is added again during this loop is visited again, after the others.
      for (const share of waiting) {
        if (spentMs >= BUDGET_MS) return
        share.#takeTurn()
      }
    })
  }

  /** Runs queued tasks for one turn. Turns are measured in time, so cheap tasks never pile up. */
  #takeTurn(): void {
    const endMs = spentMs + this.#turnMs
    for (const task of this.#tasks) {
      if (spentMs >= endMs) break
      this.#tasks.delete(task)
      this.#measure(task)
    }
    waiting.delete(this)
    if (this.#tasks.size > 0) waiting.add(this)
  }
}

/** Runs each step as a task of `share`, in a later iteration of the event loop than the one before. None may throw. */
export function runSteps(share: LoopShare, steps: Iterator<void, void>): void {
  setImmediate(() =>
    share.run(() => {
      if (steps.next().done !== true) runSteps(share, steps)
    }),
  )
}
