import { logger } from '../infra/logger.ts'
import type { ClassContext } from './context.ts'

type Dependencies = Pick<ClassContext, 'id' | 'round' | 'connections' | 'changed'>

/** Handles failures in a class by pausing the round and notifying the users. */
export class FailureHandler {
  readonly #context: Dependencies

  constructor(context: Dependencies) {
    this.#context = context
  }

  /**
   * Reports a bug and pauses the round. Other classes are unaffected. `what` names the part that failed and starts the
   * sentence, such as "The round".
   */
  reportBug(what: string, error: unknown): void {
    logger.error({ class: this.#context.id, err: error }, `${what} failed because of a mistake in Netsplit.`)
    this.#freeze(`${what} failed because of a mistake in Netsplit. The round stands still; end it to go on.`)
  }

  diskFailed(why: string): void {
    logger.error({ class: this.#context.id }, `The log cannot be written: ${why}`)
    const text = 'The server cannot write to its disk. The round stands still; what was confirmed is kept.'
    this.#freeze(text)
    this.#context.connections.notifyStudents({ text, kind: 'warning' })
  }

  /**
   * Notifies the instructor that the store responds again. A full disk still serves reads and occasional small writes,
   * so if `wasFull` is set, the notice asks for free space instead of announcing a recovery.
   */
  diskRecovered(wasFull: boolean): void {
    this.explainPause(
      wasFull
        ? 'The disk of the server is full. Make room there, then press Go on.'
        : 'The disk works again. Press Go on when you are ready.',
    )
  }

  /** Sets the displayed reason for a pause that the instructor did not request, and sends it to them as a notice. */
  explainPause(text: string): void {
    this.#context.round?.explain(text)
    this.#context.connections.notifyInstructors({ text, kind: 'info' })
    this.#context.changed()
  }

  #freeze(text: string): void {
    this.#context.round?.freeze(text)
    this.#context.connections.notifyInstructors({ text, kind: 'warning' })
    this.#context.changed()
  }
}
