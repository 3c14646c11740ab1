import { commandId, DEFAULT_AUTHOR } from '#shared/classroom/class-record.ts'
import type { CommandOrigin } from '#shared/classroom/class-record.ts'
import type { ClassContext } from '../context.ts'
import type { Rejection } from '#shared/wire/rejection.ts'
import type { ServerError } from '#shared/wire/errors.ts'

/** Returns the author id under which a student's inputs are logged. It does not depend on the seat. */
export function studentAuthor(student: string): string {
  return `student:${student}`
}

/** Returns the author id under which the commands from one instructor device are logged. */
export function instructorAuthor(device: string): string {
  return device === '' ? DEFAULT_AUTHOR : `${DEFAULT_AUTHOR}:${device}`
}

/**
 * Returns the unique part of the id of the fault that a command starts. It includes the instructor's device name,
 * because each device has its own sequence numbers.
 */
export const faultIdSuffix = ({ author, seq }: CommandOrigin): string =>
  author === DEFAULT_AUTHOR ? String(seq) : `${seq}-${author.slice(DEFAULT_AUTHOR.length + 1)}`

/**
 * Deduplicates instructor commands, which a page resends after a reconnect if they were not acknowledged. A command's
 * sequence number is persisted in the log if the command is an input of a round, and otherwise in the class record.
 */
export class CommandDeduplicator {
  readonly #context: Pick<ClassContext, 'record' | 'log'>
  /** The highest sequence number received from each author, completed or not. A new tab continues after it. */
  readonly #lastSeqs = new Map<string, number>()
  /** Commands in progress. A duplicate must not run: logging the same sequence number twice is fatal to the class. */
  readonly #inFlight = new Map<string, Promise<ServerError | Rejection | null>>()

  constructor(context: Pick<ClassContext, 'record' | 'log'>) {
    this.#context = context
  }

  /** Returns an author's next sequence number, above all that are logged, in the record or in progress. */
  nextSeq(author: string): number {
    const { log, record } = this.#context
    const applied = record.applied.map(key => {
      if (typeof key === 'number') return author === DEFAULT_AUTHOR ? key : 0
      return key.startsWith(`${author} `) ? Number(key.slice(author.length + 1)) : 0
    })
    return Math.max(log.nextSeq(author), Math.max(this.#lastSeqs.get(author) ?? 0, ...applied) + 1)
  }

  /**
   * Runs a command unless it has already run or is running. Resolves to null when done, or to the reason for refusal.
   */
  async runOnce(
    command: CommandOrigin,
    run: () => Promise<ServerError | Rejection | null>,
  ): Promise<ServerError | Rejection | null> {
    const { author, seq } = command
    this.#lastSeqs.set(author, Math.max(this.#lastSeqs.get(author) ?? 0, seq))
    const original = this.#context.log.priorAppend(author, seq)
    if (original !== undefined) return original.then(() => null)
    if (this.#context.record.applied.includes(commandId(command))) return null
    const key = `${author} ${seq}`
    const duplicateOf = this.#inFlight.get(key)
    if (duplicateOf !== undefined) return duplicateOf
    const running = run().finally(() => this.#inFlight.delete(key))
    this.#inFlight.set(key, running)
    return running
  }
}
