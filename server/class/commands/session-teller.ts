import type { RunningSession } from '#shared/classroom/session/plan.ts'
import type { SessionTold } from '#shared/wire/session/messages.ts'
import type { Page } from '../../round/page.ts'
import type { ClassContext } from '../context.ts'

type Needs = Pick<ClassContext, 'record' | 'recordStore' | 'connections'>

/** Tells instructors where the session of their class stands. Students never hear of it: they see what is shown. */
export class SessionTeller {
  readonly #class: Needs
  #told: RunningSession | undefined

  constructor(context: Needs) {
    this.#class = context
  }

  /** For a page that comes. */
  tell(page: Page): void {
    page.send('session', this.#now())
  }

  /** For all of them, if it has moved. */
  tellNews(): void {
    if (this.#told === this.#class.record.session) return
    this.#told = this.#class.record.session
    this.#class.connections.toHosts('session', this.#now())
  }

  #now(): SessionTold {
    return { running: this.#class.record.session ?? null, nowMs: this.#class.recordStore.wallMs() }
  }
}
