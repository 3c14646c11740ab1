import type { SurveyTime } from '#shared/classroom/questions/surveys.ts'
import type { CommandOrigin } from '#shared/classroom/class-record.ts'
import {
  answerSurvey,
  closeSurvey,
  openSurvey,
  summarizeSurveys,
  studentSurveyView,
} from '#shared/lesson/survey/lifecycle.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import { hashSecret } from '../infra/secrets.ts'
import type { Page } from '../round/page.ts'
import { applyChangeSilently } from './commands/apply-change.ts'
import type { ClassContext } from './context.ts'

/**
 * Length in characters of a receipt, the hash which records that a student has answered. With 96 bits, a collision
 * within a class is negligible.
 */
const RECEIPT_LENGTH = 16

type Dependencies = Pick<ClassContext, 'record' | 'recordStore' | 'connections'>

/**
 * The anonymous survey before and after a course. Answers are added to totals and are neither stored individually nor
 * logged. A receipt records that a student has answered; computing it requires the student's token.
 */
export class Survey {
  readonly #context: Dependencies
  /** The token with which each student's page joined. It is never persisted and is dropped with the page. */
  readonly #tokens = new WeakMap<Page, string>()

  constructor(context: Dependencies) {
    this.#context = context
  }

  /** Opens or closes one of the two surveys. Resolves to null once persisted, or to the reason for refusal. */
  async setOpen(commandId: CommandOrigin, time: SurveyTime, open: boolean): Promise<ServerError | null> {
    const refusal = await applyChangeSilently(this.#context, commandId, record =>
      (open ? openSurvey : closeSurvey)(record, time),
    )
    if (refusal !== null) return refusal
    for (const page of this.#context.connections.students.values()) this.#sendToStudent(page)
    this.#sendToInstructors()
    return null
  }

  /**
   * Adds a student's choices, one per question, to the totals. Resolves to null once they are persisted or if the
   * student had already answered, and otherwise to the reason for refusal.
   */
  async answer(page: Page, time: SurveyTime, choices: readonly number[]): Promise<ServerError | null> {
    const receipt = this.#receiptOf(page, time)
    const result = await this.#context.recordStore.change(
      record => answerSurvey(record, time, receipt, choices),
      () => this.#sendToInstructors(),
    )
    if (!result.ok) return result.reason
    this.#sendToStudent(page)
    return null
  }

  /** Registers a student's page with its token and sends it the survey state. */
  enter(page: Page, token: string): void {
    this.#tokens.set(page, token)
    if (this.#context.record.survey !== undefined) this.#sendToStudent(page)
  }

  /** Sends the totals to an instructor's page that has just joined. */
  sendToInstructor(page: Page): void {
    if (this.#context.record.survey !== undefined) page.send('sittings', summarizeSurveys(this.#context.record))
  }

  #sendToInstructors(): void {
    this.#context.connections.sendToInstructors('sittings', summarizeSurveys(this.#context.record))
  }

  #sendToStudent(page: Page): void {
    page.send('survey', { survey: studentSurveyView(this.#context.record, time => this.#receiptOf(page, time)) })
  }

  /** Computes a student's receipt. It differs between the two surveys, so that they cannot be linked. */
  #receiptOf(page: Page, time: SurveyTime): string {
    const token = this.#tokens.get(page)
    assert(token !== undefined, 'a page of a student has entered')
    return hashSecret(`survey ${time} ${token}`).slice(0, RECEIPT_LENGTH)
  }
}
