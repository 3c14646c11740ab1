import type { RunningSession } from '#shared/classroom/session/plan.ts'
import type { SessionUpdate } from '#shared/wire/messages.ts'
import type { Page } from '../../round/page.ts'
import type { ClassContext } from '../context.ts'

type Dependencies = Pick<ClassContext, 'record' | 'recordStore' | 'connections'>

/** Sends instructors the progress of the session plan. Students see only the current slide, never the plan. */
export class SessionNotifier {
  readonly #class: Dependencies
  #lastSent: RunningSession | undefined

  constructor(context: Dependencies) {
    this.#class = context
  }

  /** Sends the progress to a page that has just joined. */
  sendTo(page: Page): void {
    page.send('session', this.#currentProgress())
  }

  /** If the progress has changed, sends it to all instructor pages, with the fault plan that the new step may set. */
  sendIfChanged(): void {
    if (this.#lastSent === this.#class.record.session) return
    this.#lastSent = this.#class.record.session
    this.#class.connections.sendToInstructors('plan', { plan: this.#class.record.plan ?? null })
    this.#class.connections.sendToInstructors('session', this.#currentProgress())
  }

  #currentProgress(): SessionUpdate {
    return { running: this.#class.record.session ?? null, nowMs: this.#class.recordStore.wallMs() }
  }
}
