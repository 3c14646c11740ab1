import type { Sitting, SurveyTime } from '../../classroom/asking/sittings.ts'
import { no, yes } from '../../classroom/class-record.ts'
import type { Change, ClassRecord } from '../../classroom/class-record.ts'
import type { SurveySummaries, SurveySummary, StudentSurveyView } from '../../wire/survey.ts'
import { RIGHT_OPTIONS } from './key.ts'
import { DO_NOT_KNOW, SURVEY_QUESTIONS, SURVEY_STUDENTS_MIN } from './questions.ts'

/**
 * Opens, answers and closes the pre- and post-course surveys, and decides what students and instructors see of them.
 */

/** Maximum receipts per survey. They remain when students leave, so the roster's limit does not bound them. */
export const RECEIPTS_MAX = 500

const withSitting = (record: ClassRecord, time: SurveyTime, sitting: Sitting): Change =>
  yes({ ...record, survey: { ...record.survey, [time]: sitting } })

/**
 * Opens a survey. One whose counts were shown cannot be reopened, because the difference would reveal the next
 * student's answers. The post-course survey may be opened without the pre-course one.
 */
export function openSurvey(record: ClassRecord, time: SurveyTime): Change {
  if (record.phase === 'closed') return no('This class has ended.')
  const { before, after } = record.survey ?? {}
  const sitting = record.survey?.[time]
  if (sitting?.open === true) return yes(record)
  if (time === 'after' && before?.open === true) return no('The first time is still open. Close it first.')
  if (after !== undefined || (sitting?.receipts.length ?? 0) >= SURVEY_STUDENTS_MIN)
    return no('These questions are closed for good.')
  const sums = SURVEY_QUESTIONS.map(() => Array.from({ length: DO_NOT_KNOW + 1 }, () => 0))
  return withSitting(record, time, { receipts: [], sums, ...sitting, open: true })
}

/** Closes a survey. Closing the post-course survey shows students the correct answers. */
export function closeSurvey(record: ClassRecord, time: SurveyTime): Change {
  const sitting = record.survey?.[time]
  if (sitting === undefined) return no('These questions are not open.')
  return sitting.open ? withSitting(record, time, { ...sitting, open: false }) : yes(record)
}

/**
 * Adds a student's answers, one option per question, to the counts. A repeated receipt succeeds without effect, even
 * after closing, because the page may have missed the acknowledgement.
 */
export function answerSurvey(
  record: ClassRecord,
  time: SurveyTime,
  receipt: string,
  choices: readonly number[],
): Change {
  const sitting = record.survey?.[time]
  if (sitting?.receipts.includes(receipt) === true) return yes(record)
  if (sitting?.open !== true) return no('These questions are not open.')
  if (choices.length !== sitting.sums.length || choices.some(option => option > DO_NOT_KNOW))
    return no('Choose one answer for each question.')
  if (sitting.receipts.length >= RECEIPTS_MAX) return no('Too many have answered these questions.')
  return withSitting(record, time, {
    open: true,
    receipts: [...sitting.receipts, receipt].toSorted(),
    sums: sitting.sums.map((row, at) => row.map((count, option) => count + (choices[at] === option ? 1 : 0))),
  })
}

/**
 * Returns a student's view, or null if there is nothing to answer or see. `receiptOf` returns their receipt for a
 * survey.
 */
export function surveyFor(
  { survey = {} }: ClassRecord,
  receiptOf: (time: SurveyTime) => string,
): StudentSurveyView | null {
  if (survey.after?.open === false) return { stage: 'solved', right: RIGHT_OPTIONS }
  const time = survey.after === undefined ? 'before' : 'after'
  const sitting = survey[time]
  return sitting?.open === true
    ? { stage: 'open', time, hasAnswered: sitting.receipts.includes(receiptOf(time)) }
    : null
}

/**
 * Returns the instructors' view: the number of responses and, once a survey is closed, its counts. Ending the class
 * closes both. `record` is null if the class's personal data was deleted.
 */
export function sittingsOf(record: ClassRecord | null): SurveySummaries {
  const summarize = (sitting: Sitting | undefined): SurveySummary | null => {
    if (sitting === undefined) return null
    const open = sitting.open && record?.phase !== 'closed'
    const answered = sitting.receipts.length
    return { open, answered, sums: open || answered < SURVEY_STUDENTS_MIN ? null : sitting.sums }
  }
  return { before: summarize(record?.survey?.before), after: summarize(record?.survey?.after) }
}
