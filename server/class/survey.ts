import { hashSecret } from '#platform'
import { SURVEY_TIMES } from '#shared/classroom/questions/surveys.ts'
import type { SurveyTime } from '#shared/classroom/questions/surveys.ts'
import { acceptChange, rejectChange } from '#shared/classroom/class-record.ts'
import type { ClassChange, ClassRecord, CommandOrigin } from '#shared/classroom/class-record.ts'
import {
  answerSurvey,
  areCountsShown,
  closeSurvey,
  discardSurvey,
  openSurvey,
  summarizeSurveys,
  studentSurveyView,
  withdrawBallot,
} from '#shared/lesson/survey/lifecycle.ts'
import type { Ballot } from '#shared/lesson/survey/lifecycle.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import { KeyedQueues } from '../infra/keyed-queues.ts'
import type { Page } from '../round/page.ts'
import { findStudentByToken } from './attendance/admission.ts'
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
 *
 * Each place on the roster counts once. Until the totals are shown, the ballots are held in memory, so that one can be
 * subtracted when its student is evicted or removed. Storing them would make them attributable, so a ballot from before
 * a restart stays in the totals. Only an instructor can remove such a student, and can discard the survey as well.
 */
export class Survey {
  readonly #context: Dependencies
  /** The token with which each student's page joined. It is never persisted and is dropped with the page. */
  readonly #tokens = new WeakMap<Page, string>()
  /** The ballots that can still be withdrawn, by student id. They are never persisted or sent. */
  readonly #ballots = { before: new Map<string, Ballot>(), after: new Map<string, Ballot>() }
  /** A student's answers are written one at a time, so that each sees the ballot of the one before. */
  readonly #answerQueues = new KeyedQueues()

  constructor(context: Dependencies) {
    this.#context = context
  }

  /** Opens or closes one of the two surveys. Resolves to null once persisted, or to the reason for refusal. */
  setOpen(commandId: CommandOrigin, time: SurveyTime, open: boolean): Promise<ServerError | null> {
    return this.#runCommand(commandId, time, open ? openSurvey : closeSurvey)
  }

  /** Deletes all answers to one survey. Resolves like `setOpen`. */
  discard(commandId: CommandOrigin, time: SurveyTime): Promise<ServerError | null> {
    return this.#runCommand(commandId, time, discardSurvey)
  }

  async #runCommand(
    commandId: CommandOrigin,
    time: SurveyTime,
    update: (record: ClassRecord, time: SurveyTime) => ClassChange,
  ): Promise<ServerError | null> {
    const refusal = await applyChangeSilently(
      this.#context,
      commandId,
      record => update(record, time),
      ({ survey }) => {
        const state = survey?.[time]
        if (state === undefined || areCountsShown(state)) this.#ballots[time].clear()
      },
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
  answer(id: string, page: Page, time: SurveyTime, choices: readonly number[]): Promise<ServerError | null> {
    return this.#answerQueues.run(id, () => this.#answer(id, page, time, choices))
  }

  async #answer(id: string, page: Page, time: SurveyTime, choices: readonly number[]): Promise<ServerError | null> {
    const receipt = this.#receiptOf(page, time)
    const result = await this.#context.recordStore.changeInBatch(
      'survey',
      record => {
        // The student may have been removed, or their token replaced, while this change was queued.
        if (findStudentByToken(record, this.#tokenOf(page))?.id !== id) return rejectChange({ code: 'unknown-token' })
        // A new token gives a new receipt, but not a second answer.
        return this.#ballots[time].has(id) ? acceptChange(record) : answerSurvey(record, time, receipt, choices)
      },
      () => {
        this.#ballots[time].set(id, { receipt, choices })
        this.#sendToInstructors()
      },
    )
    if (!result.ok) return result.reason
    this.#sendToStudent(page)
    return null
  }

  /** Returns `record` without the ballots of students who are not on its roster. Applied to every change. */
  withoutRemovedStudents(record: ClassRecord): ClassRecord {
    const rosterIds = new Set(record.students.map(({ id }) => id))
    let result = record
    for (const time of SURVEY_TIMES)
      for (const [id, ballot] of this.#ballots[time])
        if (!rosterIds.has(id)) result = withdrawBallot(result, time, ballot)
    return result
  }

  /** Drops the ballots of a student whose removal has been persisted, and updates the instructors' counts. */
  forget(id: string): void {
    if (SURVEY_TIMES.filter(time => this.#ballots[time].delete(id)).length > 0) this.#sendToInstructors()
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
    const { record } = this.#context
    const id = findStudentByToken(record, this.#tokenOf(page))?.id ?? ''
    const receiptOf = (time: SurveyTime): string => this.#ballots[time].get(id)?.receipt ?? this.#receiptOf(page, time)
    page.send('survey', { survey: studentSurveyView(record, receiptOf) })
  }

  /** Computes a student's receipt. It differs between the two surveys, so that they cannot be linked. */
  #receiptOf(page: Page, time: SurveyTime): string {
    return hashSecret(`survey ${time} ${this.#tokenOf(page)}`).slice(0, RECEIPT_LENGTH)
  }

  #tokenOf(page: Page): string {
    const token = this.#tokens.get(page)
    assert(token !== undefined, 'a page of a student has entered')
    return token
  }
}
