import { missions, sleep } from '#platform'
import { acceptChange } from '#shared/classroom/class-record.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { ABANDONED_AFTER_MS } from '#shared/lesson/plans/clock.ts'
import { endLesson, isInProgress } from '#shared/lesson/plans/ending.ts'
import { ignoreNotStored } from '../round/class-log.ts'
import type { ClassContext } from './context.ts'
import type { FailureHandler } from './failures.ts'
import type { Questions } from './questions.ts'
import type { RoundLoader } from './resources/round-loader.ts'
import type { RoundLifecycle } from './round-lifecycle.ts'

/** Longest wait for the results of a round, in ms. If they take longer, the next check ends the lesson. */
const RESULTS_WAIT_MS_MAX = 2_000

interface Dependencies extends Pick<ClassContext, 'record' | 'recordStore' | 'round' | 'isServed' | 'changed'> {
  readonly failures: FailureHandler
  readonly questions: Questions
  readonly rounds: RoundLifecycle
  readonly roundLoader: RoundLoader
}

/** Ends a lesson or a single round to which no instructor has sent a command for `ABANDONED_AFTER_MS`. */
export class LessonTimeout {
  readonly #class: Dependencies
  /** Unix ms. Commands within a round do not change the record, so `ClassRecord.commandedAtMs` misses them. */
  #commandedAtMs = 0
  #ending: Promise<void> | null = null

  constructor(context: Dependencies) {
    this.#class = context
  }

  /** Restarts the timeout. */
  recordCommand(): void {
    this.#commandedAtMs = this.#class.recordStore.wallMs()
  }

  /**
   * Starts to end the lesson if it was abandoned, and otherwise returns null. The promise never rejects: after a failed
   * write, the next check tries again.
   */
  check(): Promise<void> | null {
    if (!this.#isAbandoned(this.#class.record)) return null
    return (this.#ending ??= this.#end()
      .catch(ignoreNotStored)
      .catch((error: unknown) => this.#class.failures.reportBug('The end of the lesson', error))
      .finally(() => (this.#ending = null)))
  }

  #isAbandoned(record: ClassRecord): boolean {
    const idleMs = this.#class.recordStore.wallMs() - Math.max(record.commandedAtMs ?? Infinity, this.#commandedAtMs)
    return this.#class.isServed && idleMs >= ABANDONED_AFTER_MS && isInProgress(record)
  }

  async #end(): Promise<void> {
    const context = this.#class
    if (context.record.phase === 'round') await this.#endRound()
    await context.recordStore.change(
      record =>
        acceptChange(this.#isAbandoned(record) && record.phase !== 'round' ? endLesson(missions, record) : record),
      () => {
        context.questions.sendToAll()
        context.changed()
      },
    )
  }

  /** Loads the round before it ends it, so that its results are stored like those of any other. */
  async #endRound(): Promise<void> {
    const { rounds, roundLoader } = this.#class
    roundLoader.request('instructor')
    await roundLoader.loading
    const { record, round } = this.#class
    if (record.phase !== 'round' || !this.#isAbandoned(record)) return
    if (round === null) return void (await roundLoader.end())
    const stored = new Promise<void>(resolve => (rounds.onResultsStored = resolve))
    if (!round.over) await round.end(null)
    await Promise.race([stored, sleep(RESULTS_WAIT_MS_MAX)])
  }
}
