import { logger } from '#platform'
import { ignoreNotStored } from '../round/class-log.ts'
import type { ClassContext } from './context.ts'
import type { PauseReason } from '#shared/wire/errors.ts'

interface Dependencies extends Pick<ClassContext, 'id' | 'clock' | 'round' | 'connections' | 'changed'> {
  /** Starts to wait for the students of a round that was interrupted at `interruptedAtMs`. */
  readonly autoResume: { start(interruptedAtMs: number, reason: PauseReason): void }
}

/** Handles failures in a class by pausing the round and notifying the users. */
export class FailureHandler {
  readonly #context: Dependencies
  /** When a storage failure stopped the running round, or null if none has. */
  #interruptedAtMs: number | null = null

  constructor(context: Dependencies) {
    this.#context = context
  }

  /**
   * Reports a bug and pauses the round. Other classes are unaffected. `what` names the part that failed and starts the
   * log message, such as "The round".
   */
  reportBug(what: string, error: unknown, reason: PauseReason = { code: 'paused-by-bug' }): void {
    logger.error({ class: this.#context.id, err: error }, `${what} failed with an internal error.`)
    this.#freeze(reason)
  }

  /** Handles the errors of a write that is not awaited: ignores `NotStoredError` and reports all others as bugs. */
  watchWrite(write: Promise<void>): void {
    write.catch(ignoreNotStored).catch((error: unknown) => this.reportBug('The round', error))
  }

  diskFailed(why: string, isRefusal: boolean): void {
    logger.error({ class: this.#context.id }, `The log cannot be written: ${why}`)
    this.#interruptedAtMs = this.#context.round?.running === true ? this.#context.clock.now() : null
    const reason: PauseReason = { code: isRefusal ? 'storage-refused' : 'disk-failed' }
    this.#freeze(reason)
    this.#context.connections.notifyStudents({ reason, kind: 'warning' })
  }

  /**
   * Resumes the round that the failure interrupted, or notifies the instructor that the store responds again. A full
   * disk still serves reads and occasional small writes, so if `wasFull` is set, the notice asks for free space.
   */
  diskRecovered(wasFull: boolean): void {
    const { round, autoResume } = this.#context
    if (wasFull) this.explainPause({ code: 'disk-full' })
    else if (this.#interruptedAtMs !== null && round?.pauseReason?.code === 'disk-failed')
      autoResume.start(this.#interruptedAtMs, { code: 'disk-recovered' })
    else this.explainPause({ code: 'disk-recovered' })
  }

  /** Sets the displayed reason for a pause that the instructor did not request, and sends it to them as a notice. */
  explainPause(reason: PauseReason): void {
    this.#context.round?.explain(reason)
    this.#context.connections.notifyInstructors({ reason, kind: 'info' })
    this.#context.changed()
  }

  #freeze(reason: PauseReason): void {
    this.#context.round?.freeze(reason)
    this.#context.connections.notifyInstructors({ reason, kind: 'warning' })
    this.#context.changed()
  }
}
