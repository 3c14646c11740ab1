import { commandId, DEFAULT_AUTHOR } from '#shared/classroom/class-record.ts'
import type { CommandOrigin } from '#shared/classroom/class-record.ts'
import type { ClassContext } from '../context.ts'
import type { Rejection } from '#shared/wire/refused.ts'

/**
 * Returns a unique name for the fault or fault plan that a command starts. It includes the device, because each device
 * has its own sequence numbers.
 */
export const commandName = ({ author, seq }: CommandOrigin): string =>
  author === DEFAULT_AUTHOR ? String(seq) : `${seq}-${author.slice(DEFAULT_AUTHOR.length + 1)}`

/**
 * Deduplicates instructor commands, which a page resends after a reconnect if they were not acknowledged. A command's
 * sequence number is persisted in the log if the command is an input of a round, and otherwise in the class record.
 */
export class CommandNumbers {
  readonly #context: Pick<ClassContext, 'record' | 'log'>
  /** The highest sequence number received from each author, completed or not. A new tab continues after it. */
  readonly #last = new Map<string, number>()
  /** Commands in progress. A duplicate must not run: logging the same sequence number twice is fatal to the class. */
  readonly #underWay = new Map<string, Promise<string | Rejection | null>>()

  constructor(context: Pick<ClassContext, 'record' | 'log'>) {
    this.#context = context
  }

  /** Returns an author's next sequence number, above all that are logged, in the record or in progress. */
  next(author: string): number {
    const { log, record } = this.#context
    const applied = record.applied.map(mark => {
      if (typeof mark === 'number') return author === DEFAULT_AUTHOR ? mark : 0
      return mark.startsWith(`${author} `) ? Number(mark.slice(author.length + 1)) : 0
    })
    return Math.max(log.nextSeq(author), Math.max(this.#last.get(author) ?? 0, ...applied) + 1)
  }

  /**
   * Runs a command unless it has already run or is running. Resolves to null when done, or to the reason for refusal.
   */
  async once(
    commanded: CommandOrigin,
    run: () => Promise<string | Rejection | null>,
  ): Promise<string | Rejection | null> {
    const { author, seq } = commanded
    this.#last.set(author, Math.max(this.#last.get(author) ?? 0, seq))
    const before = this.#context.log.sent(author, seq)
    if (before !== undefined) return before.then(() => null)
    if (this.#context.record.applied.includes(commandId(commanded))) return null
    const mark = `${author} ${seq}`
    const same = this.#underWay.get(mark)
    if (same !== undefined) return same
    const doing = run().finally(() => this.#underWay.delete(mark))
    this.#underWay.set(mark, doing)
    return doing
  }
}
