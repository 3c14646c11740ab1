import type { ForkPlan } from '#shared/fork/change.ts'
import type { PlayedRound } from '#shared/fork/run.ts'
import type { FromWorker, ToWorker } from '../../workers/futures-worker.ts'
import { watchWorker } from '../../link/page/updates.ts'

/** The pool's interface to a worker. */
export interface Hand {
  post(message: ToWorker): void
  onAnswer: (answer: FromWorker) => void
  end(): void
}

/** Futures per job. Small, so that urgent jobs never wait long and all workers finish at about the same time. */
const FUTURES_AT_ONCE = 5

interface Job {
  plan: ForkPlan
  futures: readonly number[]
  urgency: number
  signal: AbortSignal
  settle: (broken: string[][]) => void
  fail: (error: Error) => void
}

/** Simulates futures on several workers, in priority order. Aborted jobs are dropped. */
export class Crew {
  readonly #hands: readonly Hand[]
  readonly #idle: Hand[]
  readonly #jobs: Job[] = []
  readonly #under = new Map<number, { job: Job; hand: Hand }>()
  #id = 0

  constructor(round: PlayedRound, hands: readonly Hand[]) {
    this.#hands = hands
    this.#idle = [...hands]
    for (const hand of hands) {
      hand.onAnswer = answer => this.#take(answer)
      // Workers do not need the facts, which are most of the data.
      hand.post({
        kind: 'round',
        round: { recording: round.recording, checkpoints: round.checkpoints, endMs: round.endMs, facts: null },
      })
    }
  }

  /**
   * Simulates the futures and passes each batch's violations to `onBatch`. A lower `priority` runs first. Never settles
   * once aborted; rejects if a worker fails.
   */
  async run(
    plan: ForkPlan,
    futures: readonly number[],
    urgency: number,
    signal: AbortSignal,
    onBatch: (broken: string[][], played: readonly number[]) => void,
  ): Promise<void> {
    const parts: Promise<void>[] = []
    for (let at = 0; at < futures.length; at += FUTURES_AT_ONCE) {
      const some = futures.slice(at, at + FUTURES_AT_ONCE)
      parts.push(
        new Promise<string[][]>((settle, fail) => {
          this.#jobs.push({ plan, futures: some, urgency, signal, settle, fail })
        }).then(broken => onBatch(broken, some)),
      )
    }
    this.#go()
    await Promise.all(parts)
  }

  end(): void {
    for (const hand of this.#hands) hand.end()
    this.#jobs.length = 0
  }

  #take(answer: FromWorker): void {
    const under = this.#under.get(answer.id)
    if (under === undefined) return
    this.#under.delete(answer.id)
    this.#idle.push(under.hand)
    if (!under.job.signal.aborted) {
      if (answer.broken === null) under.job.fail(new Error(answer.error))
      else under.job.settle(answer.broken)
    }
    this.#go()
  }

  #go(): void {
    for (let hand = this.#idle.at(-1); hand !== undefined; hand = this.#idle.at(-1)) {
      const next = this.#next()
      if (next === undefined) return
      this.#idle.pop()
      const id = ++this.#id
      this.#under.set(id, { job: next, hand })
      hand.post({ kind: 'run', id, plan: next.plan, futures: next.futures })
    }
  }

  /** Removes and returns the oldest job of the lowest priority value, after dropping aborted jobs. */
  #next(): Job | undefined {
    for (let at = this.#jobs.length - 1; at >= 0; at--)
      if (this.#jobs[at]?.signal.aborted === true) this.#jobs.splice(at, 1)
    let best = 0
    for (let at = 1; at < this.#jobs.length; at++)
      if ((this.#jobs[at]?.urgency ?? Infinity) < (this.#jobs[best]?.urgency ?? Infinity)) best = at
    return this.#jobs.splice(best, 1)[0]
  }
}

/** Starts one worker per CPU core, up to four. */
export function workers(): Hand[] {
  const count = Math.max(1, Math.min(4, navigator.hardwareConcurrency))
  return Array.from({ length: count }, () => {
    const worker = watchWorker(
      new Worker(new URL('../../workers/futures-worker.ts', import.meta.url), { type: 'module' }),
    )
    const hand: Hand = {
      post: message => worker.postMessage(message),
      onAnswer: () => undefined,
      end: () => worker.terminate(),
    }
    worker.addEventListener('message', ({ data }: MessageEvent<FromWorker>) => hand.onAnswer(data))
    return hand
  })
}
