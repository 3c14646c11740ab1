import { appliedMark, HOST } from '#shared/classroom/class-record.ts'
import type { Commanded } from '#shared/classroom/class-record.ts'
import type { ClassContext } from '../context.ts'
import type { Refused } from '#shared/wire/refused.ts'

/** Names what a command began, a fault or a plan. Its number is not enough: each page counts its own. */
export const commandName = ({ author, seq }: Commanded): string =>
  author === HOST ? String(seq) : `${seq}-${author.slice(HOST.length + 1)}`

/**
 * Does each command once, though a page that comes back sends again what was not answered. A command has its number in
 * the log if it is an input of a round, else in the class's record.
 */
export class CommandNumbers {
  readonly #context: Pick<ClassContext, 'record' | 'log'>
  /** By author, the highest number of a command that came, done or under way: another tab counts on from there. */
  readonly #last = new Map<string, number>()
  /** Commands that are being done: twice in the log, the same number would end the class. */
  readonly #underWay = new Map<string, Promise<string | Refused | null>>()

  constructor(context: Pick<ClassContext, 'record' | 'log'>) {
    this.#context = context
  }

  /** The next number of an author: past all that are in the log, in the record, or under way. */
  next(author: string): number {
    const { log, record } = this.#context
    const applied = record.applied.map(mark => {
      if (typeof mark === 'number') return author === HOST ? mark : 0
      return mark.startsWith(`${author} `) ? Number(mark.slice(author.length + 1)) : 0
    })
    return Math.max(log.nextSeq(author), Math.max(this.#last.get(author) ?? 0, ...applied) + 1)
  }

  /** Does a command that was not done yet. Null when it is done, else why not. */
  async once(commanded: Commanded, run: () => Promise<string | Refused | null>): Promise<string | Refused | null> {
    const { author, seq } = commanded
    this.#last.set(author, Math.max(this.#last.get(author) ?? 0, seq))
    const before = this.#context.log.sent(author, seq)
    if (before !== undefined) return before.then(() => null)
    if (this.#context.record.applied.includes(appliedMark(commanded))) return null
    const mark = `${author} ${seq}`
    const same = this.#underWay.get(mark)
    if (same !== undefined) return same
    const doing = run().finally(() => this.#underWay.delete(mark))
    this.#underWay.set(mark, doing)
    return doing
  }
}
