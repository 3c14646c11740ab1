// Opens, answers and closes the pre- and post-course surveys, and decides what students and instructors see of them.

import type { SurveyState, SurveyTime } from '../../classroom/questions/surveys.ts'
import { rejectChange, acceptChange } from '../../classroom/class-record.ts'
import type { ClassChange, ClassRecord } from '../../classroom/class-record.ts'
import type { SurveySummaries, SurveySummary, StudentSurveyView } from '../../wire/survey.ts'
import { CORRECT_OPTIONS } from './answer-key.ts'
import { DO_NOT_KNOW, SURVEY_QUESTIONS, SURVEY_STUDENTS_MIN } from './questions.ts'

/**
 * Maximum receipts per survey. A receipt is an anonymous proof that a student has answered. Receipts remain when
 * students leave, so the roster's limit does not bound them.
 */
export const RECEIPTS_MAX = 500

const withSurveyState = (record: ClassRecord, time: SurveyTime, state: SurveyState): ClassChange =>
  acceptChange({ ...record, survey: { ...record.survey, [time]: state } })

/**
 * Opens a survey. One whose counts were shown cannot be reopened, because the difference would reveal the next
 * student's answers. The post-course survey may be opened without the pre-course one.
 */
export function openSurvey(record: ClassRecord, time: SurveyTime): ClassChange {
  if (record.phase === 'closed') return rejectChange({ code: 'class-ended' })
  const { before, after } = record.survey ?? {}
  const state = record.survey?.[time]
  if (state?.open === true) return acceptChange(record)
  if (time === 'after' && before?.open === true) return rejectChange({ code: 'first-survey-open' })
  if (after !== undefined || (state?.receipts.length ?? 0) >= SURVEY_STUDENTS_MIN)
    return rejectChange({ code: 'survey-finished' })
  const counts = SURVEY_QUESTIONS.map(() => Array.from({ length: DO_NOT_KNOW + 1 }, () => 0))
  return withSurveyState(record, time, { receipts: [], sums: counts, ...state, open: true })
}

/** Closes a survey. Closing the post-course survey shows students the correct answers. */
export function closeSurvey(record: ClassRecord, time: SurveyTime): ClassChange {
  const state = record.survey?.[time]
  if (state === undefined) return rejectChange({ code: 'survey-not-open' })
  return state.open ? withSurveyState(record, time, { ...state, open: false }) : acceptChange(record)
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
): ClassChange {
  const state = record.survey?.[time]
  if (state?.receipts.includes(receipt) === true) return acceptChange(record)
  if (state?.open !== true) return rejectChange({ code: 'survey-not-open' })
  if (choices.length !== state.sums.length || choices.some(option => option > DO_NOT_KNOW))
    return rejectChange({ code: 'survey-incomplete' })
  if (state.receipts.length >= RECEIPTS_MAX) return rejectChange({ code: 'survey-full' })
  return withSurveyState(record, time, {
    open: true,
    receipts: [...state.receipts, receipt].toSorted(),
    sums: state.sums.map((row, index) => row.map((count, option) => count + (choices[index] === option ? 1 : 0))),
  })
}

/**
 * Returns a student's view, or null if there is nothing to answer or see. `receiptOf` returns their receipt for a
 * survey.
 */
export function studentSurveyView(
  { survey = {} }: ClassRecord,
  receiptOf: (time: SurveyTime) => string,
): StudentSurveyView | null {
  if (survey.after?.open === false) return { stage: 'solved', right: CORRECT_OPTIONS }
  const time = survey.after === undefined ? 'before' : 'after'
  const state = survey[time]
  return state?.open === true ? { stage: 'open', time, hasAnswered: state.receipts.includes(receiptOf(time)) } : null
}

/**
 * Returns the instructors' view: the number of responses and, once a survey is closed, its counts. Ending the class
 * closes both. `record` is null if the class's personal data was deleted.
 */
export function summarizeSurveys(record: ClassRecord | null): SurveySummaries {
  const summarize = (state: SurveyState | undefined): SurveySummary | null => {
    if (state === undefined) return null
    const open = state.open && record?.phase !== 'closed'
    const responseCount = state.receipts.length
    return { open, responseCount, counts: open || responseCount < SURVEY_STUDENTS_MIN ? null : state.sums }
  }
  return { before: summarize(record?.survey?.before), after: summarize(record?.survey?.after) }
}
