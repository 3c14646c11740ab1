import type { Sitting, SurveyTime } from '../../classroom/asking/sittings.ts'
import { no, yes } from '../../classroom/class-record.ts'
import type { Change, ClassRecord } from '../../classroom/class-record.ts'
import type { SittingsTold, SittingTold, SurveyTold } from '../../wire/survey.ts'
import { RIGHT_OPTIONS } from './key.ts'
import { DO_NOT_KNOW, SURVEY_QUESTIONS, SURVEY_STUDENTS_MIN } from './questions.ts'

/** Opening, answering and closing the questions before and after a course, and who is told what of them. */

/** Students come and go, and their receipts stay: a record holds no more than these. */
export const RECEIPTS_MAX = 500

const withSitting = (record: ClassRecord, time: SurveyTime, sitting: Sitting): Change =>
  yes({ ...record, survey: { ...record.survey, [time]: sitting } })

/**
 * Opens one of the two times. One whose sums were shown stays closed: sums before and after one more answer would be
 * that answer. The second time may be opened without the first.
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

/** No more answers. After the second time students see the right ones. */
export function closeSurvey(record: ClassRecord, time: SurveyTime): Change {
  const sitting = record.survey?.[time]
  if (sitting === undefined) return no('These questions are not open.')
  return sitting.open ? withSitting(record, time, { ...sitting, open: false }) : yes(record)
}

/**
 * Adds a student's answers to the sums. `choices`: an option for each question. A receipt that is there already changes
 * nothing and is no mistake, even after the end: its page may not have heard the first time.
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

/** What a student is told; null when there is nothing to do or to see. `receiptOf`: their receipt for a time. */
export function surveyFor({ survey = {} }: ClassRecord, receiptOf: (time: SurveyTime) => string): SurveyTold | null {
  if (survey.after?.open === false) return { stage: 'solved', right: RIGHT_OPTIONS }
  const time = survey.after === undefined ? 'before' : 'after'
  const sitting = survey[time]
  return sitting?.open === true
    ? { stage: 'open', time, hasAnswered: sitting.receipts.includes(receiptOf(time)) }
    : null
}

/**
 * What instructors are told: how many have answered, and sums only once they can change no more. The end of the class
 * closes both times. `record`: null when nothing personal is left of the class.
 */
export function sittingsOf(record: ClassRecord | null): SittingsTold {
  const told = (sitting: Sitting | undefined): SittingTold | null => {
    if (sitting === undefined) return null
    const open = sitting.open && record?.phase !== 'closed'
    const answered = sitting.receipts.length
    return { open, answered, sums: open || answered < SURVEY_STUDENTS_MIN ? null : sitting.sums }
  }
  return { before: told(record?.survey?.before), after: told(record?.survey?.after) }
}
