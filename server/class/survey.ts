import type { SurveyTime } from '#shared/classroom/asking/sittings.ts'
import type { Commanded } from '#shared/classroom/class-record.ts'
import { answerSurvey, closeSurvey, openSurvey, sittingsOf, surveyFor } from '#shared/lesson/survey/sittings.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { hashOf } from '../infra/secrets.ts'
import type { Page } from '../round/page.ts'
import { changeUnseen } from './commands/apply-change.ts'
import type { ClassContext } from './context.ts'

/** 96 bits of a hash: no two students of a class have the same. */
const RECEIPT_LENGTH = 16

type Surveyed = Pick<ClassContext, 'record' | 'recordStore' | 'connections'>

/**
 * The questions before and after a course. An answer is added to the sums and forgotten; it is in no log. That a
 * student has answered is noted by a receipt, which only the holder of their token can work out.
 */
export class Survey {
  readonly #context: Surveyed
  /** The token that each student's page came in with. In memory alone, and gone with the page. */
  readonly #tokens = new WeakMap<Page, string>()

  constructor(context: Surveyed) {
    this.#context = context
  }

  /** Opens or closes one of the two times. Null when that is on disk, else a sentence that says why not. */
  async setOpen(by: Commanded, time: SurveyTime, open: boolean): Promise<string | null> {
    const refusal = await changeUnseen(this.#context, by, record => (open ? openSurvey : closeSurvey)(record, time))
    if (refusal !== null) return refusal
    for (const page of this.#context.connections.students.values()) this.#tellStudent(page)
    this.#tellHosts()
    return null
  }

  /** A student's answers, one for each question. Null when they are in the sums on disk, now or from before. */
  async answer(page: Page, time: SurveyTime, choices: readonly number[]): Promise<string | null> {
    const receipt = this.#receiptOf(page, time)
    const kept = await this.#context.recordStore.change(
      record => answerSurvey(record, time, receipt, choices),
      () => this.#tellHosts(),
    )
    if (!kept.ok) return kept.reason
    this.#tellStudent(page)
    return null
  }

  /** A student's page came in with this token. */
  enter(page: Page, token: string): void {
    this.#tokens.set(page, token)
    if (this.#context.record.survey !== undefined) this.#tellStudent(page)
  }

  /** An instructor's page came in. */
  tellHost(page: Page): void {
    if (this.#context.record.survey !== undefined) page.send('sittings', sittingsOf(this.#context.record))
  }

  #tellHosts(): void {
    this.#context.connections.toHosts('sittings', sittingsOf(this.#context.record))
  }

  #tellStudent(page: Page): void {
    page.send('survey', { survey: surveyFor(this.#context.record, time => this.#receiptOf(page, time)) })
  }

  /** Another one each time, so that the two times cannot be joined either. */
  #receiptOf(page: Page, time: SurveyTime): string {
    const token = this.#tokens.get(page)
    assert(token !== undefined, 'a page of a student has entered')
    return hashOf(`survey ${time} ${token}`).slice(0, RECEIPT_LENGTH)
  }
}
